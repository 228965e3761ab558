internal import EaselModel
internal import EaselPlans

/// An architecture that a cluster needs content for.
struct NeededArchitecture {
  let name: String
  /// Workers need fewer files than control planes.
  let role: Machine.Role
  /// No member in that role has it yet.
  let isNew: Bool

  private var isUsual: Bool { name == ContentIndex.architecture(of: nil) }
  /// What follows the name of a missing file.
  var words: String { isUsual ? "" : " for \(name)" }
  /// How to bring it to a site without a network.
  func carry(_ what: String) -> Advice { .carry(what + (isUsual ? "" : " --arch \(name)")) }
}

extension IntentRules {
  /// Those of a cluster's members, and of the hosts that it names. Any other host that it takes has the members' architecture.
  ///
  /// - Parameter repair: names hosts that take the place of members, in any role.
  func architectures(for spec: Cluster.Spec, _ cluster: Cluster?, repair: Operation.Repair? = nil)
    -> [NeededArchitecture]
  {
    let members = site.machines.filter { $0.spec.cluster.uid == cluster?.uid }
    let own = members.compactMap { machine in
      machine.host.flatMap { site.hosts.first($0.uid) }.map { (host: $0, role: machine.spec.role) }
    }
    var taken = own
    func take(_ count: Int, as role: Machine.Role, from names: [String]) {
      let chosen = names.compactMap(site.hosts.first(named:)).filter { $0.status.cluster == nil }.prefix(max(0, count))
      taken += chosen.map { ($0, role) }
    }
    take(
      spec.controlPlane.replicas - members.count(where: \.isControlPlane), as: .controlPlane,
      from: spec.controlPlane.hosts)
    for pool in spec.pools {
      take(pool.replicas - members.count { $0.spec.pool == pool.name }, as: .worker, from: pool.hosts)
    }
    if let repair {
      let replacesWorkers =
        !repair.retired.isEmpty && !repair.retired.contains { site.machines.first($0.uid)?.isControlPlane == true }
      take(repair.hosts.count, as: replacesWorkers ? .worker : .controlPlane, from: repair.hosts)
    }
    if !taken.contains(where: { $0.role == .controlPlane }) {
      take(1, as: .controlPlane, from: site.hosts.filter(\.canBeTaken).map(\.name))
    }
    func roles(of hosts: [(host: Host, role: Machine.Role)]) -> [String: Machine.Role] {
      Dictionary(hosts.map { (ContentIndex.architecture(of: $0.host.status.inventory?.architecture), $0.role) }) {
        $0 == .controlPlane ? $0 : $1
      }
    }
    let (before, after) = (roles(of: own), roles(of: taken))
    guard !after.isEmpty else {
      return [NeededArchitecture(name: ContentIndex.architecture(of: nil), role: .controlPlane, isNew: cluster == nil)]
    }
    return after.sorted { $0.key < $1.key }.map { NeededArchitecture(name: $0, role: $1, isNew: before[$0] != $1) }
  }
}

extension [NeededArchitecture] {
  /// All of them if what they need changes, else those that are new.
  func affected(by isChanged: Bool) -> Self { filter { isChanged || $0.isNew } }
}
