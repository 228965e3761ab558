internal import EaselModel
internal import EaselPlans

/// Simulated volumes have a size and a node, and no data.
extension SimulatedWorld {
  mutating func handleVolumes(_ task: SimulatedHost.Running, on host: SimulatedHost, at time: Timestamp)
    throws(TaskFailure)
    -> TaskValue
  {
    let targetError = host.owner.flatMap { clusters[$0]?.targetError }
    switch task.verb {
    case .saveVolume:
      guard let input = try? task.volumes?.decode(SaveVolumeInput.self) else { return .empty }
      if let targetError, input.isMove { throw TaskFailure("VolumeNotSaved", targetError, retryable: false) }
      var result = SaveVolumeResult()
      result.error = targetError
      guard targetError == nil else { return TaskValue(result) }
      result.backup = input.backup(at: time, mode: input.isMove ? .stopped : input.volume.mode)
      result.backup?.status.sizeBytes = input.volume.usedBytes ?? 0
      result.backup?.status.targets = ["simulated"]
      return TaskValue(result)
    case .fetchVolume:
      if let targetError { throw TaskFailure("VolumeNotRestored", targetError, retryable: false) }
    case .placeVolumes: return TaskValue(PlacedResult())
    default:
      if let failure = needsAPI(task) { throw failure }
      let transfers = (try? task.volumes?.decode(TransferInput.self))?.volumes ?? []
      edit(cluster: task.cluster ?? "") { cluster in
        cluster.volumes = cluster.volumes?.map { volume in
          guard let transfer = transfers.first(where: { $0.volume == volume.name }) else { return volume }
          var volume = volume
          volume.node = transfer.host
          volume.isMissing = nil
          return volume
        }
      }
    }
    return .empty
  }
}
