internal import EaselModel
internal import EaselTerminal

extension Timeline {
  /// A line for each lane, for a pane that has no room for the axis.
  static func lanes(_ operation: Operation, _ site: SiteView, width: Int) -> [[Span]] {
    let timeline = Timeline(operation, site)
    let chart = Chart(timeline, showing: timeline.lanes.indices, width: width, isDense: true, glyphs: nil)
    return timeline.lanes.indices.map { chart.rows(of: $0).bar }
  }

  /// The rows of each lane: its bar, and gaps if there is room.
  private func pitch(within room: Int) -> Int { max(1, min(room > 18 ? 3 : 2, (room - 1) / max(1, lanes.count))) }

  /// At most `room` lines. If not all lanes fit, the selected one is among those shown.
  func lines(width: Int, room: Int, glyphs: GlyphSet, selected: String? = nil) -> [[Span]] {
    guard !lanes.isEmpty, room > 2 else { return [] }
    let count = lanes.count < room ? lanes.count : room - 2
    let first = max(0, (lanes.firstIndex { $0.name == selected } ?? 0) + 1 - count)
    let pitch = pitch(within: room)
    let chart = Chart(self, showing: first..<first + count, width: width, isDense: pitch == 1, glyphs: glyphs)
    var lines = [chart.axis]
    for index in chart.shown {
      let isSelected = selected == lanes[index].name
      let rows = chart.rows(of: index, isSelected: isSelected)
      lines += pitch == 1 ? [rows.bar] : (pitch == 2 ? [] : [chart.gap]) + [rows.bar, rows.captions]
    }
    return lines + (count < lanes.count ? [[Span(tr("and \(lanes.count - count) more"), .muted)]] : [])
  }

  /// Names that fit a width and still differ. Those of machines differ at their ends.
  static func shortened(_ names: [String], to width: Int) -> [String] {
    let short = names.map { $0.count <= width ? $0 : "~" + $0.suffix(max(1, width - 1)) }
    return Set(short).count == names.count ? short : names
  }

  /// The lanes at a width.
  private struct Chart {
    private static let tickSeconds = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600, 43_200]

    let shown: Range<Int>
    private let timeline: Timeline
    private let names: [String]
    private let margin: Int
    private let columns: Int
    private let waitWidth: Int
    private let columnsPerSecond: Double
    private let tick: Int
    /// Without gaps, the bars are lower than their rows, so that they do not touch.
    private let isDense: Bool
    /// Nil leaves out the guide lines.
    private let glyphs: GlyphSet?

    init(_ timeline: Timeline, showing shown: Range<Int>, width: Int, isDense: Bool, glyphs: GlyphSet?) {
      self.isDense = isDense
      self.glyphs = glyphs
      self.timeline = timeline
      self.shown = shown
      names = Timeline.shortened(timeline.lanes[shown].map(\.name), to: max(8, width / 4))
      margin = CellText.widest(of: names) + 2
      let states = CellText.widest(of: timeline.lanes[shown].map(\.state.text), least: timeline.now == nil ? 0 : 7)
      columns = max(8, width - margin - states - 1)
      waitWidth = min(12, columns / 3 / max(1, timeline.waits.count))
      let scale = Double(columns - waitWidth * timeline.waits.count) / timeline.end
      columnsPerSecond = scale
      tick = Self.tickSeconds.first { Double($0) * scale >= 8 } ?? 86_400 * (1 + Int(10 / scale / 86_400))
    }

    /// What ends at the position of a wait is left of it, and what starts there is right of it.
    private func column(_ seconds: Double, isEnd: Bool = false) -> Int {
      let tolerance = isEnd ? -0.0001 : 0.0001
      let waits = timeline.waits.count { $0.position < seconds + tolerance }
      return min(columns, Int((seconds * columnsPerSecond).rounded()) + waits * waitWidth)
    }

    private var blank: [Span] { [Span](repeating: Span(" "), count: columns) }
    private var indent: [Span] { [Span(String(repeating: " ", count: margin))] }

    var gap: [Span] { indent + background(isLane: false).joiningRuns }

    /// A vertical line marks the present, and the line of a lane leads up to it.
    private func background(isLane: Bool) -> [Span] {
      var cells = blank
      guard let glyphs else { return cells }
      let present = timeline.now.map { column($0) } ?? columns
      if isLane {
        cells.replaceSubrange(
          ..<present, with: repeatElement(Span(Glyph.horizontal.text(in: glyphs), Style(.track)), count: present))
      }
      if present < columns { cells[present] = Span(Glyph.vertical.text(in: glyphs), .border) }
      return cells
    }

