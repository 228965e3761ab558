internal import EaselModel
internal import EaselPlans

/// Intents about hosts as they stand: reboot, shut down, reset, and what is done with members.
extension IntentRules {
  func hosts(_ names: [String], _ action: HostAction, operationUID: UID) throws -> Admitted {
    var seen: Set<String> = []
    let hosts = try names.filter { seen.insert($0).inserted }.map { try host($0) }
    guard let first = hosts.first else {
      throw EaselError(.usage, .noHost, "no host was given", advice: "give one or more hosts")
    }
    let standing = site.claims
    let claims = hosts.map { standing[$0.uid] }
    for (host, claim) in zip(hosts, claims) {
      if let claim, let cluster = site.clusters.first(claim.cluster) { try requireOwned(cluster) }
      try requireOwned(host)
    }
    for host in hosts { try requireSuitable(host, for: action) }
    if action == .powerOn || action == .powerOff { try requirePowerButton(hosts, action) }
    // After a failure there may be no API to wait for.
    if action == .powerOff || action == .powerOn && first.status.absence?.isOff != true {
      return try free(hosts, action, operationUID: operationUID)
    }
    guard let claim = claims[0], action != .upgrade, action != .installPackages else {
      return try free(hosts, action, operationUID: operationUID)
    }
    if let index = claims.firstIndex(where: { $0?.cluster != claim.cluster }) {
      let other = hosts[index].status.cluster.map { "a member of \($0)" } ?? "free"
      throw EaselError(
        .refused, .differentClusters,
        "\(first.name) is a member of \(first.status.cluster ?? "?") and \(hosts[index].name) is \(other)",
        advice: "choose hosts of one cluster at a time")
    }
    if action == .reset || action == .factoryReset { throw inUse(first) }
    guard let cluster = site.clusters.first(claim.cluster) else { throw inUse(first) }
    // What an operation of the cluster may wait for is possible while it waits: the host comes back, its node is the other's to await.
    if action == .powerOn, hosts.count == 1, running(on: cluster.uid) != nil {
      return try free(hosts, action, operationUID: operationUID)
    }
    return try members(hosts, of: cluster, action, operationUID: operationUID)
  }

  private func requireSuitable(_ host: Host, for action: HostAction) throws {
    if action == .upgrade, host.appliance != nil {
      throw EaselError(
        .refused, .agentOfImage, "the agent of box \(host.name) is part of its image",
        advice: "build a new image, then: \(easel: "upgrade cluster CLUSTER --image NAME@VERSION")")
    }
    guard action == .factoryReset else { return }
    if host.appliance == nil {
      throw EaselError(
        .refused, .notABox, "host \(host.name) is not a box",
        advice: "to remove what a cluster left: \(easel: "host reset \(host.name)")")
    }
    if host.spec.transport == .local {
      throw EaselError(
        .refused, .siteOnBox, "this site runs on \(host.name)", advice: "choose Factory reset in the box's own menu")
    }
  }

  private func inUse(_ host: Host) -> EaselError {
    let machine = host.status.machine ?? "?"
    return EaselError(
      .refused, .hostInUse,
      "host \(host.name) runs machine \(machine) of cluster \(host.status.cluster ?? "?"), so it cannot be reset",
      advice: releaseAdvice(for: host))
  }

  /// How a host that a cluster has claimed becomes free.
  func releaseAdvice(for host: Host) -> Advice {
    guard let claim = site.claims[host.uid], let machine = site.machines.first(claim.machine) else {
      return "remove its machine first"
    }
    if let operation = running(on: claim.cluster) {
      let holds = "operation \(operation.name) holds it"
      if operation.abortedAt == nil { return "\(holds); end that first: \(easel: "abort \(operation.name) --wait")" }
      return "\(holds): \(operation.status.phase == .stopped ? operation.stoppedAdvice : "wait until it has ended")"
    }
    if let cluster = site.clusters.first(claim.cluster), cluster.isWatched {
      return "its hosts leave the site together with the watched cluster: \(easel: "forget cluster \(cluster.name)")"
    }
    let planes = site.machines.count { $0.spec.cluster.uid == claim.cluster && $0.isControlPlane }
    return machine.isControlPlane && planes == 1
      ? "remove the machine first; the only control plane goes with its whole cluster: \(easel: "delete cluster \(machine.spec.cluster.name)")"
      : "remove the machine first, which resets its host: \(easel: "remove machine \(machine.name)")"
  }

  private func members(
    _ hosts: [Host], of cluster: Cluster, _ action: HostAction, operationUID: UID
  ) throws -> Admitted {
    try requireIdle(ObjectReference(cluster))
    let own = site.machines.of(cluster.uid)
    var machines: [Machine] = []
    for host in hosts {
      guard let machine = own.first(where: { $0.host?.uid == host.uid }), machine.status.joinedAt != nil else {
        throw EaselError(
          .refused, .notJoined, "host \(host.name) has not joined cluster \(cluster.name), so it has no node")
      }
      if action == .reboot || action == .shutDown { try requireAnswer(host, action) }
      machines.append(machine)
    }
    if action == .shutDown { try requireMajority(without: machines, of: own, in: cluster) }
    let verb: Operation.Verb =
      switch action {
      case .reboot: .rebootMachines
      case .shutDown: .shutDownMachines
      case .uncordon: .uncordonMachine
      case .drain: .drainMachine
      case .powerOn: .powerOnMachines
      case .cordon, .reset, .factoryReset, .upgrade, .installPackages, .powerOff: .cordonMachine
      }
    let operation = makeOperation(
      verb, action.rawValue, on: ObjectReference(cluster), subjects: machines.map { ObjectReference($0) },
      generation: cluster.metadata.generation, before: cluster.spec, uid: operationUID)
    let word = Self.words(action)
    let what = machines.count == 1 ? "machine" : "machines"
    return accept(
      operation, action.rawValue,
      "\(word) \(what) \(list(machines.map(\.name))) of cluster \(cluster.name)", writing: [])
  }

