internal import EaselFleet
internal import EaselModel
internal import EaselTerminal

/// The tables of a fleet. A site has the same cells in each of them.
enum FleetLists {
  typealias SiteRow = (site: SiteStatus, now: Timestamp)
  typealias RolloutRow = (entry: RolloutStatus.Entry, site: SiteStatus)

  struct FindingRow: Sendable {
    let group: FindingGroup
    /// The mildest among its sites.
    let mark: SiteMark

    var text: String { group.text }
  }

  /// - Parameter omitted: the ids of columns.
  static func sites(without omitted: [String] = []) -> ObjectList<SiteRow> {
    let health = Column("health", tr("HEALTH"), min: 8, ideal: 8)
    let age = Column("age", tr("AGE"), min: 6, ideal: 6, align: .right)
    let columns: [ListColumn<SiteRow>] = [
      ListColumn(Column("name", tr("NAME"), min: 10, ideal: 12, flex: 1)) { TableCell($0.site.name) },
      ListColumn(health, key: { .number(Double(SiteStatus.Health.allCases.firstIndex(of: $0.site.health) ?? 0)) }) {
        $0.site.healthCell
      },
      ListColumn(Column("order", tr("ORDER"), min: 8, ideal: 14, drop: 2)) {
        $0.site.orderCell
      },
      ListColumn(Column("version", tr("VERSION"), min: 8, ideal: 8, drop: 1)) {
        $0.site.versionCell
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
      ListColumn(Column("labels", tr("LABELS"), min: 12, ideal: 12, flex: 1, drop: 4)) {
        TableCell($0.site.labelText, .muted)
      },
      ListColumn(Column("findings", tr("FINDINGS"), min: 13, ideal: 16, flex: 2, drop: 3)) {
        TableCell($0.site.causeText, SiteMark($0.site).style)
      },
    ]
    return ObjectList(
      columns.filter { !omitted.contains($0.layout.id) },
      empty: tr("No sites yet. At a site, run easel fleet join; then press r here."), identity: \.site.name)
  }

  static func findings() -> ObjectList<FindingRow> {
    ObjectList(
      [
        ListColumn(Column("finding", tr("FINDING"), min: 20, ideal: 36)) { TableCell($0.text, $0.mark.style) },
        ListColumn(Column("sites", tr("SITES"), min: 10, ideal: 40, flex: 1)) {
          TableCell(abridged($0.group.sites, limit: 3), .muted)
        },
      ], empty: tr("No site has a finding."), identity: \.group.cause)
  }

  static func rollout() -> ObjectList<RolloutRow> {
    let columns: [ListColumn<RolloutRow>] = [
      ListColumn(Column("name", tr("NAME"), min: 10, ideal: 12)) { TableCell($0.site.name) },
      ListColumn(Column("wave", tr("WAVE"), min: 4, ideal: 4, align: .right)) { TableCell("\($0.entry.wave)") },
      ListColumn(Column("result", tr("RESULT"), min: 11, ideal: 11)) {
        TableCell($0.entry.word, $0.entry.result.style)
      },
      ListColumn(Column("health", tr("HEALTH"), min: 8, ideal: 8, drop: 2)) { $0.site.healthCell },
      ListColumn(Column("version", tr("VERSION"), min: 8, ideal: 8, drop: 1)) { $0.site.versionCell },
      ListColumn(Column("note", tr("NOTE"), min: 20, ideal: 40, flex: 1, drop: 3)) { TableCell(note(on: $0), .muted) },
    ]
    return ObjectList(columns, empty: tr("There is no rollout. Press u to plan one."), identity: \.site.name)
  }

  /// What a result means for this site.
  static func note(on row: RolloutRow) -> String {
    let (entry, site) = row
    switch entry.result {
    case .healthy: return ""
    case .planned: return tr("gets the order with wave \(entry.wave)") + site.causeText.prefixed("; ")
    case .failed: return tr("counts as a failure: \(site.causeText)")
    case .waiting: return tr("has not reported healthy with the change yet")
    case .soaking: return tr("is healthy, and must still be after the wait between waves")
    case .byStick: return tr("its result comes with the next stick")
    case .silent where entry.applied: return tr("had the change at its last report, and is silent since")
    case .silent: return tr("does not report; its order waits until it is back")
    case .deferred where entry.applied:
      return site.causes.isEmpty
        ? tr("has the change") : tr("has the change, and no new fault; still open: \(site.causeText)")
    case .deferred: break
    }
    switch Membership.Order.State(rawValue: site.order) {
    case .diverged: return tr("was changed at the site; = decides which side stays")
    case .needsApproval: return tr("waits for an approval at the site")
    case .held: return tr("the site holds all orders")
    case .applied: return tr("the site keeps its own value instead")
    default: return tr("has not reported the change yet") + site.causeText.prefixed("; ")
    }
  }
}

extension SiteStatus {
  fileprivate var healthCell: TableCell { TableCell(health.rawValue, SiteMark(health).style) }
  fileprivate var versionCell: TableCell { TableCell(versions.joined(separator: ",")) }
  fileprivate var orderCell: TableCell {
    TableCell(order.inWords, Membership.Order.State(rawValue: order)?.severity.style ?? .plain)
  }
}