    var axis: [Span] {
      func two(_ value: Int) -> String { value < 10 ? "0\(value)" : "\(value)" }
      var cells = blank
      for seconds in stride(from: 0, through: Int(timeline.end), by: tick) {
        let text =
          timeline.end < 3600 ? "\(seconds / 60):\(two(seconds % 60))" : "\(seconds / 3600)h\(two(seconds / 60 % 60))"
        write(text, .muted, at: column(Double(seconds)), in: &cells)
      }
      return indent + cells.joiningRuns
    }

    /// The bar, and for the row below it the names that it had no room for.
    func rows(of index: Int, isSelected: Bool = false) -> (bar: [Span], captions: [Span]) {
      let lane = timeline.lanes[index]
      var cells = background(isLane: true)
      var captions = background(isLane: false)
      var captionEnd = 0
      for block in blocks(of: lane) {
        let range = block.start..<block.end
        let labels = block.segment.labels
        let isNamed = paint(range, solidUntil: block.solidEnd, block.segment.role, labels, in: &cells)
        guard !isNamed, let label = labels.last, block.start >= captionEnd else { continue }
        write(label, Style(block.segment.role), at: block.start, in: &captions)
        captionEnd = block.start + label.count + 1
      }
      for (number, wait) in timeline.waits.enumerated() where index == 0 {
        let start = min(columns - waitWidth, Int((wait.position * columnsPerSecond).rounded()) + number * waitWidth)
        _ = paint(
          start..<start + waitWidth, solidUntil: columns, wait.isOver ? .muted : .info, [wait.label], in: &cells)
      }
      let name = Span.padded(names[index - shown.lowerBound], margin, isSelected ? .accent : .plain)
      return ([name] + cells.joiningRuns + [Span(" "), lane.state], indent + captions.joiningRuns)
    }

    /// The columns of a segment, together with the estimate of its rest.
    private struct Block {
      let segment: Segment
      let start: Int
      let solidEnd: Int
      var end: Int
    }

    /// In order, and without overlaps. What is running or has stopped gets at least a column.
    private func blocks(of lane: Lane) -> [Block] {
      var blocks: [Block] = []
      for segment in lane.segments.sorted(by: { $0.start < $1.start }) {
        var start = max(column(segment.start), blocks.last?.end ?? 0)
        var end = column(segment.end, isEnd: true)
        if segment.state == .waiting, let last = blocks.last, last.segment.step == segment.step {
          blocks[blocks.count - 1].end = max(last.end, end)
          continue
        }
        if segment.state != .waiting, !segment.state.isOver {
          start = min(start, columns - 1)
          end = max(end, start + 1)
        }
        guard end > start else { continue }
        blocks.append(
          Block(segment: segment, start: start, solidEnd: segment.state == .waiting ? start : end, end: end))
      }
      return blocks
    }

    /// Its last cell parts it from the next one.
    ///
    /// - Returns: whether one of the labels fits.
    private func paint(
      _ range: Range<Int>, solidUntil solidEnd: Int, _ role: Role, _ labels: [String], in cells: inout [Span]
    ) -> Bool {
      guard let last = range.last else { return false }
      let solid = isDense ? Span("▆", Style(role)) : Span(" ", Style(role, .reverse))
      for column in range { cells[column] = column < solidEnd ? solid : Span("░", Style(role)) }
      if last < solidEnd, !isDense {
        cells[last] = Span("▌", Style(role))
      } else if range.count > 1 {
        cells[last] = Span(" ")
      }
      // A label stays on one side of the present, and leaves some of the shade visible.
      let border = min(max(solidEnd, range.lowerBound), last)
      let sides = [
        (start: range.lowerBound, room: border - range.lowerBound, style: Style(role, isDense ? [] : .reverse)),
        (start: border + 1, room: last - border - 2, style: Style(role)),
      ]
      for side in sides {
        let padded = labels.map { " \($0) " } + labels.suffix(1)
        guard let label = padded.first(where: { CellText.width(of: $0) <= side.room }) else { continue }
        write(label, side.style, at: side.start + (side.room - CellText.width(of: label) + 1) / 2, in: &cells)
        return true
      }
      return false
    }

    /// Leaves out a text that does not fit.
    private func write(_ text: String, _ style: Style, at start: Int, in cells: inout [Span]) {
      let letters = CellText.cells(of: text).flatMap { $0.width == 2 ? [$0.text, ""] : [$0.text] }
      guard start + letters.count <= columns else { return }
      for (column, letter) in zip(start..., letters) { cells[column] = Span(letter, style) }
    }
  }
}
