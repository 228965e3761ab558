package import EaselModel

extension Operation.Verb {
  package static let backupCluster = Operation.Verb("backup-cluster")
}

extension Workflow {
  /// A cluster that has lost its quorum can be backed up too, as it may have nothing else. That backup is marked.
  static let backupCluster = Workflow(
    WorkflowCommand(
      .backupCluster, summary: "Save etcd, the cluster's keys and the volumes on its nodes", role: .operator,
      arguments: [source],
      confirmation: .none,
      action: WorkflowAction(
        key: "B", label: "Back up etcd, keys and volumes", title: "Back up {1}", confirm: "Back up")),
    failure: \.unsavedVolumes,
    steps: [
      .upgradeHostAgents { !$0.succeeded(item: $0.cluster?.name ?? "", stage: saveSnapshot.name) },
      WorkflowStep("backup-etcd", "Back up etcd", items: { Item.cluster($0) }, [saveSnapshot, .listVolumes]),
      .fetchContent,
      .saveVolumes,
    ])

  private static let source = WorkflowArgument(
    name: "from", kind: .machine, label: "Control plane",
    help: "The machine that takes the snapshot (default: the first that has all keys and data)"
  ) { cluster, site in
    site.machines.of(cluster.uid).filter { $0.isControlPlane && $0.status.joinedAt != nil }.map {
      ObjectReference($0)
    }
  }

  private static let saveSnapshot = Stage(
    name: "backup", title: "saving etcd and the keys",
    isDone: { state, item in state.succeeded(item: item.name, stage: "backup") },
    gate: { state, _ in
      // The quorum may have come back while no engine ran.
      if state.cluster?.status.observed?.hasQuorum == false,
        state.observation(after: state.operation?.spec.requestedAt ?? .zero) == nil
      {
        return .waiting("checking the quorum")
      }
      return BackupSchedule.waitForPrevious(in: state)
    },
    act: { state, item in
      state.takeBackup(
        for: item, on: state[source].flatMap { state.machines[$0.uid] },
        requiresQuorum: state.cluster?.status.observed?.hasQuorum != false)
    })
}
