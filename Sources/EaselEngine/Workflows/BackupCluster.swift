package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let backupCluster = Operation.Verb("backup-cluster")
}

extension Workflow {
  /// It does not check the cluster first: one that is unhealthy needs its backup most.
  static let backupCluster = Workflow(
    WorkflowCommand(
      .backupCluster, summary: "Save a snapshot of etcd and the cluster's keys in the site", arguments: [source],
      confirmation: .none,
      action: WorkflowAction(key: "B", label: "Back up etcd and the keys", title: "Back up {1}", confirm: "Back up")),
    steps: [
      .upgradeHostAgents { !$0.succeeded(item: $0.cluster?.name ?? "", stage: saveSnapshot.name) },
      WorkflowStep("backup-etcd", "Back up etcd", items: { Item.cluster($0) }, [saveSnapshot]),
    ])

  private static let source = WorkflowArgument(
    name: "from", kind: .machine, label: "Control plane",
    help: "The machine that takes the snapshot (default: the first that responds)"
  ) { cluster, site in
    site.machines.filter { $0.spec.cluster.uid == cluster.uid && $0.isControlPlane && $0.status.joinedAt != nil }.map {
      ObjectReference($0)
    }
  }

  private static let saveSnapshot = Stage(
    name: "backup", title: "saving etcd and the keys",
    isDone: { state, item in state.succeeded(item: item.name, stage: "backup") },
    gate: { state, _ in BackupSchedule.waitForPrevious(in: state) },
    act: { state, _ in
      guard let machine = state[source].map({ state.machines[$0.uid] }) ?? state.speaker() else {
        return .blocked(Block("NoControlPlane", "no control-plane machine is available", needsOperator: true))
      }
      return state.hostGate(.machine(machine), needsOperator: true).map(Act.blocked)
        ?? state.request(.backup, on: machine)
    })
}
