internal import EaselModel
internal import EaselTerminal

/// The linear mode: the same screens as numbered lines of text, for screen readers, slow connections and simple
/// terminals. A reply contains only what the input changed; a page is printed again only if it has changed.
package final class PlainConsole {
  /// The maximum length of an input line in bytes, far above any name, address or path.
  static let longestLine = 1000
  /// The input line that represents Ctrl-C.
  package static let interruption = "\u{03}"

  /// What to print after an input line.
  enum Outcome {
    /// The whole page.
    case page
    /// The page if it has changed, otherwise only a reply.
    case changes
    /// Nothing more.
    case said
  }

  let user: ScriptedUser<ConsoleApp>
  let lines: LineReader
  var page = PlainPage()
  /// The printed state of the pages below.
  var left: [PlainPage] = []
  private let output: (String) -> Void
  private let prompt: (String) -> Void
  private var last = ContinuousClock.now
  /// Whether the previous line was Ctrl-C.
  private var isInterrupted = false

  /// - Parameters:
  ///   - input: the next line that was typed, nil at its end, `interruption` for Ctrl-C; may block, it is called off
  ///     Swift's threads.
  ///   - output: takes a line without its end. What comes is sanitised.
  ///   - prompt: prints the prompt; nil uses `output`.
  package init(
    _ environment: ConsoleEnvironment, input: @escaping @Sendable () -> String?, output: @escaping (String) -> Void,
    prompt: ((String) -> Void)? = nil
  ) {
    var environment = environment
    environment.hasTerminal = environment.process.isInteractive
    environment.isLinear = true
    lines = LineReader(environment, input)
    self.output = output
    self.prompt = prompt ?? output
    user = ScriptedUser(ConsoleApp(environment), size: Size(width: 76, height: 60), glyphs: .ascii)
    let process = environment.process
    user.runs = { program in
      guard process.isInteractive else { return -1 }
      output(CellText.sanitised("  " + Self.announcement(of: program)))
      return process.run(program)
    }
  }

  /// Runs until the operator quits or the input ends; returns the exit status.
  package func run() async -> Int32 {
    say(tr("Easel, linear mode. Type a number to open, a key or word to act, help for help, quit to leave."))
    await settle()
    if let why = user.app.feed?.view.copyNotice { say(why) }
    show(.page)
    while user.status == nil, let line = await read("> ") {
      if line == Self.interruption {
        await interrupt()
        continue
      }
      isInterrupted = false
      await settle()
      let commands = user.app.commands.count
      let operations = Set(user.app.feed?.view.snapshot.operations.map(\.name) ?? [])
      var outcome = await answer(line)
      await settle()
      if user.app.commands.count != commands {
        await followUp(commands: commands, operations: operations)
        outcome = .changes
      }
      if user.status == nil { show(outcome) }
    }
    // Operations also continue when the input ends.
    let farewell = user.farewell ?? user.app.farewell
    if !farewell.isEmpty { say(farewell) }
    return user.status ?? 0
  }

  /// Reads a line; nil at the end of the input.
  func read(_ question: String) async -> String? {
    prompt(CellText.sanitised(question))
    return await lines.next()
  }

  /// Reads a value; nil if none was given or it is invalid.
  func ask(_ question: String) async -> String? {
    guard let line = await read("  \(question): "), line != Self.interruption else { return nil }
    return isTooLong(line) ? nil : line
  }

  /// Rejects overlong lines before anything else.
  private func isTooLong(_ line: String) -> Bool {
    let length = line.utf8.count
    guard length > Self.longestLine else { return false }
    say("  " + tr("nothing was done: that line has \(length) bytes, the limit is \(Self.longestLine)"))
    return true
  }

  /// Advances the console's time and waits for its work.
  func settle() async {
    let now = ContinuousClock.now
    user.advance(by: now - last)
    last = now
    await user.settle()
  }

  /// The number of checks, half a second apart, until an engine has started a submitted change.
  private static let looksForEngine = 4

  /// Reports an accepted change after the engine has started it and the site has been read again, so that the page
  /// shows the new state.
  ///
  /// - Parameters:
  ///   - commands: the number of commands before it was submitted.
  ///   - operations: the names of the operations before it was submitted.
  private func followUp(commands: Int, operations: Set<String>) async {
    user.advance(by: .milliseconds(1100))
    await user.settle()
    func begun() -> [Operation] {
      user.app.feed?.view.snapshot.operations.filter { !operations.contains($0.name) } ?? []
    }
    /// Changes with a page are watched there; others are waited for.
    func isOnPage(_ operation: Operation) -> Bool {
      (user.app.top as? OperationDetailScreen)?.name == operation.name || user.app.top is OperationsScreen
    }
    func isAwaited(_ operation: Operation) -> Bool {
      isOnPage(operation) ? operation.status.phase == .pending : !operation.status.phase.isFinal
    }
    for _ in 0..<Self.looksForEngine where begun().contains(where: isAwaited) {
      await pauseForEngine()
      user.advance(by: .milliseconds(500))
      await settle()
    }
    if user.app.note?.isProblem != true {
      for entry in user.app.commands.dropFirst(commands) { say("  " + entry.result) }
    }
    for operation in begun() where !isOnPage(operation) {
      let state = "\(operation.name): \(operation.phaseWord)" + operation.status.message.prefixed("; ")
      say("  " + (operation.status.phase.isFinal ? state : tr("\(state); see it with: operation \(operation.name)")))
    }
  }

  /// Ctrl-C cancels a question and explains how to leave; pressed twice, it leaves.
  private func interrupt() async {
    if isInterrupted {
      await press(.interrupt, .interrupt)
      return
    }
    isInterrupted = true
    if user.app.question != nil || user.app.menu != nil {
      await press(.escape)
      say("  " + tr("nothing was done"))
    }
    say("  " + tr("quit or Ctrl-C again leaves; operations continue"))
  }

  /// The message before a program uses the whole screen: its name and how to exit it.
  private static func announcement(of program: [String]) -> String {
    let name = External.program(of: program).map { $0.split(separator: "/").last.map(String.init) ?? $0 } ?? ""
    let leaving: [String: String] = [
      "vi": tr("Escape, then :wq and Enter saves, :q! and Enter leaves it unchanged"),
      "nano": tr("Ctrl-X leaves it"), "emacs": tr("Ctrl-X Ctrl-C leaves it"), "less": tr("q leaves it"),
      "more": tr("q leaves it"),
    ]
    let kind = ["vim", "nvim", "view", "vim.tiny", "vim.basic"].contains(name) ? "vi" : name
    return tr("starting \(name) in full screen") + (leaving[kind]?.prefixed("; ") ?? "")
  }

  func say(_ text: String) { output(CellText.sanitised(text)) }

  // Answering

  private func answer(_ line: String) async -> Outcome {
    if isTooLong(line) { return .said }
    let words = line.split(separator: " ").joined(separator: " ")
    let app = user.app
    if words.isEmpty { return .page }
    if words == "help" || words == "?" { return explain() }
    if words.hasPrefix("help ") { return explain(String(words.dropFirst(5))) }
    if app.question != nil { return await answer(question: words) }
    if let menu = app.menu { return await choose(in: menu, words) }
    switch words {
    case "back" where app.stack.count == 1 && (app.top.tab == .overview || !app.environment.hasSite):
      say("  " + tr("this is the first page; quit leaves"))
      return .said
    case "back":
      await press(.escape)
      return .changes
    case "quit":
      await press(.interrupt, .interrupt)
      return .changes
    case "more", "less": return turn(words == "more" ? 1 : -1)
    case "watch": return await watch()
    default: break
    }
    if let plan = app.top as? PlanScreen { return await confirm(plan, words) }
    if let review = (app.top as? CommandScreen)?.review { return await confirm(review, words) }
    if let form = app.top.plainForm { return await answer(form, words) }
    if words.isDigits { return await open(words) }
    if let outcome = await act(words.split(separator: " ").map(String.init)) { return outcome }
    if let tabs = app.tabs, let index = tabs.titles.firstIndex(where: { $0.lowercased() == words.lowercased() }) {
      user.mailbox.post(.openTab(index))
      await user.settle()
      return .changes
    }
    return await go(words)
  }

  func press(_ keys: Key...) async { await press(keys) }

  func press(_ keys: [Key]) async {
    for key in keys {
      user.press(key)
      await user.settle()
    }
  }

  /// Input that a key requests is read as a separate line, because there is no visible input line.
  func finishTyping() async -> Outcome {
    if user.app.prompt.isOpen {
      let (begun, error) = (user.app.prompt.text.split(separator: " ").joined(separator: " "), user.app.prompt.error)
      await press(.escape)
      if let error {
        say("  " + error)
        return .said
      }
      guard let text = await ask(begun.isEmpty ? tr("page or action") : begun), !text.isEmpty else { return .said }
      return await go(begun.isEmpty ? text : "\(begun) \(text)")
    }
    let top = user.app.top
    guard top.isTyping, top.plainForm == nil, !(top is PlanScreen) else { return .changes }
    guard let text = await ask(tr("search text (empty shows all)")) else {
      await press(.escape)
      return .said
    }
    await press(.end, .control("u"))
    user.paste(text)
    await press(.enter)
    return .page
  }

  /// The interval between two checks during `watch`.
  package var pause: @Sendable () async -> Void = { try? await Task.sleep(for: .milliseconds(500)) }
  /// The interval between two checks for the engine.
  package var pauseForEngine: @Sendable () async -> Void = { try? await Task.sleep(for: .milliseconds(500)) }
}
