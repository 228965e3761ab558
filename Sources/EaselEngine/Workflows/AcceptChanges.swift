package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let acceptChanges = Operation.Verb("accept-changes")
}

extension Workflow {
  static let acceptChanges = Workflow(
    repair: WorkflowCommand(
      .acceptChanges,
      summary: "Keep the files and objects that were changed or deleted by hand, instead of repairing them",
      action: WorkflowAction(
        label: "Accept changes made by hand", title: "Accept the changes in {1}", confirm: "Accept")),
    admit: { try $0.admitAcceptance() },
    steps: [
      WorkflowStep(
        "accept-changes", "Record the files", machines: { $0.machines(needing: .acceptChanges) },
        [
          .task("accept-changes", "recording its files", skip: .item("its changes are still reported")) {
            $0.request(.acceptChanges, $0.restoreInput(for: $1.name, on: $1), on: $1)
          }
        ]),
      .objects(.acceptChanges, "accept-objects", "Record the objects", "recording the objects", .acceptObjects),
      recordMismatches,
      .confirmRestored.renamed("confirm-accepted") { _ in true },
      withNewVersion(.publishDefinition),
      withNewVersion(.packAgent),
      withNewVersion(.importImages),
      withNewVersion(.installAgent),
    ])

  /// The cluster gets the highest version of its control planes. An upgrade to that version brings the other machines there.
  private static let recordMismatches = WorkflowStep(
    "record-versions", "Record the versions and etcd's revision",
    items: { $0.repair?.mismatches == nil ? [] : Item.cluster($0) }, expected: { $0.repair?.mismatches != nil },
    [
      Stage(
        name: "record-versions", title: "recording them", sticky: true, isDone: { state, _ in state.checkedThisTime },
        act: { state, _ in
          for defect in state.repair?.mismatches ?? [] { state.record(defect) }
          state.checkedThisTime = true
          return .done
        })
    ])

  private static func withNewVersion(_ step: WorkflowStep) -> WorkflowStep {
    step.renamed(step.name) { state in
      state.cluster?.status.observed?.apiHealthy == true
        && state.repair?.mismatches?.contains { $0.kubernetesVersion != nil } == true
    }
  }
}

extension DecisionState {
  fileprivate func record(_ defect: Defect) {
    if !defect.isInBaseline {
      let others = cluster?.status.observed?.defects?.filter { $0 != defect }
      updateCluster { $0.status.observed?.defects = others?.nilIfEmpty }
    }
    guard let version = defect.kubernetesVersion,
      let machine = joinedMachines.first(where: { $0.spec.nodeName == defect.node })
    else { return }
    updateMachine(machine.uid) {
      if defect.kubeletVersion != nil { $0.status.kubeletVersion = version }
      if defect.componentVersion != nil || !$0.isControlPlane { $0.status.componentVersion = version }
    }
    updateCluster { cluster in
      guard version > cluster.spec.kubernetesVersion else { return }
      cluster.spec.kubernetesVersion = version
      cluster.metadata.generation += 1
    }
  }
}

extension RepairRequest {
  fileprivate mutating func admitAcceptance() throws {
    let all =
      try observation().defects?.filter { $0.kind.isDrift || [.lost, .foreignManifest].contains($0.kind) } ?? []
    try choice.resolve(among: all, in: cluster)
    let refusals = all.filter(choice.includes).compactMap { defect in
      defect.obstacleToAcceptance(in: cluster).map { "\(defect.sentence); that cannot be accepted, as \($0)" }
    }
    let defects = all.filter { choice.includes($0) && $0.obstacleToAcceptance(in: cluster) == nil }
    guard !defects.isEmpty, choice.names.isEmpty || refusals.isEmpty else {
      throw EaselError(
        .refused, .nothingToAccept, refusals.first ?? "no file or object of cluster \(name) was changed by hand",
        advice: "see: \(easel: "diagnose \(name)")")
    }
    repair[.acceptChanges] = Set(defects.filter(\.isInBaseline).map(place)).sorted(by: NaturalOrder.precedes)
    try requireAgents(toLeave: all.filter { !defects.contains($0) }, of: repair[.acceptChanges])
    note(defects)
    repair.untouched = refusals.nilIfEmpty
    repair.mismatches = defects.filter { !$0.isInBaseline || $0.kubernetesVersion != nil }.nilIfEmpty
    repair.consequences += defects.map { "\($0.sentence); \(Self.consequence(ofAccepting: $0))" }
    if let version = defects.compactMap(\.kubernetesVersion).max() {
      repair.consequences.append(
        "the cluster continues from \(version); for machines that are behind: easel upgrade cluster \(name) --version \(version)"
      )
    }
  }

  private static func consequence(ofAccepting defect: Defect) -> String {
    switch defect.mismatch?.kind {
    case .lowerRevision: "the cluster continues with that data"
    case .removedEncryptionKey: "data and backups that still use the old key cannot be read without it"
    case .otherData where defect.isManifest: "Easel upgrades and restores only an etcd whose data is at /var/lib/etcd"
    default: "a repair will no longer undo that"
    }
  }
}
