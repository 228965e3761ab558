package import EaselHostPlan
package import EaselModel

extension TaskVerb {
  /// Save a snapshot of etcd and the PKI on the control-plane host.
  package static let backup = TaskVerb("backup")
  /// The same in controller mode, through the cluster's API.
  package static let saveSnapshot = TaskVerb("save-snapshot")
}

/// Its fields are nil in the tasks of earlier releases.
package struct BackupInput: TaskInput {
  /// The nodes that etcd should have as its members.
  package var members: [String]?
  package var requiresQuorum: Bool?
  /// True before an automatic operation.
  package var isPrecaution: Bool?

  package init(members: [String], requiresQuorum: Bool) {
    (self.members, self.requiresQuorum) = (members, requiresQuorum)
  }

  package func validate() throws { try ContextCheck.check(nodes: members ?? [], "members") }
}

package struct BackupResult: TaskData {
  /// Its name on the host and in the site.
  package var backup: String
  /// Nil while the copy has not left the host.
  package var backupBytes: Quoted<Int64>?

  package init(backup: String, backupBytes: Quoted<Int64>?) {
    (self.backup, self.backupBytes) = (backup, backupBytes)
  }

  package static func name(for cluster: String, at time: Timestamp) -> String {
    "\(time.description.prefix(19).filter { !"-:".contains($0) })Z-\(cluster)"
  }

  /// Deletes the host's copy: the site has rejected it, or only watches the cluster.
  package func discardPlan() throws -> HostPlan {
    try HostPlan(
      title: "discard backup \(backup)",
      steps: [PlanStep("discard", "Remove the host's copy", .remove(["\(Paths.backups)/\(backup)"]))])
  }
}

extension TaskDefinition<BackupInput, BackupResult> {
  package static let backup = TaskDefinition(
    .backup, words: "back up etcd and keys of", impact: .none, timeLimitSeconds: 900,
    simulation: Simulation((5, 2)),
    plan: Plan(title: { context, _ in "back up \(context.clusterName) on \(context.here)" }, steps: { $0.backup($1) }),
    read: { output in
      output.keepMemberFiles()
      return try output.noteBackup()
    },
    succeeded: Self.noteBackup)

  package static let saveSnapshot = TaskDefinition(
    .saveSnapshot, words: "save etcd and keys of", impact: .none, timeLimitSeconds: 900,
    simulation: Simulation((5, 2)), succeeded: Self.noteBackup)

  private static func noteBackup(_ task: FinishedTask<BackupInput, BackupResult>, _ status: any StatusWriter) {
    let hasQuorum = task.input?.requiresQuorum != false
    var version: KubernetesVersion?
    var volumes: [ObservedVolume] = []
    var owner = (name: task.context?.clusterName, uid: task.context?.clusterUID)
    status.updateCluster {
      owner = ($0.name, $0.uid)
      // The context has the version of the spec, which an upgrade has already raised.
      version = $0.status.kubernetesVersion
      volumes = $0.volumes.filter { $0.isLocal && $0.claim != nil }
      guard hasQuorum else { return }
      $0.status.backedUpAt = task.endedAt
      $0.status.backedUpVersion = version
      $0.status.damagedBackup = nil
    }
    // Where the copy has not left the host, there is no size.
    guard let cluster = owner.name, let name = task.result?.backup,
      let size = task.result?.backupBytes?.value
    else { return }
    var spec = Backup.Spec(cluster: cluster, takenAt: task.endedAt)
    (spec.clusterUID, spec.kubernetesVersion) = (owner.uid, version)
    spec.isPrecaution = task.input?.isPrecaution
    spec.isScheduled = task.hasOperation ? nil : true
    spec.volumes = volumes.isEmpty ? nil : volumes
    var backup = Backup(
      metadata: Metadata(name: name, uid: UID("backup-\(name)"), createdAt: task.endedAt), spec: spec,
      status: .init(sizeBytes: size))
    backup.status.verified = hasQuorum
    status.add(Record(backup))
    status.updateCluster { cluster in
      guard !task.hasOperation, !cluster.volumes.isEmpty, !cluster.isWatched else { return }
      var record = cluster.status.volumeRecord ?? Cluster.VolumeRecord()
      record.scheduledBackup = name
      record.scheduledAt = task.endedAt
      cluster.status.volumeRecord = record
    }
    guard !hasQuorum else { return }
    status.event(
      "BackupWithoutQuorum",
      "backup \(name) was taken without a quorum and may lack the newest data; it is not the default of a restore")
  }
}
