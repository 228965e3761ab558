internal import EaselModel
internal import EaselPlans

/// The part of `easel backup cluster` that is about volumes.
extension WorkflowStep {
  static let saveVolumes = WorkflowStep(
    "backup-volumes", "Back up the volumes", items: { $0.volumesToSave.map { Item(name: $0.title) } },
    expected: { !$0.volumesToSave.isEmpty },
    [
      Stage(
        name: "save-volume", title: "backing up the volume", skip: .item("the backup fails without it"),
        isDone: { state, item in state.volumeToSave(item).map { state.attempt(toSave: $0) != nil } ?? true },
        act: { state, item in
          guard let volume = state.volumeToSave(item), !state.noteObstacle(toSaving: volume) else { return .done }
          let isLast =
            state.volumesToSave.count { state.attempt(toSave: $0) == nil && state.obstacle(toSaving: $0) == nil } == 1
          let etcd = state.attempts(item: state.cluster?.name ?? "", stage: "backup").last
          let backup = etcd.flatMap(TaskDefinition.backup.result)?.backup
          return state.saveRequest(volume, backup: backup, cleansUp: isLast).map(Act.task) ?? .done
        },
        remark: { state, name in
          let attempt = state.volumeToSave(Item(name: name)).flatMap(state.attempt(toSave:))
          return attempt?.error == nil ? nil : attempt?.hasFailed == true ? "NOT SAVED" : "not saved everywhere"
        })
    ])
}

extension Stage {
  /// A claim can be newer than the last poll.
  static let listVolumes = Stage(
    name: "list-volumes", title: "listing the volumes", sticky: true,
    isDone: { state, _ in
      !state.site.spec.includesVolumes
        || state.cluster?.status.observedAt ?? .zero > state.operation?.spec.requestedAt ?? .zero
    },
    act: { state, _ in
      state.lookAtCluster()
      return .blocked(.waiting("listing the volumes"))
    })
}

extension DecisionState {
  fileprivate func volumeToSave(_ item: Item) -> ObservedVolume? { volumesToSave.first { $0.title == item.name } }

  /// The one of the running operation; nil before its end.
  fileprivate func attempt(toSave volume: ObservedVolume) -> Cluster.VolumeRecord.Attempt? {
    let attempt = cluster?.status.volumeRecord?.attempts[volume.name]
    if succeeded(item: volume.title, stage: "save-volume") { return attempt }
    guard let attempt, let start = operation?.status.startedAt else { return nil }
    return attempt.hasFailed && attempt.endedAt > start && attempt.endedAt <= now ? attempt : nil
  }

  /// Why a backup whose steps have ended counts as failed; nil if every volume is at every target.
  var unsavedVolumes: String? {
    guard site.spec.includesVolumes, let observed = cluster?.status.observed else { return nil }
    var problems = volumesToSave.compactMap { volume -> String? in
      guard let attempt = attempt(toSave: volume) else { return "volume \(volume.title) was skipped" }
      return attempt.error.map {
        "volume \(volume.title) was \(attempt.hasFailed ? "not saved" : "not saved everywhere"): \($0)"
      }
    }
    let canList = standingControlPlanes.allSatisfy { host(of: $0)?.handlesVolumes(in: site) == true }
    if observed.apiHealthy, canList, observed.volumes == nil || observed.hasOldVolumes == true {
      problems.append("the volumes could not be listed; for the cause: easel diagnose \(cluster?.name ?? "")")
    }
    guard !problems.isEmpty else { return nil }
    let more = problems.count > 3 ? ["and \(problems.count - 3) more"] : []
    return "etcd was saved, but " + (problems.prefix(3) + more).joined(separator: "; ")
  }
}
