internal import EaselModel
internal import EaselPlans

extension WorkflowStep {
  /// Where an automatic operation stops that must not begin after all. The supervisor then aborts it.
  static let heldStage = "check-holds"

  /// The first step of an automatic operation, and of a repair that undoes a mismatch.
  static let safeguard = WorkflowStep(
    "safeguard", "Back up, and check what is being repaired", items: { $0.needsSafeguard ? Item.cluster($0) : [] },
    expected: \.needsSafeguard, [observe, backUpFirst, checkHolds])

  /// Before the backup, and again after it. Admission knew nothing current of a host that has moved.
  private static let observe = Stage(
    name: "observe", title: "checking the hosts", sticky: true,
    isDone: { state, _ in state.currentObservation != nil && state.unobservedMove == nil },
    act: { state, _ in
      guard state.observation(after: state.lastEnd()) != nil, let machine = state.unobservedMove else {
        return .blocked(.waiting("checking the hosts"))
      }
      return .blocked(
        state.waitFor("NotObserved", "\(machine.name) was not observed at its new address", since: state.lastEnd()))
    })

  /// A backup needs etcd and the keys. Where the fault is that they are missing or stopped, they come back first.
  private static let backUpFirst = Stage(
    name: "backup", title: "saving etcd and the keys", skip: .stage("there is no new snapshot to restore"),
    sticky: true,
    isDone: { state, item in
      if state.succeeded(item: item.name, stage: "backup") || !state.touchedMachines.contains(where: \.isControlPlane) {
        return true
      }
      return state.currentObservation?.allowsBackup == false && !state.hasOpenTask(item, "backup")
    },
    gate: { state, _ in BackupSchedule.waitForPrevious(in: state) },
    act: { state, item in state.takeBackup(for: item) })

  /// Someone may have begun to work since the operation was admitted.
  private static let checkHolds = Stage(
    name: heldStage, title: "checking the hosts", sticky: true,
    isDone: { state, _ in !state.isAutomatic || state.hold == nil },
    act: { state, _ in .blocked(Block("AutomationHeld", state.hold ?? "", needsOperator: true)) })
}

extension DecisionState {
  var isAutomatic: Bool { repair != nil && operation?.spec.actor == Actor.automation.name }

  fileprivate var needsSafeguard: Bool { isAutomatic || repair?.mismatches != nil }

  fileprivate var currentObservation: ClusterObservation? {
    cluster?.status.observedAt ?? .zero > lastEnd() ? cluster?.status.observed : nil
  }

  fileprivate var unobservedMove: Machine? {
    guard operation?.spec.verb == .changeAddresses else { return nil }
    return joinedMachines.first { hasMoved($0) && probe(of: $0)?.error != nil }
  }

  /// A renewal, a move and a replacement run plans on every member.
  fileprivate var touchedMachines: [Machine] {
    guard operation?.spec.verb == .repairCluster, let cluster else { return joinedMachines }
    return joinedMachines.touched(by: repair?.fixes.values.flatMap(\.self) ?? [], in: cluster)
  }

  fileprivate var hold: String? {
    guard let cluster, let verb = operation?.spec.verb else { return nil }
    let members = touchedMachines.map { (machine: $0, host: host(of: $0)) }
    return AutomationHold(cluster: cluster, members: members, site: site, now: now).reason(against: verb)
  }
}

extension [Machine] {
  /// - Parameter names: of machines, or of the cluster for its objects.
  func touched(by names: [String], in cluster: Cluster) -> [Machine] {
    filter { names.contains($0.name) || $0.isControlPlane && names.contains(cluster.name) }
  }
}

extension ClusterObservation {
  /// Whether a control plane has all that a backup needs.
  fileprivate var allowsBackup: Bool {
    let lacking = (defects ?? []).filter {
      $0.mismatch?.kind == .removedEncryptionKey
        || $0.isNeededForBackup
          && ($0.kind != .changed || $0.isDamaged == true || $0.mismatchAtRisk?.isReversible == true)
    }
    let able = probes?.filter {
      $0.etcd == .serving && $0.fullFilesystems == nil && !lacking.map(\.node).contains($0.node)
    }
    return hasQuorum == true && able?.isEmpty == false
  }
}
