internal import EaselModel
internal import EaselTerminal

extension ConsoleApp {
  mutating func handle(_ key: Key) -> [ConsoleEffect] {
    if key == .interrupt { return interrupt() }
    let bound = keys.action(for: key)
    if bound != "leave" { isQuitArmed = false }
    if key == .control("l") { return [] }
    if question != nil { return answer(key) }
    if menu != nil { return choose(key) }
    if prompt.isOpen { return handlePrompt(key) }
    note = nil
    let number = stack[stack.count - 1].number
    let surroundings = surroundings
    if top.isTyping {
      if let requests = top.handle(key, surroundings) { return run(requests, from: number) }
      if key.typed != nil, top.takesText { return [] }
    }
    if let action = bound {
      if refuses(action, on: top.subject) { return [] }
      return noticed(key, action) { $0.perform(action) }
    }
    if ownKeys.action(for: key) != nil {
      note = (tr("this console is read-only"), true)
      return []
    }
    let isPlain = key == .space || key.typed?.isNumber == true
    guard let standard = book.movement(key) ?? (isPlain ? key : nil) else { return unknown(key) }
    if let requests = top.handle(standard, surroundings) { return run(requests, from: number) }
    switch standard {
    // Arrow keys do not leave a form by accident.
    case _ where top.isTyping: return unknown(key)
    case .left: return stack.count > 1 ? back() : unknown(key)
    case .right: return noticed(key, "open") { $0.run($0.top.perform("open", surroundings), from: number) }
    default: return mainTab(standard)
    }
  }

  /// Numbers open the main tabs, except while a change is being edited.
  private mutating func mainTab(_ key: Key) -> [ConsoleEffect] {
    guard environment.hasSite, !top.isFlow, let number = key.typed?.wholeNumberValue, number < 10 else {
      return unknown(key)
    }
    return root(RootTab.allCases[(number + 9) % 10])
  }

  /// Runs an action. If it has no visible effect, a message says why: no key is silent.
  private mutating func noticed(
    _ key: Key, _ action: ActionID, _ act: (inout ConsoleApp) -> [ConsoleEffect]
  ) -> [ConsoleEffect] {
    let before = stack[stack.count - 1]
    let effects = act(&self)
    guard effects.isEmpty, note == nil, question == nil, menu == nil, !prompt.isOpen,
      stack[stack.count - 1].number == before.number, looksSame(before.screen, top)
    else { return effects }
    note = (idleWords(key, action), false)
    return []
  }

  /// Why an action had no effect.
  private func idleWords(_ key: Key, _ action: ActionID) -> String {
    let isOwn = book[top.keyMap.name].bindings.contains { $0.action == action }
    return switch action {
    case "open": tr("there is nothing to open here")
    case "back": tr("this is the first page")
    case "tab.next" where !isOwn, "tab.previous" where !isOwn: tr("this page has no tabs")
    case "form.previous": tr("this is the first step")
    case _ where environment.hasSite && feed == nil: tr("the site has not been read yet")
    default: tr("\(key.label) is not available now")
    }
  }

  /// Unknown keys get a message too, so that the console does not seem to hang.
  private mutating func unknown(_ key: Key) -> [ConsoleEffect] {
    let global = top.takesText ? book["global"].untyped : book["global"]
    guard let help = global.keys(for: "help").first?.label else { return [] }
    note = (tr("\(key.label) does nothing here; \(help) lists the keys"), false)
    return []
  }

  private func looksSame(_ one: any ConsoleScreen, _ other: any ConsoleScreen) -> Bool {
    guard one.footnote == other.footnote, one.tabs?.selected == other.tabs?.selected, one.isTyping == other.isTyping
    else { return false }
    let grids = [one, other].map { screen in
      var screen = screen
      let grid = Grid(size: size)
      screen.draw(on: grid.canvas, surroundings)
      return grid
    }
    return grids[0].isSame(as: grids[1])
  }

  /// Ctrl-C: closes an open dialog, then asks for a second press to quit.
  private mutating func interrupt() -> [ConsoleEffect] {
    if question != nil || menu != nil || prompt.isOpen {
      (question, menu) = (nil, nil)
      prompt.close()
      return []
    }
    return quit(confirming: "Ctrl-C")
  }

  /// Quits when a key is pressed twice; the first press may have been an accident.
  private mutating func quit(confirming key: String) -> [ConsoleEffect] {
    if isQuitArmed { return quit() }
    isQuitArmed = true
    let goesOn = feed?.view.snapshot.lacksEngine == false && feed?.view.snapshot.isMoving == true
    note = (goesOn ? tr("press \(key) again to quit; operations continue") : tr("press \(key) again to quit"), false)
    return [.startTimer("quit", after: .seconds(3))]
  }

  func quit() -> [ConsoleEffect] {
    for entry in stack { keepDraft(of: entry.screen) }
    return [.quit(farewell: farewell)]
  }

