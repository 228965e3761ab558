internal import EaselAgentProtocol
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

extension OverviewPanes {
  /// Of the monitored nodes.
  var loads: [NodeLoad] { cluster.map(site.loads) ?? Array(site.details.monitoring.nodes.values) }

  /// The average of the monitored nodes.
  func chart(_ kind: OverviewPane.Kind, size: Size) -> OverviewPane {
    let values = loads.average { kind == .cpu ? $0.cpu : $0.memory }
    let (chart, known) = (Chart(values), values.compactMap(\.self))
    let lines = chart.rows(width: size.width - 7, height: size.height, ceiling: chart.ceiling).enumerated().map {
      index, row in
      OverviewLine(spans: [
        .padded(index == 0 ? "\(chart.ceiling)%" : index == size.height - 1 ? "0%" : "", 5, .muted),
        Span(row, kind == .cpu ? .ok : .accent),
      ])
    }
    let note =
      known.last.map { tr("last hour; now \($0)%, peak \(known.max() ?? 0)%") }
      ?? tr("no sample yet")
    return OverviewPane(kind, kind == .cpu ? tr("CPU load") : tr("Memory in use"), note, lines)
  }
}

extension SiteView {
  func loads(of cluster: Cluster) -> [NodeLoad] {
    snapshot.machines.of(cluster.uid).compactMap { details.monitoring.nodes[$0.name] }
  }
}

extension [NodeLoad] {
  /// Percent for each minute of the last hour; nil where no node has a sample.
  func average(_ history: (NodeLoad) -> [Int?]) -> [Int?] {
    guard !isEmpty else { return [] }
    let histories = map(history)
    return (0..<LoadSample.limit).map { minute in
      let known = histories.compactMap { $0.indices.contains(minute) ? $0[minute] : nil }
      return known.isEmpty ? nil : known.reduce(0, +) / known.count
    }
  }

  /// The current share of the nodes that respond.
  func share(_ value: (HostUsage) -> Double?) -> Double? {
    let known = compactMap { $0.usage.flatMap(value) }
    return known.isEmpty ? nil : known.reduce(0, +) / Double(known.count)
  }
}
