internal import EaselTerminal

/// Rows by their numbers, and actions on them: `3`, `R 3`, `log 5`, `mark 2 4`.
extension PlainConsole {
  /// Actions without a meaning in linear mode.
  static let ofScreens: Set<ActionID> = [
    "mouse", "budget", "command", "tab.next", "tab.previous", "operation.follow", "log.follow", "log.wrap", "log.next",
    "log.previous", "list.reverse", "move.left", "move.right", "steps.fold", "text.wrap",
  ]

  /// Actions that need a clipboard.
  static let ofClipboards: Set<ActionID> = ["copy", "plan.copy", "log.copy", "commands.copy"]

  /// Actions that run a program on the terminal.
  private static let ofPrograms: Set<ActionID> = ["plan.pager", "log.pager", "page.pager", "cluster.edit"]

  /// The commands of this page, in the order of the key map. Actions on rows are listed if any row supports them.
  var typedBindings: [Binding] {
    let app = user.app
    var hidden = Self.ofScreens.union(Self.ofClipboards).union([
      "open", "list.mark", "list.unmark", "leave", "help", "quit",
    ])
    if !app.environment.hasTerminal { hidden.formUnion(Self.ofPrograms) }
    let own = Set(app.ownKeys.bindings.map(\.action))
    return app.keys.bindings.filter { binding in
      let action = binding.action
      // One without a key is in the menu.
      if hidden.contains(action) || binding.keys.isEmpty { return false }
      if app.top.actsOnRow(action) { return page.count > 0 }
      return !own.contains(action) || app.offers(action)
    }
  }

  /// The action of Enter if it does not apply to a row.
  var enterBinding: Binding? {
    let top = user.app.top
    guard page.count == 0, top.plainList == nil, top.offers("open") else { return nil }
    return user.app.keys.bindings.first { binding in
      binding.action == "open" && top.keyMap.bindings.contains { $0.action == "open" }
    }
  }

  /// The action of a key or a word.
  func binding(_ word: String) -> Binding? {
    let bindings = user.app.keys.bindings
    if word.count == 1, let key = word.first {
      return bindings.first { $0.keys.contains(.character(key)) }
    }
    let own = Set(user.app.ownKeys.bindings.map(\.action) + ["actions"])
    return bindings.first { binding in
      guard own.contains(binding.action), !binding.keys.isEmpty else { return false }
      return Self.word(of: binding.action) == word.lowercased()
    }
  }

  private func isObjectAction(_ word: String) -> Bool {
    ObjectActions.keyMaps.flatMap { user.app.book[$0.name].bindings }.contains { binding in
      binding.keys.contains { $0.label == word } || Self.word(of: binding.action) == word
    }
  }

  static func word(of action: ActionID) -> String {
    ObjectVerb.words[action] ?? action.rawValue.split(separator: ".").last.map(String.init) ?? ""
  }

  /// The row with a number; nil, with the reason, if there is none.
  private func row(_ word: String) -> Int? {
    let now = TimeWords.$current.withValue(user.app.times) { currentLines().filter { $0.choice != nil } }
    guard !now.isEmpty else {
      say("  " + tr("this page has no numbered rows"))
      return nil
    }
    guard let number = Int(word), number > 0, number <= max(now.count, page.numbered.keys.max() ?? 0) else {
      say("  " + tr("there is no \(word) here: choose 1 to \(now.count)"))
      return nil
    }
    let same = now.indices.contains(number - 1) ? now[number - 1] : nil
    guard let told = page.numbered[number], let identity = told.identity else { return same?.choice }
    if same?.identity == identity { return same?.choice }
    guard let moved = now.first(where: { $0.identity == identity }) else {
      say("  " + tr("\(word) no longer exists; Enter prints the page"))
      return nil
    }
    return moved.choice
  }

  func open(_ word: String) async -> Outcome {
    guard let row = row(word) else { return .said }
    await select(row)
    await press(.enter)
    return .changes
  }

