internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

extension OverviewPanes {
  /// A tour of a small simulated site. Each line opens its page, and the site's operations show what has been done.
  func suggestions() -> OverviewPane? {
    let snapshot = site.snapshot
    guard site.isSimulated, mayChange, (1...100).contains(snapshot.hosts.count) else { return nil }
    let done = snapshot.operations.filter { $0.status.phase == .succeeded }
    func hasRun(_ verbs: Operation.Verb...) -> Bool { done.contains { verbs.contains($0.spec.verb) } }
    var lines: [OverviewLine] = []
    func suggest(_ text: String, isDone: Bool, _ place: Attention.Place?) {
      lines.append(
        OverviewLine(
          spans: [isDone ? Span("[x] ", .ok) : Span("[ ] ", .muted), Span(text, place == nil ? .muted : .plain)],
          place: place,
          full: text, identity: "suggestion \(lines.count)"))
    }
    let clusters = snapshot.clusters.filter { $0.status.initializedAt != nil && $0.spec.has(.hosts) && !$0.isWatched }
    suggest(
      tr("Create a cluster"), isDone: clusters.contains { $0.name != "sample" }, .action("cluster.create", on: nil))
    if let cluster = clusters.max(by: { $0.spec.controlPlane.replicas < $1.spec.controlPlane.replicas }) {
      let subject = Subject(kind: .cluster, name: cluster.name)
      suggest(tr("Upgrade \(cluster.name)"), isDone: hasRun(.upgradeCluster), .action("cluster.upgrade", on: subject))
      let running = site.machines(of: cluster).compactMap(\.host?.name).filter { site.host($0)?.status.phase == .ready }
      if let victim = running.prefix(2).last {
        suggest(
          tr("Break it: cut the power of a control plane"), isDone: hasRun(.powerOffHost),
          .action("host.power-off", on: Subject(kind: .host, name: victim)))
      }
      let failure = site.attention.first { $0.entry != nil && $0.severity != .notice }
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
    return OverviewPane(.suggestions, tr("Try next"), tr("select one, and press Enter"), lines)
  }
}
