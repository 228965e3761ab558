internal import EaselFleet
internal import EaselTerminal

/// Divides a bar in proportion to counts. Each gets at least one cell, so that one site among thousands is visible.
func barWidths(_ counts: [Int], width: Int) -> [Int] {
  let spare = max(0, width - counts.count)
  let total = max(1, counts.reduce(0, +))
  var before = 0
  return counts.map { count in
    defer { before += count }
    return 1 + spare * (before + count) / total - spare * before / total
  }
}

extension GlyphSet {
  /// Lower than a line, so that bars above each other stay apart.
  fileprivate var barCell: String { self == .ascii ? "#" : self == .console ? "■" : "▆" }
}

/// How many sites run each version of a program.
struct VersionBar: Sendable {
  private static let maxShares = 3
  private let program: String
  /// The most frequent first, and the rare ones as one.
  private(set) var shares: [(version: String, count: Int)]

  init(_ program: String, _ versions: [String]) {
    self.program = program
    let counts = versions.reduce(into: [String: Int]()) { $0[$1, default: 0] += 1 }
    shares = counts.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map { ($0.key, $0.value) }
    guard shares.count > Self.maxShares + 1 else { return }
    let rest = shares[Self.maxShares...].reduce(0) { $0 + $1.count }
    shares.replaceSubrange(Self.maxShares..., with: [(tr("others"), rest)])
  }

  var text: String {
    "\(program): " + shares.map { tr("\($0.version) at \(siteCount($0.count))") }.joined(separator: ", ")
  }

  /// - Parameter target: the version that is being rolled out.
  func line(width: Int, target: String?, glyphs: GlyphSet) -> [Span] {
    let words = shares.reduce(10) { $0 + CellText.width(of: "  \($1.version)  \($1.count)") }
    let widths = barWidths(shares.map(\.count), width: min(100, width - words))
    var line = [Span.padded(program, 10)]
    for (share, width) in zip(shares, widths) {
      let isTarget = target == share.version || target == "\(program) \(share.version)"
      let bar = Span(String(repeating: glyphs.barCell, count: width), isTarget ? .info : .muted)
      line += [Span("  \(share.version) "), bar, Span(" \(share.count)")]
    }
    return line
  }
}

/// The results of one wave of a rollout.
struct WaveBar: Sendable {
  let number: Int
  private let size: Int
  private var parts: [(result: RolloutStatus.Result, count: Int)] = []
  private var words: [Span] = []

  init(number: Int, rows: [FleetLists.RolloutRow]) {
    self.number = number
    size = rows.count
    let byResult = Dictionary(grouping: rows, by: \.entry.result)
    for result in [.failed, .healthy, .soaking, .deferred, .silent, .waiting, .byStick, .planned]
      as [RolloutStatus.Result]
    {
      guard let own = byResult[result] else { continue }
      parts.append((result, own.count))
      for (word, same) in Dictionary(grouping: own, by: \.entry.word).sorted(by: { $0.key < $1.key }) {
        let isTroubled = result == .deferred && same[0].entry.applied
        add("\(same.count) " + (isTroubled ? tr("applied but in trouble") : word), result.style)
      }
    }
    if let count = byResult[.planned]?.count(where: { SiteMark($0.site).needsAttention }), count > 0 {
      add(tr("\(count) of them in trouble"), .warning)
    }
  }

  private mutating func add(_ text: String, _ style: Style) {
    words += (words.isEmpty ? [] : [Span(", ", .muted)]) + [Span(text, style)]
  }

  var text: String { tr("wave \(number), \(siteCount(size)): \(words.plainText)") }

  /// The words continue on a second line where they need one.
  func lines(width: Int, glyphs: GlyphSet) -> [[Span]] {
    var line = [Span.padded(tr("wave \(number)"), 8), .padded(siteCount(size), 12, .muted)]
    for (part, width) in zip(parts, barWidths(parts.map(\.count), width: width / 4)) {
      let cell =
        switch part.result {
        case .healthy: glyphs.barCell
        case .planned: Glyph.track.text(in: glyphs)
        default: part.result.mark?.sign(in: glyphs) ?? ""
        }
      line.append(Span(String(repeating: cell, count: width), part.result.style))
    }
    let indent = line.cellWidth + 2
    return CellText.wrap(words, width: max(20, width - indent), hang: 0).prefix(2).enumerated().map { row, text in
      (row == 0 ? line + [Span("  ")] : [.padded("", indent)]) + text
    }
  }
}
