package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let changeCluster = Operation.Verb("change-cluster")
}

extension Workflow {
  /// A change of several parts: hosts are there first, then settings, then versions, then more members, then fewer.
  static let changeCluster = Workflow(
    .changeCluster, changes: .members,
    phase: { $0.changesVersion ? .upgrading : $0.changesOnlySettings ? .running : .scaling },
    steps: [
      .fetchContent,
      .chooseHosts,
      .checkCluster,
      .configureControlPlanes, .encryptSecrets,
      .configureWorkers,
      .restartDNS,
      .upgradeHostAgents(while: \.isUpgradeBackupDue),
      .backupEtcd,
      .stageContent, .stepEtcd,
      .upgradeControlPlanes,
      .upgradeWorkers,
      .preflight,
      .probeNetwork,
      .prepareHosts,
      .joinControlPlanes,
      .joinWorkers,
      .chooseRemovals,
      .removeMachines,
      .connectMembers,
      .describeNodes,
      .restoreCordons,
      .waitReady,
      .publishDefinition,
      .packAgent,
      .provideNeeds,
      .importImages,
      .installAgent,
      .installAddOns,
      .waitForPodNetwork,
      .checkWorkloads,
    ])
}
