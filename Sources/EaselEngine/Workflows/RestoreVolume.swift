package import EaselModel

extension Operation.Verb {
  package static let restoreVolume = Operation.Verb("restore-volume")
}

extension Workflow {
  static let restoreVolume = Workflow(
    repair: WorkflowCommand(
      .restoreVolume, summary: "Return one volume to a backup, and keep what that replaces", subject: .volume,
      arguments: [volumeBackup],
      action: WorkflowAction(label: "Restore this volume", title: "Restore {1}", confirm: "Restore")),
    admit: { try $0.admitVolumeRestore() },
    failure: { $0.placedTransfers.isEmpty ? "the volume was not restored, as a step was skipped" : nil },
    leftByAbort: { $0.restoredSoFar },
    steps: [.fetchContent, .fetchVolumes, .placeVolumes, .bindVolumes])

  private static let volumeBackup = WorkflowArgument(
    name: "from", kind: .volumeBackup, label: "Backup",
    help: "The backup of a volume (default: the newest of this claim)"
  ) { cluster, site in
    site.objects[VolumeBackup.self].filter { $0.spec.cluster.uid == cluster.uid }.map { ObjectReference($0) }
  }
}
