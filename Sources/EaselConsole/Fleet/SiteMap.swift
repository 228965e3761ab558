internal import EaselFleet
internal import EaselTerminal

/// A cell for each site, grouped by the values of one label. Where they do not fit, a cell stands for several sites of one mark,
/// so a single site in trouble still has its own.
struct SiteMap: Sendable {
  struct Group: Sendable {
    let name: String
    var counts: MarkCounts

    func cellCount(of mark: SiteMark, scale: Int) -> Int { (counts[mark] + scale - 1) / scale }
  }

  private static let maxGroups = 24
  private static let scales = [1, 10, 100, 1000, 10_000].flatMap { [$0, 2 * $0, 5 * $0] }

  /// Nil if no site has one.
  let label: String?
  /// Those with the most urgent site first.
  private let ranked: [Group]

  init(label: String?, counts: [String: MarkCounts]) {
    func rank(_ group: Group) -> Int { group.counts.marks.first?.rawValue ?? 0 }
    self.label = label
    let groups = counts.map { Group(name: $0, counts: $1) }.sorted { (rank($0), $0.name) < (rank($1), $1.name) }
    ranked = Self.folding(groups, to: Self.maxGroups)
  }

  /// First come the labels that divide the fleet into a few groups, and of those the ones that most sites have.
  static func all(of sites: [SiteStatus]) -> [SiteMap] {
    var total = MarkCounts()
    var labels: [String: [String: MarkCounts]] = [:]
    for site in sites {
      let mark = SiteMark(site)
      total[mark] += 1
      for (key, value) in site.labels { labels[key, default: [:]][value, default: MarkCounts()][mark] += 1 }
    }
    guard !labels.isEmpty else { return [SiteMap(label: nil, counts: sites.isEmpty ? [:] : [tr("all"): total])] }
    return labels.map { key, values in
      var unlabelled = total
      for counts in values.values { for mark in counts.marks { unlabelled[mark] -= counts[mark] } }
      var groups = values
      if unlabelled.total > 0 { groups[tr("(none)")] = unlabelled }
      let rank = ((2...maxGroups).contains(groups.count) ? 0 : 1, unlabelled.total, key)
      return (rank: rank, map: SiteMap(label: key, counts: groups))
    }.sorted { $0.rank < $1.rank }.map(\.map)
  }

  private static func folding(_ groups: [Group], to limit: Int) -> [Group] {
    guard groups.count > limit else { return groups }
    var others = Group(name: limit == 1 ? tr("all") : tr("(others)"), counts: MarkCounts())
    for group in groups.dropFirst(limit - 1) { others.counts.add(group.counts) }
    return groups.prefix(limit - 1) + [others]
  }

  /// By name, so that a group keeps its place; those in parentheses are last.
  func groups(limit: Int = .max) -> [Group] {
    let all = Self.folding(ranked, to: max(1, limit)).sorted { $0.name < $1.name }
    return all.filter { !$0.name.hasPrefix("(") } + all.filter { $0.name.hasPrefix("(") }
  }

  /// - Returns: at most `height` lines, and how many sites a cell stands for at most.
  func layout(width: Int, height: Int, glyphs: GlyphSet) -> (lines: [[Span]], scale: Int) {
    let groups = groups(limit: height)
    let indent = CellText.widest(of: groups.map { "\($0.name) \($0.counts.total)" }, least: 10, most: 24) + 2
    let room = max(SiteMark.allCases.count, width - indent)
    func rowCount(scale: Int, columns: Int) -> Int {
      groups.reduce(0) { rows, group in
        let cells = group.counts.marks.reduce(0) { $0 + group.cellCount(of: $1, scale: scale) }
        return rows + (cells + columns - 1) / columns
      }
    }
    let isSpaced = rowCount(scale: 1, columns: room / 2) == groups.count
    let columns = isSpaced ? room / 2 : room
    let scale = Self.scales.first { rowCount(scale: $0, columns: columns) <= max(1, height) } ?? Int(Int32.max)
    var lines: [[Span]] = []
    for group in groups {
      let total = " \(group.counts.total)  "
      lines.append([.padded(group.name, indent - total.count), Span(total, .muted)])
      var free = columns
      for mark in group.counts.marks {
        var left = group.cellCount(of: mark, scale: scale)
        while left > 0 {
          if free == 0 {
            lines.append([.padded("", indent)])
            free = columns
          }
          let count = min(left, free)
          let cell = mark.sign(in: glyphs) + (isSpaced ? " " : "")
          lines[lines.count - 1].append(Span(String(repeating: cell, count: count), mark.style))
          left -= count
          free -= count
        }
      }
    }
    return (lines, scale)
  }
}
