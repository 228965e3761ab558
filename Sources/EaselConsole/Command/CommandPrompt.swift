internal import EaselTerminal

/// The `:` command line with its completions.
struct CommandPrompt {
  /// The name of the saved history.
  static let historyName = "command-history"

  private var line = FilterLine(prompt: ":")
  private var matches: [Destination] = []
  private var scroll = Scroll()
  /// The prompt for the argument of a verb.
  private var wanted: String?

  enum Outcome {
    case open, closed
    case chosen(Destination)
  }

  init() {}

  /// - Parameter history: earlier lines, the newest last.
  init(history: String) {
    line = FilterLine(prompt: ":", history: history.split(separator: "\n").suffix(100).map(String.init))
  }

  /// The history, newest last.
  var history: [String] { line.entries }

  var isOpen: Bool { line.isEditing }
  /// The current text and its error.
  var text: String { line.text }
  var error: String? { line.error }

  /// - Parameter wanted: the expected argument.
  mutating func begin(_ text: String, wanted: String? = nil) {
    line.begin(text)
    self.wanted = wanted
    line.error = nil
    matches = []
    scroll = Scroll()
  }

  mutating func close() { line.isEditing = false }

  /// Enter runs the best match, Tab completes it, Up and Down go through the history, Ctrl-N and Ctrl-P select a match.
  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> Outcome {
    if key == .control("n") || key == .control("p") {
      refresh(surroundings)
      _ = scroll.handle(key == .control("n") ? .down : .up, count: matches.count)
      return .open
    }
    let text = line.text
    wanted = nil
    switch line.handle(key) {
    case .accepted:
      guard !text.isEmpty else { return .closed }
      let meant = Destination.brief(text)
      if let typed = Destination.typed(meant, surroundings) { return .chosen(typed) }
      matches = Destination.matches(meant, surroundings)
      let place = min(scroll.selected, matches.count - 1)
      guard matches.indices.contains(place) else {
        if let command = Destination.command(text, surroundings) { return .chosen(command) }
        line.begin(text)
        // Similar matches are only suggested; they run after Tab completes them.
        matches = Destination.near(meant, in: Destination.all(surroundings))
        if surroundings.site == nil, surroundings.environment.hasSite {
          line.error = tr("the site has not responded yet: Enter retries")
        } else if !matches.isEmpty {
          line.error = tr("nothing has that name; Tab completes the first match above")
        } else {
          line.error = Destination.reason(meant, surroundings) ?? tr("nothing has that name")
        }
        return .open
      }
      return .chosen(matches[place])
    case .cancelled: return .closed
    case .complete:
      // After a typing error, the suggestions are not matches of the text.
      if line.error == nil { refresh(surroundings) }
      line.error = nil
      if matches.indices.contains(scroll.selected) { line.set(matches[scroll.selected].completion) }
      scroll = Scroll()
      refresh(surroundings)
      return .open
    case .changed, .unused:
      line.error = nil
      scroll = Scroll()
      refresh(surroundings)
      return .open
    }
  }

  private mutating func refresh(_ surroundings: Surroundings) {
    matches = Destination.matches(Destination.brief(line.text), surroundings)
  }

  mutating func paste(_ text: String, _ surroundings: Surroundings) {
    line.paste(text)
    refresh(surroundings)
  }

  /// Draws over the last rows.
  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    if matches.isEmpty, line.text.isEmpty || wanted != nil, line.error == nil { refresh(surroundings) }
    let rows = min(matches.count, 8, max(0, canvas.height - 4))
    let area = canvas.part(Rect(y: canvas.height - 1 - rows, width: canvas.width, height: rows + 1))
    area.fill()
    scroll.fit(count: matches.count, height: rows)
    let visible = scroll.visible(count: matches.count)
    for index in visible {
      let y = index - visible.lowerBound
      let selected = index == scroll.selected
      area.fill(Rect(y: y, width: area.width, height: 1), Style(.dialog))
      if selected { area.put(.selected, x: 0, y: y, .selection) }
      let end = area.text(
        matches[index].words, x: 2, y: y, selected ? .selection : Style(.dialog), width: area.width * 2 / 3)
      area.text(matches[index].detail, x: max(end + 2, 34), y: y, .muted, width: area.width - max(end + 2, 34) - 2)
    }
    area.scrollBar(first: visible.lowerBound, visible: visible.count, count: matches.count, y: 0, height: rows)
    line.draw(y: rows, remark: wanted, on: area)
    guard matches.count > rows, line.error == nil, wanted == nil else { return }
    let (place, count) = (scroll.selected + 1, matches.count)
    let said = count < Destination.most ? tr("\(place) of \(count)") : tr("\(place) of \(count) or more")
    let width = CellText.width(of: said)
    if area.width > CellText.width(of: line.text) + width + 8 {
      area.text(said, x: area.width - width - 1, y: rows, .muted)
    }
  }
}
