internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

extension ConsoleApp {
  /// Handles the requests of a screen.
  mutating func run(_ requests: [Request], from number: Int) -> [ConsoleEffect] {
    var effects: [ConsoleEffect] = []
    for request in requests {
      switch request {
      case .open(let screen): effects += open(screen)
      case .replace(let screen):
        if stack.count > 1 { keepDraft(of: stack.removeLast().screen) } else { stack.removeAll() }
        effects += open(screen)
      case .back: effects += back()
      case .root(let tab): effects += root(tab)
      case .submit(let changes): effects += submit(changes, from: number)
      case .refuse(let error): effects += refuse(error)
      case .remedy(let requests):
        stack[stack.count - 1].remedy = .open
        effects += run(requests, from: number)
      case .ask(let dialog, let then): question = Question(dialog, then, from: number, in: feed?.view)
      case .menu(let menu): self.menu = menu
      case .say(let text, let isProblem): note = (text, isProblem)
      case .perform(let work):
        effects.append(
          .perform { [environment] in await environment.onThread { .reply(work(environment), to: number) } })
      case .effect(let effect): effects.append(effect)
      case .runProgram(let arguments):
        effects.append(.runProgram(arguments) { status in .reply(.ran(status), to: number) })
      case .settings(let settings): effects += take(settings)
      case .connect(let screens):
        environment.hasSite = true
        feed = nil
        stack = [Entry(number: take(), screen: OverviewScreen())]
        (forward, past, future, note) = ([], [], [], nil)
        effects += look()
        for screen in screens { effects += open(screen) }
      case .startEngine: effects += startEngine()
      case .write(let text, let path): effects += write(text, to: path)
      case .fill(let text):
        for key in [Key.end, .control("u")] { _ = top.handle(key, surroundings) }
        top.paste(text)
      case .transfer(let source): environment.transfers.start(source, environment)
      }
    }
    return effects
  }

  /// Reloads the current theme after its file was written; keeps the old one if the file has errors.
  mutating func themeChanged(_ name: String) -> [ConsoleEffect] {
    guard name == environment.settings.theme, let theme = loadTheme(name) else { return [] }
    note = (tr("reloaded the theme \(name)"), false)
    return [.setTheme(theme)]
  }

  /// Loads a theme by name; nil, with a message, if it does not exist or has errors.
  private mutating func loadTheme(_ name: String) -> Theme? {
    let load = environment.preferences.theme
    switch Result(doing: tr("loading the theme \(name)"), { try load(name) }) {
    case .success(let theme): return theme
    case .failure(let error):
      note = (error.message, true)
      return nil
    }
  }

  /// Applies and saves settings.
  mutating func take(_ settings: ConsoleSettings) -> [ConsoleEffect] {
    let before = environment.settings
    environment.settings = settings
    var effects: [ConsoleEffect] = []
    if let mouse = settings.mouse, mouse != hasMouse {
      hasMouse = mouse
      effects.append(.setMouse(mouse))
    }
    if let name = settings.theme, name != before.theme {
      guard let theme = loadTheme(name) else {
        environment.settings.theme = before.theme
        return effects
      }
      effects.append(.setTheme(theme))
    }
    refresh()
    let kept = environment
    return effects + [
      .perform {
        await kept.onThread {
          switch Result(doing: tr("saving the settings"), { try kept.preferences.save(kept.settings) }) {
          case .success: nil
          case .failure(let error): .note(error.message + error.advice.prefixed("; "), isProblem: true)
          }
        }
      }
    ]
  }

  private mutating func take() -> Int {
    defer { nextNumber += 1 }
    return nextNumber
  }

  mutating func open(_ screen: any ConsoleScreen) -> [ConsoleEffect] {
    var screen = screen
    if var page = screen as? any FormScreen, page.restore(environment.files.draft) {
      screen = page
      let key = surroundings.keys.label(of: "form.clear")
      note = (tr("your earlier input is restored: \(key) starts over"), false)
    }
    stack.append(Entry(number: take(), screen: screen))
    // Limits the length of the history.
    if stack.count > 50 { stack.remove(at: 1) }
    (forward, future) = ([], [])
    menu = nil
    return begin()
  }

  /// Closes the current screen; does nothing on a main tab.
  mutating func back() -> [ConsoleEffect] {
    guard stack.count > 1 else { return [] }
    let left = stack.removeLast()
    keepDraft(of: left.screen)
    if !left.screen.isFlow { forward.append(left) }
    return run(left.screen.left(surroundings), from: left.number) + closeRemedy() + begin()
  }

  /// Goes back in the history: to the previous page, or to the main tab before this one.
  mutating func historyBack() -> [ConsoleEffect] {
    if stack.count > 1 { return back() }
    guard let last = past.popLast() else {
      note = (tr("this is the start of the history"), false)
      return []
    }
    future.append(stack)
    stack = last
    return begin()
  }

  mutating func historyForward() -> [ConsoleEffect] {
    if let next = forward.popLast() {
      stack.append(next)
      return begin()
    }
    guard let next = future.popLast() else {
      note = (tr("this is the end of the history"), false)
      return []
    }
    past.append(stack)
    stack = next
    return begin()
  }

