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
        "accept-changes", "Record the present state", machines: { $0.machines(needing: .acceptChanges) },
        [
          .task("accept-changes", "recording its state", skip: .item("its changes are still reported")) {
            $0.request(.acceptChanges, on: $1)
          }
        ]),
      .confirmRestored.renamed("confirm-accepted") { _ in true },
    ])
}

extension RepairRequest {
  fileprivate mutating func admitAcceptance() throws {
    let observed = try observation()
    let defects = observed.defects(.missing, .changed, .lost, .foreignManifest)
    guard !defects.isEmpty else {
      throw EaselError(
        .refused, .nothingToAccept, "no file or object of cluster \(name) was changed by hand",
        advice: "see: \(easel: "diagnose \(name)")")
    }
    let speaker = controlPlanes.first { observed.probe(of: $0.spec.nodeName)?.isServing == true }
    repair[.acceptChanges] = machines.filter { machine in
      defects.contains { $0.node == machine.spec.nodeName || $0.node == nil && machine.uid == speaker?.uid }
    }.map(\.name)
    note(defects)
    repair.consequences += defects.map { "\($0.sentence); a repair will no longer undo that" }
  }

  /// Records what the operation must end.
  mutating func note(_ defects: [ClusterObservation.Defect]) {
    var items = repair.items ?? [:]
    for defect in defects {
      items[machines.first { $0.spec.nodeName == defect.node }?.name ?? name, default: []].append(defect.subject)
    }
    repair.items = items.isEmpty ? nil : items
  }
}
