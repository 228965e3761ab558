internal import EaselModel
internal import EaselPlans

/// Backs up the volumes of a cluster after each scheduled backup of etcd, one after another. Alone writes the attempts in
/// `status.volumeRecord` while no operation runs.
///
/// A volume is also due if that backup is late or has failed. One that was not saved is tried again after an hour. An operation
/// cancels the copy that is running; restic does not send its data twice.
struct VolumeSchedule {
  static let name = "back-up-volumes"
  private static let retrySeconds = 3600.0

  static func reconcile(_ state: DecisionState) {
    guard let cluster = state.cluster, state.site.restoredFrom == nil else { return }
    let isQuiet = state.operation.map { $0.status.phase.isFinal || $0.heldAt != nil } ?? true
    let last = state.lastTask(of: name)
    if let last, !last.status.state.isFinal {
      if !isQuiet { Attempts(state: state).cancel(last) }
      return
    }
    guard isQuiet, state.site.spec.backupHours > 0, cluster.status.conditions[Host.owned]?.status != .no,
      state.lastTask(of: BackupSchedule.name)?.status.state.isFinal ?? true
    else { return }
    if let last { state.noteFailure(of: last) }
    var due = state.volumesToSave.filter { dueTime(of: $0, in: state) <= state.now }
    guard !due.isEmpty, state.freshObservation(after: .zero) != nil else { return }
    due.removeAll(where: state.noteObstacle)
    guard let volume = due.first else { return }
    let record = cluster.status.volumeRecord
    let follows = record?.attempts[volume.name]?.savedAt ?? volume.createdAt < record?.scheduledAt ?? .zero
    guard
      let request = state.saveRequest(volume, backup: follows ? record?.scheduledBackup : nil, cleansUp: due.count == 1)
    else { return }
    state.start(request, item: volume.title, stage: "save-volume", attempt: 1, for: name, "backing up the volume")
  }

  private static func dueTime(of volume: ObservedVolume, in state: DecisionState) -> Timestamp {
    let record = state.cluster?.status.volumeRecord
    let attempt = record?.attempts[volume.name]
    let last = attempt?.endedAt ?? volume.createdAt
    let interval = Double(state.site.spec.backupHours) * 3600
    // After a clock was set back, the last attempt is in the future.
    if last < min(record?.scheduledAt ?? .zero, state.now) || attempt?.endedAt ?? .zero > state.now.adding(seconds: 60)
    {
      return .zero
    }
    return last.adding(seconds: attempt?.hasFailed == true ? retrySeconds : interval + retrySeconds)
  }
}

extension Cluster {
  /// Those that a backup includes.
  func volumesToSave(at site: Site) -> [ObservedVolume] {
    site.spec.includesVolumes && !isWatched ? volumes.filter(\.isIncluded) : []
  }
}

extension DecisionState {
  var volumesToSave: [ObservedVolume] { cluster?.volumesToSave(at: site) ?? [] }

  func host(of volume: ObservedVolume) -> Host? {
    machines.values.first { $0.spec.nodeName == volume.node }.flatMap(host(of:))
  }

  /// Why a volume cannot be saved now; nil if it can.
  func obstacle(toSaving volume: ObservedVolume) -> String? {
    guard let host = host(of: volume) else { return "its node \(volume.node ?? "") is no member of the cluster" }
    return host.status.phase == .ready ? volume.problem : host.silence
  }

  /// Records a failed attempt if the volume's node cannot even try.
  ///
  /// - Returns: whether it cannot.
  func noteObstacle(toSaving volume: ObservedVolume) -> Bool {
    guard let obstacle = obstacle(toSaving: volume) else { return false }
    note(obstacle, about: volume, at: now)
    return true
  }

  /// A task that has failed has no result that would record it.
  func noteFailure(of task: DurableTask) {
    guard task.status.state == .failed, let volume = (task.input as? SaveVolumeInput)?.volume,
      let end = task.status.finishedAt, cluster?.status.volumeRecord?.attempts[volume.name]?.endedAt ?? .zero < end,
      cluster?.volumes.contains(where: { $0.name == volume.name }) == true
    else { return }
    note(task.status.failure?.message ?? "", about: volume, at: end)
  }

  private func note(_ error: String, about volume: ObservedVolume, at time: Timestamp) {
    var result = SaveVolumeResult()
    result.error = error
    updateCluster { $0.noteAttempt(toSave: volume.name, result, at: time) }
  }

  func saveRequest(_ volume: ObservedVolume, backup: String?, cleansUp: Bool, isMove: Bool = false) -> TaskRequest? {
    guard let cluster, let host = host(of: volume) else { return nil }
    var input = SaveVolumeInput(cluster: ObjectReference(cluster), volume: volume)
    input.backup = backup
    input.cleansUp = cleansUp
    input.isMove = isMove
    return TaskRequest(.saveVolume, input, on: .host(ObjectReference(host)))
  }
}
