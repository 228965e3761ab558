package import EaselModel
internal import EaselPlans

/// Backups of clusters in controller mode, and what is done with them.
extension ClusterAPIPlatform {
  static let backupCluster = Workflow(.backupCluster, steps: [.task("Back up etcd", saveSnapshot)])

  /// A creation with the same authorities and endpoint, in which the backup takes the place of the installation of Cluster API.
  static let restoreCluster = Workflow(
    repair: .restoreCluster, changes: .members, phase: { _ in .provisioning },
    admit: { request in
      try request.admitBackup()
      request.repair.stillFailing = nil
      request.repair.consequences += [
        "every machine is deleted with the data on its own disk, before the first new one starts; volumes in the environment stay",
        "if the cluster does not respond, machines that the site has never seen stay in the environment, where you must delete them",
      ]
    },
    steps: [
      .checkAccount,
      .task("Delete the former machines", .task(.reclaimMachines, "deleting the machines")),
      .createFirstObjects,
      .firstControlPlane,
      .installNetwork,
      .task("Load the backup", .task(.restoreSnapshot, "loading the backup")),
      .pivot,
      .task(
        "Renew the backup's credentials",
        .task(
          .updateCredentials, "writing the account's credentials", skip: .stage("add-ons may keep those of the backup"))
      ),
      .deliverAgent,
      .handOver,
      .fullControlPlane,
      .workerPools,
      .installLayers,
    ])

  private static var saveSnapshot: Stage {
    var stage = Stage.task(.saveSnapshot, "saving etcd and the keys") { _ in
      BackupInput(members: [], requiresQuorum: true)
    }
    stage.gate = { state, _ in BackupSchedule.waitForPrevious(in: state) }
    return stage
  }
}

extension Operation {
  /// Whether it grows a cluster from its first control plane.
  package var buildsCluster: Bool { [.createCluster, .restoreCluster].contains(spec.verb) }
}
