package import EaselModel

extension Operation.Verb {
  package static let restoreCluster = Operation.Verb("restore-cluster")
}

extension Workflow {
  /// The backup is unpacked, and the volumes are fetched, before anything is stopped.
  static let restoreCluster = Workflow(
    repair: .restoreCluster, changes: .members, phase: { _ in .provisioning }, admit: { try $0.admitRestore() },
    leftByAbort: { $0.restoredSoFar }, steps: .rebuild)
}

extension WorkflowCommand {
  static let restoreCluster = WorkflowCommand(
    .restoreCluster, summary: "Return a cluster to a backup, on its own hosts, on free ones, or on new machines",
    arguments: [backup], flags: [keepVolumes],
    confirmation: .typedName,
    action: WorkflowAction(key: "T", label: "Restore a backup", title: "Restore {1}", confirm: "Restore"),
    supersedes: true)

  static let keepVolumes = WorkflowFlag(
    name: "keep-volumes", label: "Keep volumes",
    help: "Volumes that still exist keep their data; only lost ones are restored",
    applies: { $0.volumes.contains(where: \.isLocal) })

  private static let backup = WorkflowArgument(
    name: "from", kind: .backup, label: "Backup", help: "The backup to restore (default: the newest good one)"
  ) { cluster, site in
    site.objects[Backup.self].filter { $0.belongs(to: cluster) }.map { ObjectReference($0) }
  }
}

extension DecisionState {
  var restoredSoFar: [String] {
    var sentences: [String] = []
    if case let claims = placedTransfers.map(\.claim), !claims.isEmpty {
      let names = abridged(claims)
      sentences.append("the backup's data is already in \(names), and easel events says where the former data is")
    }
    func hasDone(_ stage: String) -> Bool { machines.values.contains { succeeded(item: $0.name, stage: stage) } }
    let isEtcdRestored = hasDone("rebuild-etcd") || hasDone("initialize")
    if hasDone("stop-control-plane"), !isEtcdRestored {
      sentences.append("control planes are stopped, and etcd was not restored: restore again, or repair the cluster")
    }
    if isEtcdRestored, !transfers.isEmpty, !succeeded(item: cluster?.name ?? "", stage: "bind-volumes") {
      sentences.append(
        "volumes are tied to the nodes that they had in the backup: restore again if one has moved since")
    }
    return sentences
  }
}
