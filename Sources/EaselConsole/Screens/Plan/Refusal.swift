internal import EaselModel
internal import EaselTerminal

/// A refusal in plain words, with its advised commands as choices that open their pages.
struct Refusal {
  /// Of a file with many errors, the first remedies are enough.
  private static let maxRemedies = 5

  private(set) var lines = [[Span(tr("Refused; nothing has changed."), .critical)]]
  private(set) var remedies: [(title: String, command: String)] = []
  /// The index of a remedy; one after the last is Cancel.
  var selected = 0

  init(_ error: EaselError, _ surroundings: Surroundings) {
    for var problem in error.each {
      var advice = problem.advice
      var others: [String] = []
      for command in problem.commands ?? [] {
        guard let title = CommandPage(line: command, surroundings)?.title else {
          others.append(command)
          continue
        }
        advice.replace(command, with: "\"\(title.replacing(" ...", with: ""))\"", maxReplacements: 1)
        if remedies.count < Self.maxRemedies, !remedies.contains(where: { $0.command == command }) {
          remedies.append((title, command))
        }
      }
      advice = Advice(advice, commands: others).addressed(to: surroundings.environment.program).text
      problem.remedy = ""
      lines += [[], [Span("  "), Span(problem.description, .warning)]]
      if !advice.isEmpty { lines.append([Span("  "), Span(advice)]) }
    }
  }

  mutating func move(by step: Int) { selected = (selected + step + remedies.count + 1) % (remedies.count + 1) }

  /// Without remedies, the arrows stay free to scroll.
  mutating func handle(_ key: Key) -> Bool {
    guard !remedies.isEmpty, key == .up || key == .down else { return false }
    move(by: key == .up ? -1 : 1)
    return true
  }

  /// Nil for an action that is not about its choices.
  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request]? {
    switch action {
    case "tab.next": move(by: 1)
    case "tab.previous": move(by: -1)
    case "open":
      guard remedies.indices.contains(selected) else { return [.back] }
      guard let page = CommandPage(line: remedies[selected].command, surroundings) else {
        return [.say(tr("this no longer applies"), isProblem: false)]
      }
      return [.remedy(page.requests)]
    default: return nil
    }
    return []
  }

  var choices: [PlainLine] { remedies.enumerated().map { PlainLine($1.title, choice: $0) } }

  /// Draws a text that begins with its lines, and the choices right below it.
  func draw(_ text: [[Span]], _ pager: inout PagerState, on canvas: Canvas) {
    let titles = remedies.map(\.title) + [tr("Cancel")]
    let rows = text.map { $0.cellWidth < canvas.width ? 1 : 1 + $0.cellWidth / max(1, canvas.width * 2 / 3) }.reduce(
      0, +)
    let height = max(0, min(rows, canvas.height - titles.count - 1))
    Pager(text).draw(&pager, on: canvas.part(Rect(x: 1, width: canvas.width - 1, height: height)))
    for (index, title) in titles.enumerated() {
      let isSelected = index == selected
      canvas.text(
        isSelected ? "> \(title) <" : "[ \(title) ]", x: 1, y: height + 1 + index, isSelected ? .selection : .plain)
    }
  }
}

/// The refusal of a change that had no plan. After a remedy, it returns to the page that was refused.
struct RefusalScreen: ConsoleScreen {
  var refusal: Refusal
  let tab: RootTab
  var pager = PagerState(wraps: true)

  var title: String { tr("Refused") }
  var keyMap: KeyMap { PlanScreen.keys }
  var isFlow: Bool { true }

  func offers(_ action: ActionID) -> Bool { !action.rawValue.hasPrefix("plan.") }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    refusal.handle(key) || pager.handle(key) ? [] : nil
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    refusal.perform(action, surroundings) ?? []
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    if case .returned = reply { [.back] } else { [] }
  }

  mutating func select(_ row: Int, _ surroundings: Surroundings) { refusal.selected = row }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    refusal.draw(refusal.lines, &pager, on: canvas)
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    refusal.lines.map { PlainLine($0.plainText) } + refusal.choices
  }
}