  /// Runs a global action; nil if the action belongs to the screen.
  mutating func global(_ action: ActionID) -> [ConsoleEffect]? {
    switch action {
    case "back":
      if top.unwind() { return [] }
      if stack.count > 1 { return back() }
      if environment.isStartPage { return quit() }
      return top.tab == .overview ? [] : root(.overview)
    case "leave":
      if environment.isStartPage, stack.count == 1 { return quit() }
      if stack.count == 1 { return quit(confirming: book["global"].keys(for: "leave").first?.label ?? "q") }
      isQuitArmed = false
      return back()
    case "history.back": return historyBack()
    case "history.forward": return historyForward()
    case "tab.next": return cycleTab(1)
    case "tab.previous": return cycleTab(-1)
    case "command":
      prompt.begin("")
      return []
    case "help":
      return open(HelpScreen(about: top, keys: book, hasTabs: tabs != nil))
    case "actions":
      menu = palette
      paletteSubject = top.subject
      return []
    case "verbs": return open(CommandListScreen(about: top.subject, on: top.tab, surroundings))
    case "commands": return open(CommandLogScreen())
    case "mouse":
      var settings = environment.settings
      settings.mouse = !hasMouse
      note = (hasMouse ? tr("mouse off") : tr("mouse on"), false)
      return take(settings)
    case "copy": return copyPage()
    case "budget": return [.toggleBudget]
    case "quit": return quit()
    default: return nil
    }
  }

  var tabs: (titles: [String], selected: Int)? {
    if let own = top.tabs { return own }
    guard environment.hasSite, stack.count == 1 else { return nil }
    return (mainTabs.map(\.title), mainTabs.firstIndex(of: top.tab) ?? 0)
  }

  var mainTabs: [RootTab] { RootTab.shown(feed?.view, open: stack[0].screen.tab) }

  mutating func openTab(_ index: Int) -> [ConsoleEffect] {
    guard let tabs, tabs.titles.indices.contains(index) else { return [] }
    if top.tabs != nil {
      top.openTab(index, surroundings)
      return begin()
    }
    return root(mainTabs[index])
  }

  private mutating func cycleTab(_ step: Int) -> [ConsoleEffect] {
    guard let tabs, !tabs.titles.isEmpty else { return [] }
    return openTab((tabs.selected + step + tabs.titles.count) % tabs.titles.count)
  }

  /// The page as text, without frames: the `lines` of linear mode, as needed in a ticket.
  private mutating func copyPage() -> [ConsoleEffect] {
    var screen = top
    let text = screen.lines(surroundings).map(\.text).joined(separator: "\n")
    let count = text.utf8.count
    note = (tr("sent \(count) bytes to the terminal's clipboard; if nothing arrives there, use :save"), false)
    return [.copy(text)]
  }

  private mutating func answer(_ key: Key) -> [ConsoleEffect] {
    guard var asked = question else { return [] }
    switch asked.dialog.handle(key) {
    case .open:
      question = asked
      return []
    case .cancelled:
      question = nil
      return []
    case .confirmed:
      question = nil
      return run(asked.requests(feed?.view), from: asked.from)
    }
  }

  private mutating func choose(_ key: Key) -> [ConsoleEffect] {
    guard var open = menu else { return [] }
    let isPalette = open.search != nil
    let outcome = open.handle(!isPalette && book.movement(key) == .left ? .escape : key)
    menu = outcome == .open ? open : nil
    guard case .chosen(let action) = outcome else { return [] }
    if isPalette, let subject = paletteSubject, subject != top.subject, action.kind != nil {
      note = (tr("nothing was done: \(subject.name) is no longer selected"), true)
      return []
    }
    return perform(action)
  }

  private mutating func handlePrompt(_ key: Key) -> [ConsoleEffect] {
    switch prompt.handle(key, surroundings) {
    case .open, .closed: return []
    case .chosen(let destination):
      let (environment, history) = (environment, prompt.history)
      let keep: ConsoleEffect = .perform {
        await environment.onThread {
          environment.files.saveDraft(history.joined(separator: "\n"), named: CommandPrompt.historyName)
          return nil
        }
      }
      return [keep] + go(destination)
    }
  }

  mutating func paste(_ text: String) {
    if question != nil {
      question?.dialog.paste(text)
    } else if menu?.search != nil {
      menu?.paste(text)
    } else if prompt.isOpen {
      prompt.paste(text, surroundings)
    } else if top.isTyping {
      top.paste(text)
    } else {
      note = (tr("pasted text is ignored here: it is never read as keys"), false)
    }
  }

  mutating func handle(_ mouse: Mouse) -> [ConsoleEffect] {
    if mouse.action == .press, mouse.position.y == size.height - 1,
      let label = regions.hints.first(where: { $0.columns.contains(mouse.position.x - 1) })?.hint.key
    {
      return Key(name: label.count == 1 ? label : label.lowercased()).map { handle($0) } ?? []
    }
    guard question == nil, menu == nil, !prompt.isOpen else { return [] }
    if mouse.action == .press, let bar = regions.tabBars.first(where: { $0.area.contains(mouse.position) }) {
      guard let hit = bar.tabs.hit(x: mouse.position.x - bar.area.x, width: bar.area.width) else { return [] }
      return !bar.isMain ? openTab(hit) : top.isFlow ? [] : root(mainTabs[hit])
    }
    guard regions.body.contains(mouse.position) else { return [] }
    let number = stack[stack.count - 1].number
    var moved = mouse
    moved.position = Point(x: mouse.position.x - regions.body.x, y: mouse.position.y - regions.body.y)
    return run(top.handle(moved, surroundings), from: number)
  }
}
