package import EaselModel

extension TaskVerb {
  /// Save a snapshot of etcd and the PKI on the control-plane host.
  package static let backup = TaskVerb("backup")
}

package struct BackupResult: TaskData {
  /// Its name on the host and in the site.
  package var backup: String
  /// Nil while the copy has not left the host.
  package var backupBytes: Quoted<Int64>?

  package init(backup: String, backupBytes: Quoted<Int64>?) {
    (self.backup, self.backupBytes) = (backup, backupBytes)
  }
}

extension TaskDefinition<NoInput, BackupResult> {
  package static let backup = TaskDefinition(
    .backup, words: "back up etcd and keys of", impact: .none, timeLimitSeconds: 300,
    simulation: Simulation((5, 2)),
    plan: Plan(title: { "back up \($0.clusterName) on \($0.here)" }, steps: { $0.backup() }),
    read: { try $0.noteBackup() },
    succeeded: { task, status in
      var version: KubernetesVersion?
      status.updateCluster {
        // The context has the version of the spec, which an upgrade has already raised.
        version = $0.status.kubernetesVersion
        ($0.status.backedUpAt, $0.status.backedUpVersion) = (task.endedAt, version)
      }
      // Where the copy has not left the host, there is no size.
      guard let cluster = task.context?.clusterName, let name = task.result?.backup,
        let size = task.result?.backupBytes?.value
      else { return }
      var spec = Backup.Spec(cluster: cluster, takenAt: task.endedAt)
      (spec.clusterUID, spec.kubernetesVersion) = (task.context?.clusterUID, version)
      status.add(
        Backup(
          metadata: Metadata(name: name, uid: UID("backup-\(name)"), createdAt: task.endedAt), spec: spec,
          status: .init(sizeBytes: size)))
    })
}