  mutating func root(_ tab: RootTab) -> [ConsoleEffect] {
    var effects: [ConsoleEffect] = []
    // Pages of an unfinished change are not reopened.
    let left = Array(stack.prefix { !$0.screen.isFlow })
    // Lists keep their selection; the overview starts at the most urgent entry.
    let kept =
      tab == .overview ? nil : ([left] + past.reversed()).lazy.compactMap(\.first?.screen).first { $0.tab == tab }
    if left.count > 1 || left.first?.screen.tab != tab {
      past = (past + [left]).suffix(20)
      future = []
    }
    for entry in stack.reversed() {
      keepDraft(of: entry.screen)
      effects += run(entry.screen.left(surroundings), from: entry.number)
    }
    stack = [Entry(number: take(), screen: kept ?? tab.screen)]
    forward = []
    return effects + begin()
  }

  private func submit(_ changes: ChangeSet, from number: Int) -> [ConsoleEffect] {
    guard !environment.isReadOnly else {
      let error = EaselError(
        .refused, .readOnly, tr("this console is read-only"), advice: Advice(tr("start it without --read-only")))
      return [.perform { .submitted(.failure(error), command: "", from: number) }]
    }
    let command = CommandText.text(
      changes, site: feed?.view.snapshot, definition: environment.files.definition)
    let environment = environment
    return [
      .perform {
        let result = await environment.onThread {
          Result(doing: tr("submitting the change")) {
            try locating(changes.placing) {
              try environment.client.send(
                SubmitChanges(
                  Changes(changes.intents), secrets: changes.secrets.mapValues { $0.mapValues(SentSecret.init) }))
            }
          }
        }
        return .submitted(result, command: command, from: number)
      }
    ]
  }

  mutating func submitted(
    _ result: Result<[Submission], EaselError>, _ command: String, _ number: Int
  ) -> [ConsoleEffect] {
    log(command, result.map { $0.map(\.message).joined(separator: "; ") })
    switch result {
    case .failure(let error):
      let isShown = stack.last?.number == number
      if isShown, !(top is PlanScreen) { return refuse(error) }
      if isShown { note = (error.message, true) } else { say(error) }
      guard let index = stack.firstIndex(where: { $0.number == number }) else { return [] }
      return run(stack[index].screen.receive(.refused(error), surroundings), from: number)
    case .success(let submissions):
      let lines = command.split(whereSeparator: \.isNewline)
      note = ("$ \(lines.first ?? "")" + (lines.count > 1 ? tr(" ...  (@ shows all of it)") : ""), false)
      var effects = look()
      if let asker = stack.firstIndex(where: { $0.number == number }) {
        timing = timing.filter { name, _ in feed?.view.operation(name)?.status.phase.isFinal != true }
        for (submission, plan) in zip(submissions, stack[asker].screen.timings) {
          if let operation = submission.operation { timing[operation.name] = plan }
        }
        forgetMarks(of: asker)
      }
      guard stack.last?.number == number, top.isFlow else { return effects }
      let intents = (top as? PlanScreen)?.changes.intents ?? []
      while stack.count > 1, top.isFlow, stack.last?.remedy == nil {
        if let draft = top.draft { environment.files.saveDraft(nil, named: draft.name) }
        stack.removeLast()
      }
      forgetMarks(of: stack.count - 1)
      if let created = intents.compactMap(Subject.init(createdBy:)).last { top.select(created) }
      let operations = submissions.compactMap(\.operation)
      let isRemedy = stack.last?.remedy != nil
      switch operations.count {
      case 0: effects += closeRemedy() + begin()
      case 1: effects += open(OperationDetailScreen(operations[0].name, closesWhenDone: isRemedy))
      case _ where isRemedy: effects += open(RootTab.operations.screen)
      default: effects += root(.operations)
      }
      return effects
    }
  }

  mutating func log(_ command: String, _ result: Result<String, EaselError>) {
    let text =
      switch result {
      case .success(let message): message
      case .failure(let error): "\(error.code): \(error.message)"
      }
    commands.append(CommandLogEntry(at: feed?.view.now ?? .zero, command: command, result: text))
  }

  /// Clear the marks once the action is submitted.
  private mutating func forgetMarks(of place: Int) {
    if stack[place].screen.plainList?.table.marked.isEmpty == false {
      stack[place].screen.plainList?.table.marked = []
    }
  }

  /// Ensures that an engine observes the hosts of a real site while the console is open; otherwise the data becomes
  /// stale.
  mutating func watchOver(_ site: SiteView) -> [ConsoleEffect] {
    guard !site.isSimulated, site.snapshot.lacksEngine, !environment.isReadOnly, !isEngineAsked,
      site.details.user?.role != .viewer || !site.snapshot.isMoving
    else { return [] }
    isEngineAsked = true
    return startEngine(quietly: true) + [.startTimer("engine", after: .seconds(10))]
  }

  private func startEngine(quietly: Bool = false) -> [ConsoleEffect] {
    let environment = environment
    return [
      .perform {
        await environment.onThread {
          switch Result(doing: tr("starting an engine"), { try environment.client.send(StartEngine(verifies: true)) }) {
          case .success: .note(quietly ? "" : Self.engineStarted, isProblem: false)
          case .failure(let error): .note(error.message, isProblem: true)
          }
        }
      }
    ]
  }
}
