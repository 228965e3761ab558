internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The live log of a unit: a ring buffer with marks where the connection was lost and restored, and a filter.
struct UnitLog {
  static let lineLimit = 5000
  /// The total size of the lines in bytes.
  static let byteLimit = 4 << 20

  private struct Entry {
    var number: Int
    var text: String
    /// A line from Easel between the host's lines.
    var isMark = false
  }

  /// The argument of the request.
  let unit: HostUnit
  private(set) var cursor: String?
  /// Why the host does not respond, and since when; nil if it does.
  private(set) var lost: (error: EaselError, since: Timestamp)?
  /// Whether the host has ever responded.
  private(set) var isKnown = false
  var pager = PagerState(follows: true)
  private(set) var filter = FilterLine(prompt: "/")
  private var entries: [Entry] = []
  private var bytes = 0
  private var next = 1
  private var test = ListFilter("")
  /// The matching lines with highlighted matches, each created once.
  private var shown: [(number: Int, line: [Span])] = []

  init(_ unit: HostUnit) { self.unit = unit }

  /// The number of received lines, including dropped ones.
  var count: Int { next - 1 }
  var dropped: Int { (entries.first?.number ?? next) - 1 }
  var shownCount: Int { shown.count }
  /// The matching lines as plain text, to save or copy.
  var text: String {
    let passed = Set(shown.map(\.number))
    return entries.filter { passed.contains($0.number) }.map(\.text).joined(separator: "\n")
  }

  /// The description of the filter for linear mode.
  var plainFilter: (text: String, shown: Int, all: Int)? {
    filter.text.isEmpty ? nil : (filter.text, shown.count, entries.count)
  }

  // New lines

  /// Reads the lines that are new since the last reply. `read` takes the cursor and how many lines to return at most.
  func request<Sent: SiteRequest>(_ make: (_ cursor: String?, _ lines: Int) -> Sent) -> Request
  where Sent.Reply == HostLogPage {
    .send(make(cursor, cursor == nil ? 1000 : 5000)) { [name = unit.name] in .unitLog($0, unit: name) }
  }

  /// Processes a reply or an error of the host.
  mutating func take(_ result: Result<HostLogPage, EaselError>, host: String, at now: Timestamp) {
    switch result {
    case .success(let page):
      if let lost {
        add(
          tr(
            "-- \(Words.clock(now)) \(host) responds again, after \(Words.duration(now.seconds(since: lost.since))) --"),
          mark: true)
      }
      (lost, isKnown) = (nil, true)
      for line in page.lines { add(line) }
      // Stop if the end of the log is unknown: lines would be repeated.
      cursor = page.cursor ?? cursor
    case .failure(let error):
      if lost == nil, isKnown { add(tr("-- \(Words.clock(now)) no response from \(host) --"), mark: true) }
      lost = (error, lost?.since ?? now)
    }
  }

  private mutating func add(_ text: String, mark: Bool = false) {
    let entry = Entry(number: next, text: text, isMark: mark)
    next += 1
    entries.append(entry)
    bytes += text.utf8.count
    if let line = line(entry) { shown.append((entry.number, line)) }
    var gone = 0
    while entries.count - gone > Self.lineLimit || bytes > Self.byteLimit, gone < entries.count - 1 {
      bytes -= entries[gone].text.utf8.count
      gone += 1
    }
    // Drop many lines at once, because the rest must be moved.
    guard gone > 0 else { return }
    entries.removeFirst(gone)
    let first = entries.first?.number ?? next
    let old = shown.prefix { $0.number < first }.count
    shown.removeFirst(old)
    if !pager.follows { pager.top = max(0, pager.top - old) }
  }

  // The filter

  private func line(_ entry: Entry) -> [Span]? {
    if entry.isMark { return [Span(entry.text, .warning)] }
    let text = Self.short(entry.text)
    guard test.isEmpty || test.matches({ column in column == nil ? [text] : [] }) else { return nil }
    return test.marked(text)
  }

  /// A shortened line: only the time of day, without the host name or the container's stream.
  static func short(_ line: String) -> String {
    let words = line.split(separator: " ", maxSplits: 3, omittingEmptySubsequences: false)
    guard words.count > 2, words[0].utf8.count >= 19, words[0].dropFirst(10).first == "T" else { return line }
    let clock = words[0].dropFirst(11).prefix(8)
    let isContainer = ["stdout", "stderr"].contains(words[1]) && ["F", "P"].contains(words[2])
    return "\(clock) " + words.dropFirst(isContainer ? 3 : 2).joined(separator: " ")
  }

