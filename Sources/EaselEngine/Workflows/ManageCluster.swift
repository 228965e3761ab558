package import EaselModel

extension Operation.Verb {
  package static let manageCluster = Operation.Verb("manage-cluster")
  package static let releaseCluster = Operation.Verb("release-cluster")
}

extension Workflow {
  /// For a cluster that is watched. Nothing restarts.
  static let manageCluster = Workflow(
    .manageCluster,
    steps: [
      .fetchContent,
      .backupBeforeManaging,
      .recordSettings,
      .manageHosts,
      .readMemberFiles { _ in true },
      .endWatching,
      .publishDefinition,
      .checkWithoutRestart,
    ])

  /// Forgets a cluster that someone else has created, which keeps running.
  static let releaseCluster = Workflow(
    .releaseCluster, permanent: leftBehind,
    steps: [
      .reachHosts,
      .releaseObjects,
      .releaseHosts,
      .forgetAdopted,
    ])

  @Sendable private static func leftBehind(_ operation: Operation, _ cluster: Cluster?, _: SiteSnapshot) -> [String] {
    let site = "the site no longer observes or backs up \(operation.spec.target.name); its backups stay"
    guard cluster?.isWatched == false else { return [site] }
    return [
      site, "the kubelet and kubeadm in /usr/local/bin stay in use, and so do the kubelet's unit and /etc/easel",
      "give kubeadm --patches /etc/easel/patches in each upgrade and join, or these settings are lost",
    ]
  }
}
