internal import EaselModel

/// A repair at admission: what was asked for, and what is decided.
struct RepairRequest {
  let rules: IntentRules
  private let original: Cluster
  var cluster: Cluster
  let machine: Machine?
  var arguments: [String: ObjectReference]
  var choice = ItemChoice()
  /// The subject of `restore volume`.
  var volume: ObservedVolume?
  /// The names of the flags that were given.
  var flags: Set<String> = []
  var repair = Operation.Repair()
  /// Machines whose status it changes.
  var writes: [Record] = []
  /// In natural order.
  let machines: [Machine]

  init(rules: IntentRules, cluster: Cluster, machine: Machine? = nil, arguments: [String: ObjectReference] = [:]) {
    (self.rules, original, self.cluster, self.machine, self.arguments) = (rules, cluster, cluster, machine, arguments)
    machines = rules.site.machines.of(cluster.uid)
    repair.revision = cluster.status.observed?.etcd.compactMap(\.revision).max() ?? 0
    let failed = ClusterDiagnosis(cluster: cluster, machines: machines, site: rules.site).failedMachines.map(\.name)
    repair.stillFailing = failed.isEmpty ? nil : failed
  }

  /// The repair ends the failures of these machines, so it waits until they are ready.
  mutating func markRepaired(_ names: [String]) {
    let others = repair.stillFailing?.filter { !names.contains($0) }
    repair.stillFailing = others?.isEmpty == true ? nil : others
  }

  var changedCluster: Cluster {
    var changed = cluster
    if cluster.spec != original.spec { changed.metadata.generation += 1 }
    return changed
  }

  var name: String { cluster.name }
  var controlPlanes: [Machine] { machines.filter { $0.isControlPlane && $0.status.joinedAt != nil } }
  func host(of machine: Machine) -> Host? { machine.host.flatMap { rules.site.hosts.first($0.uid) } }

  /// A repair is decided on what is observed now.
  func observation() throws -> ClusterObservation {
    if let observed = cluster.status.observed, !rules.site.isStale(rules.site.observedAt(cluster)) { return observed }
    throw EaselError(
      .refused, .notObserved, "the current state of cluster \(name) is unknown",
      advice: "observe it first: \(easel: "diagnose \(name)")")
  }

  func hasFailed(_ machine: Machine) -> Bool { repair.stillFailing?.contains(machine.name) ?? false }

  func isHealthyMember(_ machine: Machine) -> Bool {
    cluster.status.observed?.etcd.contains { $0.name == machine.spec.nodeName && $0.voting && $0.healthy } ?? false
  }

  /// Its host is down, or no longer has what makes it a member.
  func isLost(_ machine: Machine) -> Bool {
    host(of: machine)?.isDown ?? true || machine.status.conditions["HostOwned"]?.status == .no
      || cluster.status.observed?.probe(of: machine.spec.nodeName)?.isIncomplete == true
  }

  mutating func retire(_ machine: Machine) {
    repair.retired.append(ObjectReference(machine))
    repair.retiredNodes.append(machine.spec.nodeName)
    if let host = host(of: machine), host.status.phase != .ready { repair.consequences.append(host.fenceWords) }
  }

  /// The free hosts that the cluster can use, in the order of choice.
  var freeHosts: [Host] {
    let eligibility = eligibility
    return rules.site.freeHosts.filter(eligibility.allowsAutomaticChoice).sorted {
      NaturalOrder.precedes($0.name, $1.name)
    }
  }

  /// A cluster whose hosts are all lost can come back in another subnet.
  var eligibility: HostEligibility {
    HostEligibility(
      spec: cluster.spec, busyHosts: rules.site.busyHosts,
      members: machines.compactMap(host(of:)).filter { !$0.isDown })
  }
}

extension Operation.Repair {
  /// - Parameter records: of an operation that is closed for it.
  func superseding(_ records: [Record]) -> Operation.Repair {
    var repair = self
    repair.consequences += records.of(Operation.self).map { "operation \($0.name) ends where it is" }
    return repair
  }
}
