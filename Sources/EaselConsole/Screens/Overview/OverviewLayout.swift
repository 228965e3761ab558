internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Where the panes of the overview are on a page.
struct OverviewLayout {
  struct Placed {
    var pane: OverviewPane
    /// Without its frame.
    var area: Rect
  }

  private static let framedSize = Size(width: 120, height: 26)
  let isFramed: Bool
  /// In the order of the selection. A small page has one, with the titles among its lines.
  var panes: [Placed] = []

  init(_ source: OverviewPanes, size: Size) {
    isFramed = size.width >= Self.framedSize.width && size.height >= Self.framedSize.height
    guard isFramed else {
      panes = [
        Placed(
          pane: OverviewPane(.clusters, "", "", Self.joined(source.column(width: size.width))),
          area: Rect(width: size.width, height: size.height))
      ]
      return
    }
    let (whole, half) = (size.width - 3, size.width / 2 - 3)
    let operations = source.operations(width: half)
    let hasLoad = !source.site.details.monitoring.nodes.isEmpty
    var rows: [[OverviewPane]] = [
      [source.attention(width: operations == nil ? whole : half), operations], [source.clusters(width: whole)], [],
      [OverviewPane(.selected, ""), source.namespaces()],
      [source.hosts(width: half), source.events(size.height, width: half)],
    ].map { $0.compactMap(\.self) }
    // Without pods, what is selected stands beside the hosts, and events get the width.
    if rows[3].count == 1, rows[4].count == 2 { rows[3].append(rows[4].removeFirst()) }
    let needed = rows.map { row in
      row.isEmpty
        ? 0
        : 2
          + (row.map {
            $0.kind == .events
              ? min(5, $0.lines.count) : $0.kind == .selected ? 7 : $0.kind == .namespaces ? 0 : $0.lines.count
          }.max() ?? 0)
    }
    var heights = Self.shares(of: size.height, needed)
    let spare = size.height - heights.reduce(0, +)
    if hasLoad, spare >= 5 { heights[2] = min(spare, max(8, spare * 3 / 5)) }
    if heights[2] > 0 {
      rows[2] = [.cpu, .memory].map { source.chart($0, size: Size(width: half, height: heights[2] - 2)) }
    }
    heights[rows[4].isEmpty ? 3 : 4] += spare - heights[2]
    var y = 0
    for (row, height) in zip(rows, heights) {
      for (index, pane) in row.enumerated() {
        let (left, right) = (size.width * index / row.count, size.width * (index + 1) / row.count)
        panes.append(Placed(pane: pane, area: Rect(x: left + 1, y: y + 1, width: right - left - 2, height: height - 2)))
      }
      y += height
    }
  }

  /// One pane below the other.
  static func joined(_ panes: [OverviewPane]) -> [OverviewLine] {
    panes.flatMap { pane in
      [OverviewLine(spans: pane.title)]
        + pane.lines.map { line in
          var line = line
          line.spans.insert(Span(" "), at: 0)
          return line
        } + [OverviewLine(spans: [])]
    }.dropLast()
  }

  /// Each gets what it needs, or an equal part of what the smaller ones leave.
  private static func shares(of total: Int, _ needed: [Int]) -> [Int] {
    var (shares, rest) = (needed, total)
    for (rank, index) in needed.indices.sorted(by: { needed[$0] < needed[$1] }).enumerated() {
      shares[index] = min(needed[index], rest / (needed.count - rank))
      rest -= shares[index]
    }
    return shares
  }
}
