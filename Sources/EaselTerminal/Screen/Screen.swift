import CNcurses
import CSys
import Glibc

/// Statistics of the repaints.
package struct ScreenStatistics: Sendable {
  /// The number of repaints.
  package var frames = 0
  /// The bytes of all repaints.
  package var bytes: UInt64 = 0
  /// The calls of write(2) for all repaints; equal to `frames` if the terminal keeps up.
  package var writes: UInt64 = 0
  /// The bytes of the last repaint.
  package var lastFrameBytes: UInt64 = 0
  /// The calls of write(2) for the last repaint.
  package var lastFrameWrites: UInt64 = 0
  /// The longest and the last time to draw and send a frame.
  package var lastFrame: Duration = .zero
  package var slowestFrame: Duration = .zero
}

/// The terminal, through ncurses: takes grids and sends what has changed in one write.
///
/// It belongs to one thread, and there is one of it in a process, because ncurses keeps its state in globals. The order in
/// which it opens is: locale, terminal description (a ladder of fallbacks), the flush fix (see CNcurses.c), colour pairs,
/// modes, crash restore. Roles are the only source of colour, so a pair per role is all that is ever needed and the 64
/// pairs of an 8-colour terminal are plenty.
final class Screen {
  private(set) var facts: TerminalFacts
  private(set) var size: Size
  private(set) var statistics = ScreenStatistics()
  private var looks: [(pair: UInt16, attributes: Attributes)] = []
  private var shown: Grid?
  private var buffer: [cn_cell] = []
  private var info: cn_info
  private let output = TerminalOutput()
  private let hasModes: Bool
  private var hasMouse = false

  init(_ options: TerminalOptions) throws {
    info = cn_info()
    guard Self.isTerminal else { throw TerminalError.notATerminal }
    let unicode = cn_locale(csys_tty_is_utf8(0), &info) != 0
    let ladder = TerminalFamily.ladder(options.term)
    // Before the mode is changed: a crash restores what is saved here.
    guard csys_tty_guard_arm(1) == 0 else { throw TerminalError.notATerminal }
    guard Self.open(ladder, &info) else {
      csys_tty_guard_disarm()
      throw TerminalError.noDescription(options.term)
    }
    let term = Self.string(info.term)
    // A serial line says vt100 or vt220, whatever is at its other end.
    let isSerial = term.hasPrefix("vt") && term.dropFirst(2).first?.isNumber == true
    let glyphs: GlyphSet =
      !unicode || options.asciiOnly || isSerial ? .ascii : term.hasPrefix("linux") ? .console : .unicode
    facts = TerminalFacts(
      wanted: options.term, term: term, codeset: Self.string(info.codeset), glyphs: glyphs,
      tier: ColourTier(colours: Int(info.colours), noColour: options.isColourless))
    size = Self.currentSize
    hasModes = TerminalFamily.hasModes(options.term) && TerminalFamily.hasModes(term)
    apply(options.theme ?? ThemeLibrary.standard(term: term))
    guardAgainstCrashes()
    modesOn(mouse: options.mouse ?? !options.isRemote)
  }

  static var isTerminal: Bool { isatty(0) != 0 && isatty(1) != 0 }

  private static func open(_ ladder: [String], _ info: inout cn_info) -> Bool {
    let copies = ladder.map { strdup($0) }
    defer { for copy in copies { free(copy) } }
    var pointers: [UnsafePointer<CChar>?] = copies.map { $0.map { UnsafePointer($0) } }
    pointers.append(nil)
    return cn_open(&pointers, &info) == 0
  }

