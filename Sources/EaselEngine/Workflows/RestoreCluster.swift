package import EaselModel

extension Operation.Verb {
  package static let restoreCluster = Operation.Verb("restore-cluster")
}

extension Workflow {
  /// The backup is unpacked before anything is stopped.
  static let restoreCluster = Workflow(
    repair: WorkflowCommand(
      .restoreCluster, summary: "Return a cluster to a backup, on its own hosts or on free ones", arguments: [backup],
      confirmation: .typedName,
      action: WorkflowAction(key: "T", label: "Restore a backup", title: "Restore {1}", confirm: "Restore"),
      supersedes: true),
    changes: .members, phase: { _ in .provisioning }, admit: { try $0.admitRestore() }, steps: .rebuild)

  private static let backup = WorkflowArgument(
    name: "from", kind: .backup, label: "Backup", help: "The backup to restore (default: the newest good one)"
  ) { cluster, site in
    site.objects[Backup.self].filter { $0.belongs(to: cluster) }.map { ObjectReference($0) }
  }
}
