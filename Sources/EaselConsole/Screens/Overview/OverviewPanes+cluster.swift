internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// The panes that only the dashboard of a cluster has.
extension OverviewPanes {
  func state(of cluster: Cluster, width: Int) -> OverviewPane {
    OverviewPane(
      .state, tr("State"), page: ClusterPages.state(cluster, site), width: width,
      place: .action("cluster.diagnose", on: Subject(kind: .cluster, name: cluster.name)))
  }

  func definition(of cluster: Cluster, width: Int) -> OverviewPane {
    OverviewPane(
      .definition, tr("Definition"), page: ClusterPages.definition(cluster), width: width,
      place: .cluster(cluster.name, tab: "yaml"))
  }

  func etcd(of cluster: Cluster, width: Int) -> OverviewPane? {
    let health = EtcdHealth(cluster.status.observed)
    guard !health.members.isEmpty else { return nil }
    let nameWidth = CellText.widest(of: health.members.map(\.name), most: width - 29)
    let members = health.members.sorted { NaturalOrder.precedes($0.name, $1.name) }.map { member -> [Span] in
      [
        .padded(member.name, nameWidth, cutting: .start), Span("  "),
        .padded(member.healthPhrase.text, 9, member.healthPhrase.style),
        .padded(member.roleWord, 8),
        Span(Words.bytes(member.databaseBytes), .muted),
      ]
    }
    return OverviewPane(
      .etcd, "etcd", page: [[Span(health.sentence, health.style)]] + members, width: width,
      place: .cluster(cluster.name, tab: "etcd"))
  }

  func addOns(of cluster: Cluster, width: Int) -> OverviewPane? {
    guard case let addOns = site.snapshot.addOns(of: cluster), !addOns.isEmpty else { return nil }
    let nameWidth = CellText.widest(of: addOns.map(\.name), most: width / 2) + 2
    let lines = addOns.sorted { $0.status.phase != .healthy && $1.status.phase == .healthy }.map { addOn -> [Span] in
      [
        .padded(addOn.name, nameWidth),
        Span(Words.word(addOn.status.phase), addOn.status.phase.style),
      ]
    }
    let healthy = addOns.count { $0.status.phase == .healthy }
    return OverviewPane(
      .addOns, tr("Add-ons"), healthy > 0 ? tr("\(healthy) of \(addOns.count) healthy") : "", page: lines,
      width: width, place: .cluster(cluster.name, tab: "profile"))
  }

  /// What protects the cluster, and when it may be changed.
  func maintenance(of cluster: Cluster, width: Int) -> OverviewPane {
    var page = PageText(labelWidth: 17)
    let backup = BackupRow.latest(of: cluster, site)
    page.fact(tr("Last good backup"), backup.text, backup.style)
    page.fact(tr("Backups are taken"), BackupRow.schedule(site))
    let targets = site.snapshot.site.spec.backupTargets?.map(\.description) ?? []
    if targets.isEmpty { page.fact(tr("Last copy"), tr("none: the site has no target"), .muted) }
    for target in targets {
      let copy = site.snapshot.site.status.copies?[target]
      let text = copy?.copiedAt.map { tr("\(Words.momentAndZone($0)) to \(target)") } ?? tr("none yet to \(target)")
      page.fact(tr("Last copy"), text, copy?.copiedAt == nil || copy?.error != nil ? .warning : .ok)
    }
    let maintenance = cluster.spec.maintenance
    if maintenance.hasWindows, let start = maintenance.nextStart(from: site.now, lasting: 60) {
      let when = start <= site.now ? tr("open now") : tr("in \(Words.age(site.now, at: start))")
      page.fact(tr("Next window"), "\(when): \(maintenance.windowsText)")
    } else {
      page.fact(tr("Next window"), tr("none"), .muted)
    }
    if let first = cluster.status.observed?.certificates.min(by: { $0.expiresAt < $1.expiresAt }) {
      let life = CertificateLife(first, at: site.now)
      page.fact(tr("Certificates"), life.words, life.style)
    }
    page.fact(tr("Kubernetes"), ClusterPages.version(cluster))
    page.fact(tr("Profile"), "\(cluster.spec.profile.name) \(cluster.spec.profile.version)")
    return OverviewPane(
      .maintenance, tr("Maintenance"), page: page.lines, width: width, place: .cluster(cluster.name, tab: "backups"))
  }
}
