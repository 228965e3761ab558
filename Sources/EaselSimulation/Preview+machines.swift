internal import EaselClusterAPI
internal import EaselEngine
internal import EaselModel

extension PlanPreview {
  /// What Cluster API does to one machine, or to some machines of a pool.
  package struct MachineChange: Codable, Sendable, Hashable {
    package enum Action: String, Codable, Sendable { case create, replace, delete }

    /// A machine's name; or `control plane` or `pool NAME` where only Cluster API knows which machines change.
    package var machines: String
    package var action: Action
    /// What happens, in one line.
    package var effect: String
  }
}

extension Preview {
  /// What becomes of the machines that Cluster API has for a cluster; nothing in agent mode.
  static func machineChanges(
    _ operation: Operation, from site: SiteSnapshot, to after: SiteSnapshot
  ) -> [PlanPreview.MachineChange] {
    let uid = operation.spec.target.uid
    guard let cluster = after.clusters.first(uid) ?? site.clusters.first(uid), cluster.spec.has(.clusterAPI) else {
      return []
    }
    func pools(_ site: SiteSnapshot) -> [String?: [Machine]] {
      Dictionary(grouping: site.machines.filter { $0.spec.cluster.uid == uid }) { $0.spec.pool }
    }
    let (old, new) = (pools(site), pools(after))
    return Set(old.keys).union(new.keys).sorted { ($0 ?? "") < ($1 ?? "") }.flatMap { pool in
      changes(in: pool.map { "pool \($0)" } ?? "control plane", from: old[pool] ?? [], to: new[pool] ?? [])
    }
  }

  /// Says so if no machine of the cluster, or none of a pool, is left afterwards.
  static func replacements(_ operation: Operation, from site: SiteSnapshot, to after: SiteSnapshot) -> [String] {
    let uid = operation.spec.target.uid
    guard after.clusters.first(uid)?.spec.has(.clusterAPI) == true,
      ![.replaceMachine, .restoreCluster].contains(operation.spec.verb)
    else {
      return []
    }
    let new = after.machines.filter { $0.spec.cluster.uid == uid }
    let old = Dictionary(grouping: site.machines.filter { $0.spec.cluster.uid == uid }) { $0.spec.pool }
    let replaced = old.filter { pool, machines in
      new.contains { $0.spec.pool == pool } && Set(new.map(\.name)).isDisjoint(with: machines.map(\.name))
    }
    if replaced.isEmpty { return [] }
    let pools = replaced.keys.map { $0.map { "pool \($0)" } ?? "the control plane" }.sorted().joined(separator: " and ")
    return [
      "this replaces every machine\(replaced.count == old.count ? "" : " of \(pools)"); the data on their own disks is lost"
    ]
  }

  /// Says so if a cluster that is to be deleted is also a management cluster of the site.
  static func lostManagements(_ operation: Operation, in site: SiteSnapshot) -> [String] {
    guard operation.spec.verb == .deleteCluster, let cluster = site.clusters.first(operation.spec.target.uid) else {
      return []
    }
    let addresses =
      site.machines.filter { $0.spec.cluster.uid == cluster.uid }.map(\.address) + [
        cluster.spec.controlPlane.virtualIP ?? ""
      ]
    let servers = Set(addresses.flatMap { ["https://\($0):6443", "https://[\($0)]:6443"] })
    return site.managements.filter { servers.contains($0.spec.server) }.flatMap { management in
      [
        "it is the management cluster \(management.name): creating and deleting clusters in controller mode needs another one"
      ]
        + site.clusters(on: management).map { "nothing will manage or delete the machines of \($0.name)" }
    }
  }

