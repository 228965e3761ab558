internal import EaselFleet
internal import EaselModel
internal import EaselTerminal

/// A fleet as it is judged at one time. All that takes a pass over the sites is computed here, outside the UI thread.
package struct FleetFeed: Sendable {
  let view: FleetView
  /// `Fleet.stamp` before the view was read.
  let stamp: [Int]
  let now: Timestamp
  /// The most urgent first.
  let sites: [SiteStatus]
  private(set) var counts = MarkCounts()
  let findings: [FleetLists.FindingRow]
  /// One for each label, the most telling first; never empty.
  let maps: [SiteMap]
  let versions: [VersionBar]
  let rollout: RolloutStatus?
  let waves: [WaveBar]
  /// What has failed or is awaited comes first.
  let rolloutRows: [FleetLists.RolloutRow]

  init(_ view: FleetView, stamp: [Int], now: Timestamp) {
    self.view = view
    self.stamp = stamp
    self.now = now
    let byMark = Dictionary(grouping: view.statuses(at: now)) { SiteMark($0) }
    let sites = SiteMark.allCases.flatMap { byMark[$0] ?? [] }
    self.sites = sites
    for (mark, own) in byMark { counts[mark] = own.count }
    var mildest: [String: SiteMark] = [:]
    for site in sites { for cause in site.causes { mildest[cause] = SiteMark(site) } }
    let groups = FindingGroup.all(of: sites).map {
      FleetLists.FindingRow(group: $0, mark: mildest[$0.cause] ?? .warning)
    }
    findings = groups.filter { $0.mark == .critical } + groups.filter { $0.mark != .critical }
    maps = SiteMap.all(of: sites)
    versions = [
      VersionBar("Kubernetes", sites.flatMap(\.versions)),
      VersionBar("Easel", sites.compactMap { $0.easel?.description }),
    ].filter { !$0.shares.isEmpty }
    rollout = RolloutStatus(of: view, now: now)
    let byName = rollout == nil ? [:] : Dictionary(sites.map { ($0.name, $0) }) { first, _ in first }
    let byResult = Dictionary(grouping: rollout?.sites ?? [], by: \.result)
    rolloutRows = RolloutStatus.Result.allCases.flatMap { byResult[$0] ?? [] }.compactMap { entry in
      byName[entry.site].map { (entry, $0) }
    }
    waves = Dictionary(grouping: rolloutRows, by: \.entry.wave).map(WaveBar.init).sorted { $0.number < $1.number }
  }

  /// The worst that is known, for the top of each page.
  var verdict: Span {
    let alarms = [
      counts[.critical] > 0 ? tr("\(siteCount(counts[.critical])) CRITICAL") : nil,
      rollout?.state == .stopped ? tr("ROLLOUT STOPPED") : nil, view.problems.isEmpty ? nil : tr("SYNC FAILED"),
    ].compactMap(\.self)
    if !alarms.isEmpty { return Span(" !! \(alarms.joined(separator: ", ")) ", .alert) }
    if case let count = counts.troubled, count > 0 {
      let text = tr(count, one: "\(count) site needs attention", other: "\(count) sites need attention")
      return Span(" ! \(text) ", Style(.warning, .reverse))
    }
    if sites.isEmpty { return Span(tr("no sites yet"), .muted) }
    return counts[.healthy] == sites.count
      ? Span(" \(tr("all well")) ", Style(.ok, .reverse)) : Span(counts.text, .info)
  }

  /// Where the rollout is, and what to press.
  var rolloutState: Span? {
    guard let rollout else { return nil }
    let text = tr("Rollout of \(rollout.summary)")
    switch rollout.state {
    case .stopped: return Span(text + "; " + tr("a: allow more failures, or end it"), .critical)
    case .ready, .waiting: return Span(text + "; " + tr("r syncs"), .info)
    case .released: return Span(text, rolloutRows.first?.entry.result == .failed ? .critical : .info)
    case .done: return Span(text, .ok)
    }
  }
}
