internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

extension OverviewPanes {
  /// A tour of a small simulated site. Each line opens its page, and the site's operations show what has been done.
  func suggestions() -> OverviewPane? {
    let snapshot = site.snapshot
    guard site.hasTour, mayChange else { return nil }
    let done = snapshot.operations.filter { $0.status.phase == .succeeded }
    func hasRun(_ verbs: Operation.Verb...) -> Bool { done.contains { verbs.contains($0.spec.verb) } }
    var lines: [OverviewLine] = []
    func suggest(_ text: String, isDone: Bool, _ place: Attention.Place?) {
      lines.append(
        OverviewLine(
          spans: [isDone ? Span("[x] ", .ok) : Span("[ ] ", .muted), Span(text, place == nil ? .muted : .plain)],
          place: place,
          full: text, identity: "suggestion \(lines.count)", isOpenTask: !isDone))
    }
    suggest(
      tr("Create a cluster"), isDone: done.contains { $0.hasCreatedCluster && $0.spec.target.name != "sample" },
      .action("cluster.create", on: nil))
    if let cluster = site.tourCluster {
      let subject = Subject(kind: .cluster, name: cluster.name)
      let isUpgraded = done.contains { $0.spec.verb == .upgradeCluster && $0.spec.target.uid == cluster.uid }
      suggest(tr("Upgrade \(cluster.name)"), isDone: isUpgraded, .action("cluster.upgrade", on: subject))
      if let victim = site.tourVictim {
        suggest(
          tr("Break it: cut the power of a host"), isDone: hasRun(.powerOffHost),
          .action("host.power-off", on: victim))
      }
      let failure = site.attention.first { $0.entry?.cluster != nil && $0.severity != .notice }
      suggest(tr("Repair it with one of the remedies"), isDone: hasRun(.powerOffHost) && failure == nil, failure?.place)
      if !cluster.volumes.isEmpty {
        suggest(
          tr("Restore a volume from its backup"), isDone: hasRun(.restoreVolume), .cluster(cluster.name, tab: "volumes")
        )
      }
    }
    suggest(
      tr("Choose who gets alerts"), isDone: !snapshot.site.spec.receivers.isEmpty, .action("site.notify", on: nil))
    suggest(
      tr("Adopt a cluster that kubeadm has made"), isDone: hasRun(.adoptCluster), .action("site.adopt-cluster", on: nil)
    )
    let key = surroundings?.keys["overview"].keys(for: "overview.next").first?.label ?? Key.down.label
    return OverviewPane(.suggestions, tr("Try next"), isLinear ? "" : tr("\(key) moves here, and Enter begins"), lines)
  }
}

extension SiteView {
  fileprivate var hasTour: Bool { isSimulated && (1...100).contains(snapshot.hosts.count) }

  /// The one that survives the most failures.
  fileprivate var tourCluster: Cluster? {
    snapshot.clusters.filter { $0.status.initializedAt != nil && $0.spec.has(.hosts) && !$0.isWatched }
      .max { $0.spec.controlPlane.replicas < $1.spec.controlPlane.replicas }
  }

  /// The host of a running control plane.
  var tourVictim: Subject? {
    guard hasTour, let tourCluster else { return nil }
    let hosts = machines(of: tourCluster).filter(\.isControlPlane).compactMap(\.host?.name)
    return hosts.last { host($0)?.status.phase == .ready }.map { Subject(kind: .host, name: $0) }
  }
}
