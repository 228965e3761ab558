internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Where the panes of a dashboard are on a page. They get their room by importance: findings, a line for each cluster, operations,
/// nodes, and then the rest.
struct OverviewLayout {
  struct Placed {
    var pane: OverviewPane
    /// Without its frame.
    var area: Rect
  }

  /// Panes side by side.
  private struct Band {
    var panes: [OverviewPane]
    /// With the frame; 0 leaves the band out.
    var height = 0

    init(_ panes: OverviewPane?...) { self.panes = panes.compactMap(\.self) }

    var lineCount: Int { panes.map(\.lines.count).max() ?? 0 }

    /// Takes rows from those that are left until it shows so many lines. It takes none unless it can show `least` lines.
    mutating func grow(to lines: Int, least: Int = 1, from left: inout Int) {
      guard !panes.isEmpty, height + left >= min(least, lines) + 2 else { return }
      let taken = max(0, min(left, lines + 2 - height))
      height += taken
      left -= taken
    }
  }

  private static let framedSize = Size(width: 110, height: 26)
  let isFramed: Bool
  /// In the order of the selection. A small page has one, with the titles among its lines.
  var panes: [Placed] = []

  init(_ source: OverviewPanes, size: Size) {
    isFramed = size.width >= Self.framedSize.width && size.height >= Self.framedSize.height && !source.isLinear
    guard isFramed else {
      let lines = Self.column(source, width: size.width, height: source.isLinear ? nil : size.height - 1)
      // The last row says how much follows.
      let height = lines.count > size.height && size.height > 8 ? size.height - 1 : size.height
      panes = [Placed(pane: OverviewPane(.clusters, "", "", lines), area: Rect(width: size.width, height: height))]
      return
    }
    var y = 0
    for band in Self.bands(source, size: size) where band.height > 0 {
      for (index, pane) in band.panes.enumerated() {
        let left = size.width * index / band.panes.count
        let right = size.width * (index + 1) / band.panes.count
        panes.append(
          Placed(pane: pane, area: Rect(x: left + 1, y: y + 1, width: right - left - 2, height: band.height - 2)))
      }
      y += band.height
    }
  }

  private static func bands(_ source: OverviewPanes, size: Size) -> [Band] {
    let whole = size.width - 3
    let half = size.width / 2 - 3
    let table = ClusterTable(source, width: whole - 2)
    var attention = Band(source.attention(width: whole))
    var operations = Band(source.operations(width: whole, hasLanes: false))
    var clusters = Band(OverviewPane(.clusters, ""))
    var events = Band(source.events(size.height, width: whole))
    var facts: Band
    var details: Band
    if let cluster = source.cluster {
      facts = Band(source.state(of: cluster, width: half), source.maintenance(of: cluster, width: half))
      func parts(width: Int) -> Band {
        Band(
          source.etcd(of: cluster, width: width), source.addOns(of: cluster, width: width),
          source.namespaces(width: width))
      }
      details = parts(width: size.width / max(1, parts(width: whole).panes.count) - 3)
      events = Band(source.definition(of: cluster, width: half), source.events(size.height, width: half))
    } else {
      facts = Band(source.suggestions() ?? source.namespaces(width: half), source.hosts(width: half))
      details = Band(
        OverviewPane(.selected, ""), facts.panes.first?.kind == .namespaces ? nil : source.namespaces(width: half))
    }
    var charts = source.loads.isEmpty ? Band() : Band(OverviewPane(.cpu, ""))

    var left = size.height
    attention.grow(to: min(attention.lineCount, size.height / 4), from: &left)
    operations.grow(to: min(operations.lineCount, 3), from: &left)
    clusters.grow(to: table.essentialLineCount, from: &left)
    attention.grow(to: min(attention.lineCount, size.height / 2), from: &left)
    clusters.grow(to: table.lineCount(within: clusters.height - 2 + max(0, left - 8)), from: &left)
    if let lanes = source.operations(width: whole, hasLanes: true), lanes.lines.count + 2 <= operations.height + left {
      operations.panes = [lanes]
    }
    operations.grow(to: operations.lineCount, from: &left)
    facts.grow(to: min(facts.lineCount, 8), least: 4, from: &left)
    if source.cluster != nil { details.grow(to: min(details.lineCount, 7), least: 3, from: &left) }
    events.grow(to: min(events.lineCount, 4), least: 2, from: &left)
    charts.grow(to: 5, least: 3, from: &left)
    if source.cluster == nil { details.grow(to: 7, least: 5, from: &left) }
    facts.grow(to: facts.lineCount, least: 4, from: &left)
    events.grow(to: min(events.lineCount, 9), least: 2, from: &left)
    charts.grow(to: 9, least: 3, from: &left)
    events.grow(to: size.height, least: 2, from: &left)
    clusters.grow(to: size.height, from: &left)

    clusters.panes = [table.pane(height: clusters.height - 2)]
    if charts.height > 0 {
      charts.panes = [.cpu, .memory].map { source.chart($0, size: Size(width: half, height: charts.height - 2)) }
    }
    return [attention, operations, clusters, charts, facts, details, events]
  }

  /// One pane below the other.
  ///
  /// - Parameter height: the rows in which all clusters should be visible; nil for text without a page.
  static func column(_ source: OverviewPanes, width: Int, height: Int? = nil) -> [OverviewLine] {
    let table = ClusterTable(source, width: width - 2)
    var panes = [source.attention(width: width), source.operations(width: width, hasLanes: height == nil)]
    let used = panes.compactMap(\.self).reduce(1) { $0 + $1.lines.count + 2 }
    let room = source.cluster == nil ? height.map { max($0 - used, table.essentialLineCount) } : nil
    panes.append(table.pane(height: room ?? Monitoring.nodeLimit + table.essentialLineCount))
    if let cluster = source.cluster {
      let text = source.isLinear ? 10_000 : width
      panes += [
        source.state(of: cluster, width: text), source.maintenance(of: cluster, width: text),
        source.etcd(of: cluster, width: text),
        source.addOns(of: cluster, width: text), source.definition(of: cluster, width: text),
      ]
    } else {
      panes += [source.suggestions(), source.hosts(width: width), source.events(8, width: width)]
    }
    return panes.compactMap(\.self).flatMap { pane in
      let indented = pane.lines.map { line in
        var line = line
        line.spans.insert(Span(" "), at: 0)
        return line
      }
      return [OverviewLine(spans: pane.title)] + indented + [OverviewLine(spans: [])]
    }.dropLast()
  }
}