  mutating func beginFilter() { filter.begin() }
  /// Clears the filter; false if there was none.
  mutating func clearFilter() -> Bool {
    guard !filter.text.isEmpty else { return false }
    filter.set("")
    arrange()
    return true
  }
  mutating func paste(_ text: String) {
    filter.paste(text)
    arrange()
  }

  /// Handles keys of the filter line; false if it is not active.
  mutating func type(_ key: Key) -> Bool {
    guard filter.isEditing else { return false }
    if filter.handle(key) != .unused { arrange() }
    return true
  }

  private mutating func arrange() {
    test = ListFilter(filter.text)
    filter.error = test.problem
    shown = entries.compactMap { entry in line(entry).map { (entry.number, $0) } }
    pager.top = 0
  }

  // Keys

  static let bindings = [
    Binding("log.filter", [.character("/")], tr("Filter: text, ~regex or !not"), hint: tr("filter"), group: tr("Log")),
    Binding("log.follow", [.character("f")], tr("Follow new lines, or stop"), hint: tr("follow"), group: tr("Log")),
    Binding("log.wrap", [.character("w")], tr("Wrap long lines"), hint: tr("wrap"), group: tr("Log")),
    Binding("log.save", [.character(">")], tr("Save to a folder or a stick"), hint: tr("save"), group: tr("Log")),
    Binding("log.pager", [.character("p")], tr("Open in $PAGER"), hint: tr("pager"), group: tr("Log")),
    Binding("log.copy", [.character("y")], tr("Copy to the clipboard"), group: tr("Log")),
  ]

  /// - Parameter owner: the host or cluster that it is read from.
  mutating func perform(_ action: ActionID, of owner: String, _ surroundings: Surroundings) -> [Request] {
    switch action {
    case "log.filter": beginFilter()
    case "log.follow":
      pager.follows.toggle()
      return [
        .say(
          pager.follows ? tr("following") : tr("no longer following; new lines still arrive"), isProblem: false)
      ]
    case "log.wrap": pager.wraps.toggle()
    case "log.copy": return External.copy(text)
    case "log.pager": return External.show(text, named: "\(owner)-\(unit.shortName).log", surroundings)
    case "log.save": return External.save(text, named: "\(owner)-\(unit.shortName).log")
    default: break
    }
    return []
  }

  // Drawing

  mutating func draw(on canvas: Canvas, host: String, at now: Timestamp) {
    let body = canvas.part(Rect(x: 1, width: canvas.width - 1, height: canvas.height - 1))
    if let empty = emptyText(host, at: now) {
      _ = body.paragraph(empty.text, y: min(1, body.height - 1), empty.style)
    } else {
      Pager(shown.map(\.line)).draw(&pager, on: body)
    }
    let last = canvas.part(Rect(y: canvas.height - 1, width: canvas.width, height: 1))
    if filter.isEditing { return filter.draw(on: last) }
    let end = last.text(unit.shortName, x: 1, .heading)
    let state = status(at: now)
    last.text(state.text, x: end, state.style)
  }

  private func emptyText(_ host: String, at now: Timestamp) -> (text: String, style: Style)? {
    guard shown.isEmpty else { return nil }
    if let lost {
      return (
        tr("\(lost.error.description)\nNo response for \(Words.age(lost.since, at: now)); retrying."),
        .warning
      )
    }
    if !isKnown { return (tr("Asking \(host) ..."), .muted) }
    return (
      entries.isEmpty ? tr("\(unit.shortName) has logged nothing.") : tr("Nothing matches \"\(filter.text)\"."), .muted
    )
  }

  private func status(at now: Timestamp) -> (text: String, style: Style) {
    var words = [
      filter.text.isEmpty
        ? tr(count, one: "\(count) line", other: "\(count) lines")
        : tr("\(shown.count) of \(count) lines match \(filter.text)")
    ]
    if dropped > 0 { words.append(tr("the first \(dropped) were dropped")) }
    words.append(pager.follows ? tr("following") : tr("not following"))
    if pager.wraps { words.append(tr("wrapped")) }
    guard let lost else { return (": " + words.joined(separator: ", "), .muted) }
    return (tr(": no response for \(Words.age(lost.since, at: now)); ") + words.joined(separator: ", "), .stale)
  }

  func plain(after number: Int?) -> PlainLog {
    let new = number.map { last in shown.filter { $0.number > last } } ?? shown.suffix(PlainLog.first)
    return PlainLog(lines: new.map(\.line.plainText), last: count)
  }

  var lines: [PlainLine] { shown.map { PlainLine($0.line.plainText) } }
}
