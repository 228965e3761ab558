internal import EaselModel
internal import EaselPlans

/// Backups of clusters in controller mode, and what is done with them.
extension ClusterAPIPlatform {
  static let backupCluster = Workflow(.backupCluster, steps: [.task("Back up etcd", saveSnapshot)])

  private static var saveSnapshot: Stage {
    var stage = Stage.task(.saveSnapshot, "saving etcd and the keys") { _ in
      BackupInput(members: [], requiresQuorum: true)
    }
    stage.gate = { state, _ in BackupSchedule.waitForPrevious(in: state) }
    return stage
  }
}
