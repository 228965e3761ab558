package import EaselModel

extension Operation.Verb {
  package static let upgradeCluster = Operation.Verb("upgrade-cluster")
}

extension Workflow {
  /// Save, stage everywhere while the old version runs, control planes serially, workers in waves.
  static let upgradeCluster = Workflow(
    .upgradeCluster, changes: .definition, phase: { _ in .upgrading },
    permanent: { _, _, _ in ["Kubernetes cannot be downgraded"] },
    steps: [
      .fetchContent,
      .checkCluster,
      .upgradeHostAgents(while: \.isUpgradeBackupDue),
      .backupEtcd,
      .stageContent, .stepEtcd,
      .upgradeControlPlanes,
      .upgradeWorkers,
      .restoreCordons,
      .waitReady,
      .publishDefinition,
      .packAgent,
      .provideNeeds,
      .importImages,
      .installAgent,
      .checkWorkloads,
    ])
}
