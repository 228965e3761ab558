internal import EaselFleet
internal import EaselModel
internal import EaselTerminal

/// A fleet as it is judged at one time. It is computed outside the UI thread.
package struct FleetFeed: Sendable {
  let view: FleetView
  /// `Fleet.stamp` before the view was read.
  let stamp: [Int]
  let now: Timestamp
  let sites: [SiteStatus]
  let counts: [(health: SiteStatus.Health, count: Int)]
  let findings: [FindingGroup]
  let rollout: RolloutStatus?

  init(_ view: FleetView, stamp: [Int], now: Timestamp) {
    (self.view, self.stamp, self.now, sites, rollout) = (
      view, stamp, now, view.statuses(at: now), RolloutStatus(of: view, now: now)
    )
    (counts, findings) = (SiteStatus.counts(of: sites), FindingGroup.all(of: sites))
  }
}

enum FleetLists {
  typealias SiteRow = (site: SiteStatus, now: Timestamp)

  static func sites() -> ObjectList<SiteRow> {
    let health = Column("health", tr("HEALTH"), min: 8, ideal: 8)
    let age = Column("age", tr("AGE"), min: 6, ideal: 6, align: .right)
    let columns: [ListColumn<SiteRow>] = [
      ListColumn(Column("name", tr("NAME"), min: 10, ideal: 12, flex: 1)) { TableCell($0.site.name) },
      ListColumn(health, key: { .number(Double(SiteStatus.Health.allCases.firstIndex(of: $0.site.health) ?? 0)) }) {
        TableCell($0.site.health.rawValue, $0.site.health.style)
      },
      ListColumn(Column("order", tr("ORDER"), min: 8, ideal: 14, drop: 2)) {
        TableCell(
          $0.site.order.inWords,
          Membership.Order.State(rawValue: $0.site.order)?.needsPerson == true ? .warning : .plain)
      },
      ListColumn(Column("version", tr("VERSION"), min: 8, ideal: 8, drop: 1)) {
        TableCell($0.site.versions.joined(separator: ","))
      },
      ListColumn(Column("easel", tr("EASEL"), min: 6, ideal: 6, drop: 5)) {
        TableCell($0.site.easel?.description ?? "-", .muted)
      },
      ListColumn(age, key: { .number($0.now.seconds(since: $0.site.reportedAt ?? .zero)) }) {
        TableCell($0.site.age(at: $0.now), $0.site.health == .silent ? .stale : .muted)
      },
      ListColumn(Column("link", tr("LINK"), min: 5, ideal: 5, drop: 6)) {
        TableCell($0.site.byStick ? tr("stick") : $0.site.ssh == nil ? "git" : "ssh", .muted)
      },
      ListColumn(Column("labels", tr("LABELS"), min: 12, ideal: 12, flex: 1, drop: 3)) {
        TableCell($0.site.labelText, .muted)
      },
      ListColumn(Column("findings", tr("FINDINGS"), min: 13, ideal: 16, flex: 2, drop: 4)) {
        TableCell($0.site.causeText)
      },
    ]
    return ObjectList(
      columns, empty: tr("No sites yet. At a site, run easel fleet join; then press r here."), identity: \.site.name)
  }

  static func findings() -> ObjectList<FindingGroup> {
    ObjectList(
      [
        ListColumn(Column("finding", tr("FINDING"), min: 20, ideal: 36)) { TableCell($0.text, .warning) },
        ListColumn(Column("sites", tr("SITES"), min: 10, ideal: 40, flex: 1)) {
          TableCell(abridged($0.sites, limit: 3), .muted)
        },
      ], empty: tr("No site has a finding."), identity: \.cause)
  }

  static func rollout() -> ObjectList<RolloutStatus.Entry> {
    let meanings: [RolloutStatus.Result: String] = [
      .failed: tr("counts against the failure budget"), .waiting: tr("has not reported healthy yet"),
      .soaking: tr("is healthy, and must report so again after the soak time"),
      .silent: tr("holds only the first wave"),
      .byStick: tr("its result comes with the next stick"), .deferred: tr("needs a person, or was unhealthy before"),
    ]
    return ObjectList(
      [
        ListColumn(Column("name", tr("NAME"), min: 10, ideal: 18)) { TableCell($0.site) },
        ListColumn(Column("wave", tr("WAVE"), min: 4, ideal: 4, align: .right)) { TableCell("\($0.wave)") },
        ListColumn(Column("result", tr("RESULT"), min: 8, ideal: 8)) {
          TableCell($0.result.rawValue.inWords, $0.result == .failed ? .critical : $0.result == .healthy ? .ok : .plain)
        },
        ListColumn(Column("note", tr("NOTE"), min: 10, ideal: 40, flex: 1, drop: 1)) {
          TableCell(meanings[$0.result] ?? "", .muted)
        },
      ], empty: tr("There is no rollout. Press u to plan one."), identity: \.site)
  }
}

extension SiteStatus.Health {
  var style: Style {
    switch self {
    case .critical: .critical
    case .silent, .warning: .warning
    case .pending, .changing: .info
    case .healthy: .ok
    }
  }
}