  /// Runs the action of the first word on the rows given by the numbers; nil if the words mean something else.
  func act(_ words: [String]) async -> Outcome? {
    let numbers = Array(words.dropFirst())
    let isBare = numbers.isEmpty
    guard isBare || numbers.allSatisfy(\.isDigits) else { return nil }
    if words[0] == "enter", isBare { return await enter() }
    // Where rows are objects of several kinds, the row decides what a key means.
    if !isBare, user.app.top.plainList == nil, isObjectAction(words[0]) {
      guard let row = row(numbers[0]) else { return .said }
      await select(row)
    }
    guard let binding = binding(words[0]) else {
      guard isBare, words[0].count == 1, let key = words[0].first else { return nil }
      if user.app.book.movement(.character(key)) != nil { return isOfScreens(words[0]) }
      await press(.character(key))
      return .changes
    }
    let action = binding.action
    if let refusal = refusal(of: action, words[0]) { return refusal }
    if action == "open" { return isBare ? await enter() : await open(numbers[0]) }
    let marks = user.app.top.plainList.flatMap { $0.hasMarks ? $0.table.marked : nil }
    if isBare {
      if user.app.top.actsOnRow(action), marks?.isEmpty != false || action == "list.mark" {
        guard page.count == 1, action != "list.mark" else {
          say("  " + tr("\(words[0]) needs a row number, such as \(words[0]) 2"))
          return .said
        }
        return await act(["\(words[0])", "1"])
      }
      await press(binding.keys[0])
      return await finishTyping()
    }
    var rows: [Int] = []
    for number in numbers {
      guard let row = row(number) else { return .said }
      rows.append(row)
    }
    return await act(binding, on: rows, marks: marks)
  }

  /// - Parameter marks: the marked rows; nil if the list has no marks.
  private func act(_ binding: Binding, on rows: [Int], marks: Set<String>?) async -> Outcome {
    let list = user.app.top.plainList
    let chosen = Set(rows.compactMap { list?.identity(at: $0) })
    switch binding.action {
    case "list.mark", "list.unmark":
      guard let marks else {
        say("  " + tr("rows of this list cannot be marked"))
        return .said
      }
      await select(nil, marks: binding.action == "list.mark" ? marks.union(chosen) : marks.subtracting(chosen))
      return .changes
    default: break
    }
    guard rows.count == 1 || marks != nil else {
      say("  " + tr("that takes a single number"))
      return .said
    }
    // Marks exactly the given rows, and restores earlier marks later.
    let number = user.app.stack[user.app.stack.count - 1].number
    await select(rows[0], marks: marks == nil ? nil : rows.count == 1 ? [] : chosen)
    await press(binding.keys[0])
    if let marks { await select(nil, marks: marks, on: number) }
    return await finishTyping()
  }

  /// Enter, if it does not apply to a row.
  private func enter() async -> Outcome {
    guard page.count == 0 else {
      say("  " + tr("type the number of the row to open"))
      return .said
    }
    await press(.enter)
    return .changes
  }

  /// Why an action does not work in linear mode; nil if it does.
  func refusal(of action: ActionID, _ word: String) -> Outcome? {
    if Self.ofClipboards.contains(action) {
      say("  " + tr("there is no clipboard here; save the page with: save FILE"))
      return .said
    }
    guard Self.ofScreens.contains(action), action != "command", action != "list.reverse" else { return nil }
    return isOfScreens(word)
  }

  private func isOfScreens(_ word: String) -> Outcome {
    say("  " + tr("\(word) works only on the full screen; help lists the commands"))
    return .said
  }

  private func select(_ row: Int?, marks: Set<String>? = nil, on number: Int? = nil) async {
    let top = user.app.stack[user.app.stack.count - 1].number
    user.mailbox.post(.select(row: row, marks: marks, on: number ?? top))
    await user.settle()
  }
}