  /// Says so if a cluster that manages itself gets a single control plane.
  static func redundancyWarnings(_ operation: Operation, in site: SiteSnapshot) -> [String] {
    guard let spec = site.clusters.first(operation.spec.target.uid)?.spec, spec.has(.clusterAPI),
      spec.controlPlane.replicas == 1,
      operation.spec.verb == .createCluster || operation.spec.before?.controlPlane.replicas ?? 1 > 1
    else { return [] }
    return [
      "one control plane has the only copy of etcd and of Cluster API: nothing replaces it if it fails, and only a backup brings "
        + "the cluster back; 3 control planes survive the loss of one"
    ]
  }

  /// Says so if a control plane leaves while something outside the cluster may lead to its address.
  static func endpointWarnings(_ operation: Operation, from site: SiteSnapshot, to after: SiteSnapshot) -> [String] {
    guard let cluster = after.clusters.first(operation.spec.target.uid), !cluster.isWatched else { return [] }
    let leaving = site.machines.of(cluster.uid).filter { $0.isControlPlane && after.machines.first($0.uid) == nil }
    guard cluster.spec.origin != nil else {
      let remaining = after.machines.of(cluster.uid).filter(\.isControlPlane).map(\.address)
      let gone = leaving.map(\.address).filter { !$0.isEmpty && !remaining.contains($0) }
      let namesOneHost =
        cluster.spec.has(.hosts) && cluster.endpointIsMembersOwn && cluster.spec.controlPlane.virtualIP == nil
      guard namesOneHost, !gone.isEmpty, !remaining.isEmpty else { return [] }
      return [
        "a kubeconfig whose server is \(gone.joined(separator: " or ")) stops working; get a new one afterwards: easel kubeconfig \(cluster.name)"
      ]
    }
    // Easel does not know where the endpoint of an adopted cluster leads.
    return leaving.map { machine in
      "if your DNS or your load balancer leads \(cluster.endpointHost) to \(machine.address), change that first: \(machine.name) stops serving the API"
    }
  }

  /// What a new cluster needs in its environment, and what it will lack.
  static func controllerWarnings(_ operation: Operation, from site: SiteSnapshot, to after: SiteSnapshot) -> [String] {
    guard operation.spec.verb == .createCluster, site.site.spec.simulation == nil,
      let spec = after.clusters.first(operation.spec.target.uid)?.spec, let infrastructure = spec.infrastructure,
      let environment = try? Environment.named(infrastructure.environment)
    else { return [] }
    var warnings: [String] = []
    if let name = environment.cloudProvider,
      after.profiles.composed(for: spec)?.spec.layers.contains(where: { $0.name == name }) != true
    {
      warnings.append("nodes run no pods without a cloud provider, and the profile does not have the pack \(name)")
    }
    let blueprint = after.clusters.first(operation.spec.target.uid).flatMap { Blueprint(of: $0, in: after) }
    return warnings + [blueprint?.imageWarning].compactMap(\.self) + environment.notes
  }

  private static func changes(
    in pool: String, from old: [Machine], to new: [Machine]
  ) -> [PlanPreview.MachineChange] {
    let (before, after) = (Set(old.map(\.name)), Set(new.map(\.name)))
    let gone = before.subtracting(after).sorted(by: NaturalOrder.precedes)
    let added = new.filter { !before.contains($0.name) }
    if new.isEmpty { return gone.map { .init(machines: $0, action: .delete, effect: "deleted with its disk") } }
    let version = added.first?.status.kubeletVersion.map { " with \($0)" } ?? ""
    func some(_ action: PlanPreview.MachineChange.Action, _ number: Int, _ words: String) -> [PlanPreview.MachineChange]
    {
      number == 0 ? [] : [.init(machines: pool, action: action, effect: "\(number) \(words)")]
    }
    if gone.count > added.count {
      return some(.replace, added.count, "of \(old.count) replaced by new machines\(version)")
        + some(.delete, gone.count - added.count, "of \(old.count) deleted with their disks")
    }
    return gone.map { .init(machines: $0, action: .replace, effect: "replaced by a new machine\(version)") }
      + some(.create, added.count - gone.count, "new\(version)")
  }
}
