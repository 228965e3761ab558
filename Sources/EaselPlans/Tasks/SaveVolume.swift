package import EaselModel

extension TaskVerb {
  /// Copy a volume from its node to the site's targets.
  package static let saveVolume = TaskVerb("save-volume")
  /// Fail if a volume was written on its node since it was copied.
  package static let confirmCopy = TaskVerb("confirm-copy")
}

package struct SaveVolumeInput: TaskInput {
  package var cluster: ObjectReference
  package var volume: ObservedVolume
  /// The backup of etcd that it belongs to.
  package var backup: String?
  /// Whether the older backups of the cluster's volumes are deleted afterwards.
  package var cleansUp = false
  /// Whether its node is leaving, and was drained. Only then does the task fail if the volume is not saved.
  package var isMove = false

  package init(cluster: ObjectReference, volume: ObservedVolume) {
    self.cluster = cluster
    self.volume = volume
  }

  /// Without its status.
  package func backup(at time: Timestamp, mode: Volume.Mode) -> VolumeBackup {
    let name = VolumeBackup.name(ofClaim: volume.title, in: cluster.name, at: time)
    var spec = VolumeBackup.Spec(
      cluster: cluster, claim: volume.title, volume: volume.name, node: volume.node ?? "", path: volume.path ?? "",
      takenAt: time, mode: mode)
    spec.backup = backup
    return VolumeBackup(metadata: Metadata(name: name, uid: cluster.uid.derived(name), createdAt: time), spec: spec)
  }
}

package struct SaveVolumeResult: TaskData {
  /// Nil if no target has it.
  package var backup: VolumeBackup?
  /// Why it is not at every target.
  package var error: String?
  /// The older backups that were deleted, or why none was.
  package var deleted: [UID]?
  package var cleanUpError: String?
  /// What a target has lost of earlier backups.
  package var damage: String?
  /// Whether damaged data was taken out of a target after the copies, so that those of the other volumes may lack it too.
  package var affectsOthers: Bool?
  /// The node's clock before the copy.
  package var hostTime: String?

  package init() {}
}

extension TaskDefinition<SaveVolumeInput, SaveVolumeResult> {
  /// One volume that fails must not keep the others from being saved, so the failure is in its result.
  package static let saveVolume = TaskDefinition(
    .saveVolume, words: "back up the volume", impact: .none, isCancellable: true, timeLimitSeconds: 7 * 86_400,
    simulation: Simulation((10, 5)),
    risk: { task, _ in
      guard let input = task.input as? SaveVolumeInput, !input.isMove else { return "" }
      return input.volume.mode.words
    },
    succeeded: { task, status in
      guard let volume = task.input?.volume, let result = task.result else { return }
      status.updateCluster { $0.noteAttempt(toSave: volume.name, result, at: task.endedAt) }
      for uid in result.deleted ?? [] { status.delete(.volumeBackup, uid) }
      if let damage = result.damage { status.clusterEvent("TargetDamaged", damage) }
      guard let backup = result.backup else { return }
      status.add(Record(backup))
      let message =
        "volume \(volume.title) (\(backup.status.sizeBytes.asBytes)) was copied "
        + "to \(backup.status.targets.joined(separator: ", ")) \(backup.spec.mode.words)"
      status.clusterEvent("VolumeSaved", message)
    })
}

package struct ConfirmCopyInput: TaskInput {
  package var transfer: Operation.VolumeTransfer
  /// From the result of the copy.
  package var hostTime: String?

  package init(transfer: Operation.VolumeTransfer, hostTime: String?) {
    self.transfer = transfer
    self.hostTime = hostTime
  }
}

extension TaskDefinition<ConfirmCopyInput, NoResult> {
  package static let confirmCopy = TaskDefinition(
    .confirmCopy, words: "look for later writes to", impact: .none, isCancellable: true, timeLimitSeconds: 3600,
    risk: { _, _ in "stops its containers if the kubelet is down" })
}

extension Cluster {
  package mutating func noteAttempt(toSave volume: String, _ result: SaveVolumeResult, at time: Timestamp) {
    var record = status.volumeRecord ?? VolumeRecord()
    var attempt = VolumeRecord.Attempt(endedAt: time)
    attempt.savedAt = result.backup == nil ? record.attempts[volume]?.savedAt : time
    attempt.error = result.error
    attempt.cleanUpError = result.cleanUpError
    attempt.damage = result.damage
    attempt.wasChanging = result.backup?.status.wasChanging
    let present = Set(volumes.map(\.name))
    record.attempts = record.attempts.filter { present.contains($0.key) }
    for (name, other) in record.attempts where result.affectsOthers == true && !other.hasFailed {
      record.attempts[name]?.error = result.damage
      // Without another target, it counts as failed, so that the schedule takes it again.
      if result.backup == nil { record.attempts[name]?.endedAt = time }
    }
    record.attempts[volume] = attempt
    status.volumeRecord = record
    // A poll gives up on a folder with millions of files.
    if let index = volumes.firstIndex(where: { $0.name == volume && $0.usedBytes == nil }) {
      status.observed?.volumes?[index].usedBytes = result.backup?.status.sizeBytes
    }
  }
}
