internal import EaselModel
internal import EaselPlans

/// Which hosts a cluster takes.
///
/// The order is fixed, so that a plan can show it: for the control plane first, then for each pool in the order of the spec, the hosts
/// that the spec names in the order of naming; then free hosts by name (digits compared as numbers) that are Ready, not in
/// maintenance, named by no other part of the spec, with an address outside of the cluster's own networks, and of the same
/// architecture as the cluster's other machines.
struct HostChoice {
  let state: DecisionState
  let missing: [MissingMachines]

  /// All or nothing.
  func claim() -> Act {
    guard let cluster = state.cluster else { return .done }
    var taken: Set<UID> = Set(state.claims.map(\.host))
    let named = Set(cluster.spec.controlPlane.hosts + cluster.spec.pools.flatMap(\.hosts))
    var eligibility = HostEligibility(
      spec: cluster.spec, busyHosts: state.before.busyHosts,
      members: state.orderedMachines.compactMap { state.host(of: $0) })
    var free = state.before.freeHosts.compactMap { state.hosts[$0] }
      .filter { !named.contains($0.name) && !taken.contains($0.uid) }
    var chosen: [(group: MissingMachines, host: Host)] = []
    var short: [(pool: String?, count: Int)] = []
    let byName = Dictionary(state.hosts.values.map { ($0.name, $0) }, uniquingKeysWith: { a, _ in a })
    let own = Set(state.machines.values.compactMap { $0.host?.uid })

    for group in self.missing {
      var missing = group.count
      for name in (state.repair?.hosts ?? []) + group.hosts(in: cluster.spec) where missing > 0 {
        guard let host = byName[name] else {
          return .blocked(Block("UnknownHost", "there is no host \(name); add it first"))
        }
        if own.contains(host.uid) { continue }
        let claim = state.claims.first { $0.host == host.uid && $0.cluster != cluster.uid }
        let blocker = eligibility.blocker(of: host, claimedBy: claim.map { host.status.cluster ?? $0.cluster.text })
        if let block = blocker?.block(for: host) { return .blocked(block) }
        if taken.insert(host.uid).inserted {
          chosen.append((group, host))
          eligibility.add(host)
          missing -= 1
        }
      }
      while missing > 0 {
        guard let index = free.firstIndex(where: eligibility.allowsAutomaticChoice) else { break }
        let host = free.remove(at: index)
        taken.insert(host.uid)
        eligibility.add(host)
        chosen.append((group, host))
        missing -= 1
      }
      if missing > 0 { short.append((group.pool, missing)) }
    }
    if !short.isEmpty {
      let needed = missing.reduce(0) { $0 + $1.count }
      let blocks = free.compactMap { eligibility.blocker(of: $0, claimedBy: nil)?.block(for: $0) }
      var reasons = ["SystemDiffers", "Overlap", "InvalidAddress"].compactMap { reason in
        blocks.first { $0.reason == reason }?.message
      }
      // Nothing else keeps such a host from being chosen.
      if let other = free.first(where: { eligibility.blocker(of: $0, claimedBy: nil) == nil }) {
        let option = short[0].pool.map { "--pool-hosts \($0)=" } ?? "--control-plane-hosts "
        reasons.append(
          "host \(other.name) has another architecture than the members, so it joins only if you name it, as with "
            + option + other.name)
      }
      let which = short.map { "\($0.count) for \($0.pool.map { "pool \($0)" } ?? "the control plane")" }.joined(
        separator: ", ")
      return .blocked(
        Block(
          "NotEnoughHosts",
          "\(needed) host\(needed == 1 ? " is" : "s are") needed and \(chosen.count) \(chosen.count == 1 ? "is" : "are") "
            + "free and ready; missing: \(which). "
            + reasons.map { $0 + ". " }.joined() + shortageAdvice(cluster, free: free)))
    }

    var machines = NewMachines(state: state)
    let used = Set(state.claims.lazy.filter { $0.cluster == cluster.uid }.map(\.podCIDR))
    // The pod network of an adopted cluster assigns them itself.
    let networks =
      cluster.spec.origin != nil
      ? chosen.map { _ in "" }
      : state.distribution?.podRanges(chosen.count, in: cluster.spec.network.podCIDR, besides: used) ?? []
    guard networks.count == chosen.count else {
      return .blocked(
        Block(
          "NoPodRange", "the pod network \(cluster.spec.network.podCIDR) has no free /24 left", needsOperator: true))
    }
    for ((group, host), cidr) in zip(chosen, networks) {
      let binding = Machine.Binding.host(ObjectReference(host), address: host.spec.address, podCIDR: cidr)
      guard let machine = machines.add(group.role, pool: group.pool, binding: binding, nodeName: host.name) else {
        continue
      }
      state.add(
        Claim(host: host.uid, cluster: cluster.uid, machine: machine.uid, podCIDR: cidr, claimedAt: state.now))
      state.updateHost(host.uid) {
        $0.status.cluster = cluster.name
        $0.status.machine = machine.name
      }
      state.decision.reasons.append("\(machine.name) takes host \(host.name)" + (cidr.isEmpty ? "" : ", pods \(cidr)"))
    }
    return .done
  }

  /// More hosts do not help a new cluster whose own network contains those of the site.
  private func shortageAdvice(_ cluster: Cluster, free: [Host]) -> String {
    guard let field = free.lazy.compactMap({ ClusterValidation.ownNetwork(of: cluster.spec, holding: $0)?.field }).first
    else { return "Add hosts, free some, or request fewer machines" }
    return cluster.status.initializedAt == nil
      ? "Choose a network without hosts with \(networkOption(field)); if the creation has begun, abort it first"
      : "The cluster's networks cannot be changed: add hosts outside of them"
  }
}

/// The option of `easel create cluster` for a field of `spec.network`.
func networkOption(_ field: String) -> String { field.hasSuffix("podCIDR") ? "--pod-cidr" : "--service-cidr" }

extension HostEligibility.Blocker {
  /// How it blocks an operation whose spec names the host. Leftovers do not prevent the claim of a named host.
  fileprivate func block(for host: Host) -> Block? {
    switch self {
    case .claimed(let cluster): Block("HostClaimed", "host \(host.name) is in use by cluster \(cluster)")
    case .busy: Block("HostBusy", "host \(host.name) has a running operation, which must end first")
    case .maintenance: Block("HostNotReady", "host \(host.name) is in maintenance")
    case .notReady: Block("HostNotReady", host.silence)
    case .overlap(let network):
      Block(
        "Overlap",
        "host \(host.name) cannot be a member: its address \(host.spec.address) is inside the cluster's own network \(network)",
        needsOperator: true)
    case .notIPv4(let message): Block("InvalidAddress", message, needsOperator: true)
    case .systemDiffers(let message): Block("SystemDiffers", message, needsOperator: true)
    case .leftovers: nil
    }
  }
}

extension MissingMachines {
  /// The hosts that the definition names for them, first choice first.
  fileprivate func hosts(in spec: Cluster.Spec) -> [String] {
    pool == nil ? spec.controlPlane.hosts : spec.pools.first { $0.name == pool }?.hosts ?? []
  }
}