  private static func string<T>(_ tuple: T) -> String {
    withUnsafeBytes(of: tuple) { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) }
  }

  /// The size of the terminal; 80x24 if unknown (a serial line).
  static var currentSize: Size {
    var columns: Int32 = 80
    var rows: Int32 = 24
    _ = csys_tty_size(1, &columns, &rows)
    return Size(width: Int(columns), height: Int(rows))
  }

  // Modes

  private func modesOn(mouse: Bool) {
    guard hasModes else { return }
    cn_raw("\u{1B}[?2004h")
    setMouse(mouse)
  }

  /// Mouse reports in SGR form, which has no column limit, also inside tmux.
  func setMouse(_ on: Bool) {
    guard hasModes, on != hasMouse else { return }
    hasMouse = on
    cn_raw(on ? "\u{1B}[?1000h\u{1B}[?1002h\u{1B}[?1006h" : "\u{1B}[?1006l\u{1B}[?1002l\u{1B}[?1000l")
  }

  private static let modesOff = "\u{1B}[?1006l\u{1B}[?1002l\u{1B}[?1000l\u{1B}[?2004l"

  private func guardAgainstCrashes() {
    var reset = hasModes ? Array(Self.modesOff.utf8) : []
    withUnsafeBytes(of: info.reset) { reset.append(contentsOf: $0.prefix(info.reset_length)) }
    csys_tty_guard_bytes(reset, reset.count)
  }

  /// Releases the terminal for the shell or another program. If the terminal accepts no output for a second, the rest
  /// is dropped, so that a stalled line cannot keep the program from exiting.
  func leave() {
    if hasModes { cn_raw(Self.modesOff) }
    cn_leave()
    takeBytes()
    output.finish(within: 1000)
  }

  /// Takes the terminal back; the next frame repaints everything in the current size.
  func enter() {
    cn_enter()
    let mouse = hasMouse
    hasMouse = false
    modesOn(mouse: mouse)
    resize()
  }

  func close() {
    leave()
    cn_close()
    csys_tty_guard_disarm()
  }

  func resize() {
    size = Self.currentSize
    cn_resize(Int32(size.height), Int32(size.width))
    shown = nil
  }

  func repaint() {
    cn_repaint()
    shown = nil
  }

  /// Bytes to send with the next frame; the caller guarantees that they are harmless.
  func send(_ bytes: String) { cn_raw(bytes) }

  // Pictures

  /// Sets the look of all roles; unsupported colours fall back to the attributes of the mono tier.
  func apply(_ theme: Theme) {
    facts.refusedPairs = 0
    looks = Role.allCases.map { role in
      let look = theme.look(Style(role), facts.tier)
      let (foreground, background) = (look.foreground, look.background)
      guard foreground != -1 || background != -1 else { return (0, look.attributes) }
      let pair = Int32(role.rawValue) + 1
      let standard = info.default_colours != 0
      if cn_pair(pair, foreground == -1 && !standard ? 7 : foreground, background == -1 && !standard ? 0 : background)
        != 0
      {
        facts.refusedPairs += 1
        return (0, theme.rendering(role, .mono).attributes)
      }
      return (UInt16(pair), look.attributes)
    }
    shown = nil
  }

  /// Shows a grid of the screen's size: sends the differences to the last one, in one write if the terminal accepts it;
  /// `sendRest` sends the rest.
  func show(_ grid: Grid) {
    if shown?.size != grid.size { shown = nil }
    for y in 0..<grid.size.height {
      let columns = shown.map { grid.changedColumns(inRow: y, since: $0) } ?? 0..<grid.size.width
      if !columns.isEmpty {
        put(grid.row(y).prefix(columns.upperBound).dropFirst(columns.lowerBound), x: columns.lowerBound, y: y)
      }
    }
    if let cursor = grid.cursor {
      cn_cursor(Int32(cursor.y), Int32(cursor.x), 1)
    } else {
      cn_cursor(0, 0, 0)
    }
    cn_flush()
    shown = grid
    let before = output.writes
    let length = takeBytes()
    statistics.frames += 1
    statistics.lastFrameBytes = UInt64(length)
    statistics.lastFrameWrites = output.writes - before
    statistics.bytes += UInt64(length)
    statistics.writes += statistics.lastFrameWrites
  }

  /// Whether a part of the last frame is waiting for a slow terminal.
  var isBehind: Bool { output.isBehind }

  func sendRest() { output.sendRest() }

  @discardableResult
  private func takeBytes() -> Int {
    var length = 0
    guard let bytes = cn_take(&length), length > 0 else { return 0 }
    output.send(UnsafeRawBufferPointer(start: bytes, count: length))
    return length
  }

  func timed(_ duration: Duration) {
    statistics.lastFrame = duration
    statistics.slowestFrame = max(statistics.slowestFrame, duration)
  }

  private func put(_ row: ArraySlice<Cell>, x: Int, y: Int) {
    buffer.removeAll(keepingCapacity: true)
    for cell in row where cell.glyph.base != 0 {
      let look = looks[Int(cell.style.role.rawValue)]
      buffer.append(
        cn_cell(
          base: cell.glyph.base, mark1: cell.glyph.mark1, mark2: cell.glyph.mark2, pair: look.pair,
          attributes: UInt16(look.attributes.union(cell.style.attributes).rawValue)))
    }
    cn_row(Int32(y), Int32(x), buffer, Int32(buffer.count))
  }
}
