internal import EaselModel

extension RepairRequest {
  /// A machine that works leaves after its successor has joined. One that has failed leaves first: its vote is missing anyway.
  mutating func admitReplacement() throws {
    guard let machine, let own = host(of: machine) else { return }
    let observed = try observation()
    try requireWorkingCluster(observed, for: machine)
    try requireKnownVersionAndKeys()
    let target = try chooseHost(for: machine, on: own)
    let isInPlace = target.uid == own.uid
    let hasFailed =
      isLost(machine) || machine.status.joinedAt == nil || machine.isControlPlane && !isHealthyMember(machine)
    if isInPlace || hasFailed {
      guard !machine.isControlPlane || controlPlanes.contains(where: { $0.uid != machine.uid }) else {
        throw EaselError(
          .refused, .lastControlPlane,
          "\(machine.name) is the only control plane of \(name), so its successor needs another host",
          advice: "add a host first: \(easel: "host add NAME")")
      }
      retire(machine)
    }
    repair.hosts = [target.name]
    repair.consequences.insert(
      "\(machine.name) leaves the cluster, and a new machine on \(target.name) takes its place", at: 0)
    admitVolumes(of: machine, on: own, movingTo: target)
    guard !isInPlace else { return }
    func rename(_ hosts: inout [String]) { hosts = hosts.map { $0 == own.name ? target.name : $0 } }
    rename(&cluster.spec.controlPlane.hosts)
    for index in cluster.spec.pools.indices { rename(&cluster.spec.pools[index].hosts) }
  }

  private func requireWorkingCluster(_ observed: ClusterObservation, for machine: Machine) throws {
    guard observed.apiHealthy, observed.hasQuorum != false, observed.alarms.isEmpty else {
      let why =
        observed.hasQuorum == false
        ? "etcd has lost its quorum" : observed.apiHealthy ? "etcd refuses writes" : "its API does not respond"
      throw EaselError(
        .refused, observed.hasQuorum == false ? .quorumLost : .apiNotAnswering,
        "no machine of \(name) can be replaced: \(why)",
        advice: "find the repair that comes first: \(easel: "diagnose \(name)")")
    }
    // kubeadm joins a control plane only to an etcd whose members are all healthy.
    guard machine.isControlPlane,
      let other = controlPlanes.first(where: { $0.uid != machine.uid && !isHealthyMember($0) })
    else { return }
    throw EaselError(
      .refused, .memberUnhealthy, "no control plane can join while the etcd member of \(other.name) is not healthy",
      advice: isHealthyMember(machine)
        ? "replace that one first: \(easel: "replace machine \(other.name)")"
        : "remove that one first: \(easel: "remove machine \(other.name)")")
  }

  /// Without a free host, one that responds is reset and used again.
  private func chooseHost(for machine: Machine, on own: Host) throws -> Host {
    guard let named = arguments["with"].flatMap({ rules.site.hosts.first($0.uid) }) else {
      let isEmpty = machine.status.conditions["HostOwned"]?.status == .no && own.takesChanges
      if let host = isEmpty ? own : freeHosts.first ?? (own.takesChanges ? own : nil) { return host }
      throw EaselError(
        .refused, .noHost, "no host is free to replace \(machine.name)",
        advice: "add one: \(easel: "host add NAME"); or continue without it: \(easel: "remove machine \(machine.name)")"
      )
    }
    try rules.requireOwned(named)
    let problem: String? =
      switch eligibility.blocker(of: named, claimedBy: named.uid == own.uid ? nil : named.status.cluster) {
      case nil: nil
      case .claimed(let cluster): "host \(named.name) is in use by cluster \(cluster)"
      case .busy: "host \(named.name) has a running operation"
      case .maintenance: "host \(named.name) is in maintenance"
      case .notReady: named.silence
      case .overlap(let network): "the address of host \(named.name) is inside the cluster's own network \(network)"
      case .notIPv4(let message), .systemDiffers(let message): message
      case .leftovers:
        "host \(named.name) has the data of a former member; remove that first: easel host reset \(named.name)"
      }
    guard let problem else { return named }
    let free = freeHosts.map(\.name)
    throw EaselError(
      .refused, .hostNotEligible, problem, advice: free.isEmpty ? "" : "these are free: \(rules.list(free))")
  }
}
