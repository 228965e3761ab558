internal import EaselModel
internal import EaselPlans

/// Who takes part in a repair, and as what.
extension DecisionState {
  /// The name of the backup that is restored.
  var backup: String? { operation?.spec.verb == .restoreCluster ? operation?.spec.arguments?["from"]?.name : nil }

  func isRetired(_ machine: Machine) -> Bool { repair?.retired.contains { $0.uid == machine.uid } ?? false }

  /// The machines that were members when the operation was requested, and stay.
  var earlierMembers: [Machine] {
    let requestedAt = operation?.spec.requestedAt ?? .zero
    return joinedMachines.filter {
      $0.status.joinedAt ?? .never <= requestedAt && $0.status.phase != .deleting && !isRetired($0)
    }
  }

  /// Whether a machine responds, or has begun a stage: a task that was handed out is followed to its end.
  func takesPart(_ machine: Machine, in stage: String) -> Bool {
    !isLeftOut(machine) || hasOpenTask(.machine(machine), stage)
  }

  /// The control planes whose etcd is replaced; none unless etcd starts over.
  var survivors: [Machine] { repair?.rebuildsEtcd == true ? earlierMembers.filter(\.isControlPlane) : [] }

  var needsNewSeed: Bool { backup != nil && survivors.isEmpty }

  /// Where etcd starts over. Without a backup that is the survivor with the highest revision; nil if none has an intact database.
  var seed: Machine? {
    guard backup == nil else { return survivors.first }
    let revisions = survivors.compactMap { machine in
      attempts(item: machine.name, stage: "stop-control-plane").last.flatMap(TaskDefinition.stopControlPlane.result)?
        .revision
        .map { (machine: machine, revision: $0.value) }
    }
    return revisions.max { $0.revision < $1.revision }?.machine
  }

  var reconcilesObjects: Bool { backup != nil || repair?.retiredNodes.isEmpty == false }

  func hasExpiredCertificate(_ machine: Machine) -> Bool {
    cluster?.status.observed?.nodesWithExpiredCertificates(at: now).contains(machine.spec.nodeName) ?? false
  }

  /// Names the folders in which a repair keeps what it replaces.
  var stamp: String {
    let time = (operation?.spec.requestedAt ?? now).description.prefix(19).filter { !"-:".contains($0) }
    return "\(time)Z-\(operation?.name.prefix(100) ?? "")"
  }

  func etcdInput(_ machine: Machine) -> EtcdInput {
    EtcdInput(
      stamp: stamp, usesOwnData: backup == nil,
      revision: repair?.revision ?? 0,
      renewsCertificates: hasExpiredCertificate(machine))
  }

  func hasMoved(_ machine: Machine) -> Bool {
    machine.status.hasStaleAddress == true || host(of: machine).map { $0.spec.address != machine.address } ?? false
  }

  /// All at once, so that each plan has the new addresses of the others.
  func rebindMovedMachines() {
    for machine in orderedMachines {
      guard let host = host(of: machine), host.spec.address != machine.address else { continue }
      updateMachine(machine.uid) {
        $0.spec.binding = .host(ObjectReference(host), address: host.spec.address, podCIDR: machine.podCIDR)
        guard $0.status.joinedAt != nil else { return $0.status.preparedVersion = nil }
        $0.status.hasStaleAddress = true
        if $0.isControlPlane { $0.status.hasStaleEtcd = true }
      }
    }
  }
}