  /// Members that are off do not vote: the others must keep their majority, except where there is but one to lose.
  private func requireMajority(without leaving: [Machine], of own: [Machine], in cluster: Cluster) throws {
    let gone = Set(leaving.map(\.uid))
    let planes = own.filter { $0.isControlPlane && $0.status.joinedAt != nil && $0.status.phase != .deleting }
    let off = planes.filter { plane in
      gone.contains(plane.uid)
        || plane.host.flatMap { site.hosts.first($0.uid) }?.status.absence?.isOff ?? false
    }
    guard off.contains(where: { gone.contains($0.uid) }), planes.count > 1 else { return }
    let standing = planes.count - off.count
    if standing >= planes.count / 2 + 1 { return }
    let others = off.filter { !gone.contains($0.uid) }.compactMap(\.host?.name)
    throw EaselError(
      .refused, .quorumAtRisk,
      "without \(list(off.map(\.name))), only \(standing) of \(planes.count) etcd members of \(cluster.name) would be healthy, "
        + "\(planes.count / 2 + 1) are needed",
      advice: others.isEmpty
        ? "remove the machine, or add control-plane machines first" : "power on \(list(others)) first")
  }

  /// As it is done with a host that no node is asked about.
  private func free(_ hosts: [Host], _ action: HostAction, operationUID: UID) throws -> Admitted {
    let host = hosts[0]
    if hosts.count > 1 {
      throw EaselError(
        .refused, .severalFreeHosts, "\(host.name) is free, and free hosts are handled one at a time",
        advice: "give one host")
    }
    let verb: Operation.Verb
    switch action {
    case .reboot: verb = .rebootHost
    case .shutDown: verb = .shutDownHost
    case .reset: verb = .resetHost
    case .factoryReset: verb = .factoryResetHost
    case .upgrade: verb = .upgradeHost
    case .installPackages: verb = .installPackages
    case .powerOn: verb = .powerOnHost
    case .powerOff: verb = .powerOffHost
    case .cordon, .uncordon, .drain:
      throw EaselError(
        .refused, .hostFree, "host \(host.name) is in no cluster, so it has no node",
        advice: "to keep new machines off it: \(easel: "host maintenance \(host.name) on")")
    }
    let reference = ObjectReference(host)
    try requireIdle(reference)
    if action == .shutDown && host.status.absence?.isOff ?? false
      || action == .powerOff && host.status.phase == .notReady
    {
      return nothing(reference, action.rawValue, "host \(host.name) is already off")
    }
    if action != .powerOn { try requireAnswer(host, action) }
    if action == .installPackages, case let needs = HostNeeds(host.status.inventory), needs.installation == nil {
      guard let report = needs.report(host: host.name) else {
        return nothing(reference, action.rawValue, "host \(host.name) is not known to lack anything")
      }
      throw EaselError(
        .refused, .toolMissing, "\(report), and has no package manager that Easel can use",
        advice: "add them to its system")
    }
    let operation = makeOperation(
      verb, action.rawValue, on: reference, generation: host.metadata.generation, uid: operationUID)
    // Written as it is: an engine that is about to give the host to a cluster decides again.
    return accept(
      operation, "host-\(action.rawValue)", "\(Self.words(action)) host".naming(host.name), writing: [Record(host)])
  }

  private func requirePowerButton(_ hosts: [Host], _ action: HostAction) throws {
    for host in hosts {
      if host.spec.transport != .simulated, action == .powerOff {
        throw EaselError(
          .refused, .noPowerButton, "Easel cuts the power only of simulated hosts, and \(host.name) is real",
          advice: "to turn it off in order: \(easel: "host shutdown \(host.name)")")
      }
      if host.spec.transport != .simulated {
        throw EaselError(
          .refused, .noPowerButton, "Easel cannot power on \(host.name)",
          advice: "use its power button or management controller; the site detects when it is back")
      }
      if action == .powerOn, host.status.absence?.isOff != true,
        host.status.phase != .notReady || host.status.absence != nil
      {
        throw EaselError(.refused, .notOff, "host \(host.name) is not off, so there is nothing to power on")
      }
    }
  }

  private func requireAnswer(_ host: Host, _ action: HostAction) throws {
    guard host.status.phase != .ready else { return }
    let why = (host.status.conditions["Reachable"]?.message).map { ": \($0)" } ?? ""
    throw EaselError(
      .refused, .hostUnreachable,
      "host \(host.name) does not respond, so Easel cannot \(Self.words(action)) it\(why)",
      advice: host.status.absence?.isOff ?? false ? "power it on" : "check its console")
  }

  private static func words(_ action: HostAction) -> String {
    switch action {
    case .shutDown: "shut down"
    case .powerOn: "power on"
    case .powerOff: "cut the power of"
    case .factoryReset: "erase"
    case .upgrade: "upgrade the agent on"
    case .installPackages: "install missing packages on"
    default: action.rawValue
    }
  }
}
