internal import EaselModel
internal import EaselTerminal

/// The actions of the previous screen, generated from the key maps.
struct HelpScreen: ConsoleScreen {
  private let own: KeyMap
  private let of: String
  private let keys: KeyBook
  /// The form of the page; the keys of its fields come first.
  private let form: Form?
  private let hasTabs: Bool
  private var pager = PagerState(wraps: true)
  private var isReadOnly = false
  /// The actions that the user's role does not allow, with the reason.
  private var missingRoles: [ActionID: String] = [:]
  private var hasSite = true
  private var isFleet = false
  private var isSimulated = false

  init(about screen: any ConsoleScreen, keys: KeyBook, hasTabs: Bool) {
    own = FormKeys.of(keys.own(screen.keyMap.name, subject: screen.subject?.kind), screen)
    form = screen.isTyping ? screen.plainForm : nil
    (of, self.keys, self.hasTabs) = (screen.title, keys, hasTabs)
  }

  mutating func refresh(_ surroundings: Surroundings) {
    isReadOnly = surroundings.isReadOnly
    for binding in own.bindings { missingRoles[binding.action] = surroundings.missingRole(for: binding.action) }
    hasSite = !surroundings.environment.isStartPage
    isFleet = surroundings.environment.fleet != nil
    isSimulated = surroundings.site?.isSimulated == true
  }

  var title: String { tr("Help: \(of)") }
  var tab: RootTab { .overview }
  var keyMap: KeyMap { Self.keys }
  static let keys = KeyMap("help", [])

  /// The keys in display order, without those that have no effect now.
  private var maps: [KeyMap] {
    let maps = form.map { [own, FormKeys.field(of: $0, keys), FormKeys.global(of: $0, keys)] }
    let all = maps ?? [own, keys["move"], keys["global"]]
    return all.map { map in
      let bindings = map.bindings.map { binding in
        var binding = binding
        if let reason = missingRoles[binding.action] { binding.help += " (\(reason))" }
        return binding
      }
      var map = isReadOnly ? map.readOnly : KeyMap(map.name, bindings)
      if !hasTabs, map.name == "global" { map = map.filtered { !$0.rawValue.hasPrefix("tab.") } }
      if !hasSite { map = map.filtered { !Self.ofSites.contains($0) } }
      return map
    }
  }

  /// The actions that need a site.
  private static let ofSites: Set<ActionID> = [
    "history.back", "history.forward", "commands", "move.left", "move.right",
  ]

  private func compose(_ width: Int) -> [[Span]] {
    var lines: [[Span]] = []
    if !keys.problems.isEmpty {
      lines += [[Span(tr("Your key file"), .heading)]] + keys.problems.map { [Span("  " + $0, .warning)] }
    }
    let help = maps.flatMap(\.help)
    // As narrow as possible on a small terminal, and at most a third of the width.
    let keys = help.filter { !$0.isHeading }.map(\.keys)
    let column = width < 60 ? CellText.widest(of: keys, least: 6, most: width / 3) : 18
    for line in help {
      if line.isHeading {
        if lines.last?.isEmpty == false { lines.append([]) }
        lines.append([Span(line.text, .heading)])
      } else if CellText.width(of: line.keys) > column {
        lines.append([Span("  "), Span(line.keys, .key)])
        lines += indented(line.text, column, width)
      } else {
        var text = indented(line.text, column, width)
        text[0] = [Span("  "), .padded(line.keys, column, .key), Span(" ")] + text[0].dropFirst()
        lines += text
      }
    }
    if form == nil, hasSite { lines += [[], [Span(tr("Forms"), .heading)], [Span("  " + FormKeys.note)]] }
    if form?.takesText != true, hasSite, !isFleet {
      lines += [
        [], [Span(tr("Command line"), .heading)],
        [Span(tr("  :edge  opens the object of that name;  :scale edge  runs an action;  Tab completes, Up recalls"))],
      ]
    }
    lines.append([])
    if form == nil, hasSite {
      lines.append([Span(tr("Numbers open the main tabs. Actions without a key are in the menu of actions."), .muted)])
    }
    if !hasSite, form == nil { lines.append([Span(tr("Numbers select by position."), .muted)]) }
    lines.append([Span(tr("Ctrl-L redraws, Ctrl-Z suspends, Ctrl-C twice quits."), .muted)])
    if hasSite, !isFleet {
      lines.append([Span(tr("Quitting never stops an operation: the engine is a separate process."), .muted)])
    }
    if isSimulated { lines += [[], [Span(TimeWords.simulation, .muted)]] }
    return lines
  }

  /// The description of a key, wrapped beside the column of keys.
  private func indented(_ text: String, _ column: Int, _ width: Int) -> [[Span]] {
    let blank = Span(String(repeating: " ", count: column + 3))
    let wrapped = CellText.wrap(text, width: max(10, width - column - 4))
    return (wrapped.isEmpty ? [""] : wrapped).map { [blank, Span($0)] }
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    if key == .left, pager.left == 0 { return nil }
    return pager.handle(key) ? [] : nil
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    Pager(compose(canvas.width - 1)).draw(
      &pager, on: canvas.part(Rect(x: 1, width: canvas.width - 1, height: canvas.height)))
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    compose(10_000).map { PlainLine($0.plainText) }
  }
}
