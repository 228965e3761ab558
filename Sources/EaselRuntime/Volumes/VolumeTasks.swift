import EaselAgentProtocol
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess

/// The tasks that back up and restore volumes.
extension HostTask {
  static let saveVolume = HostTask(verb: .saveVolume) { run in
    let result = try await VolumeSaver.save(TaskDefinition.saveVolume.input(of: run.task), run)
    return Completion(outcome: DurableTask.Outcome(facts: TaskValue(result)))
  }

  static let confirmCopy = HostTask(verb: .confirmCopy) { run in
    let context = try await VolumeContext(run)
    let input = try TaskDefinition.confirmCopy.input(of: run.task)
    let (volume, path) = (input.transfer.volume, input.transfer.path)
    let isUnused = try await context.ask(.release(volume: volume, path: path), Bool.self)
    let report = try await context.ask(
      .describe(path: path, changedAfter: input.hostTime, measures: false), VolumeFolderReport.self)
    guard !isUnused || report.hasChanged == true else { return Completion(outcome: DurableTask.Outcome()) }
    throw DurableTask.Failure(
      code: ErrorCode.volumeNotSaved.text,
      message: isUnused
        ? "the volume was written on \(run.host.name) after its copy; abort, remove the new machine if it has joined, and replace the old one again"
        : "a pod on \(run.host.name) still uses the volume, so its copy may lack writes; stop that pod, or abort",
      retryable: false)
  }

  static let fetchVolume = HostTask(verb: .fetchVolume) { run in
    let context = try await VolumeContext(run)
    try await run.requireMembership(context.client)
    // A host that was reinstalled has no owner before its first plan. One of another site refuses this.
    _ = try await context.client.adopt(run.fence)
    for volume in try TaskDefinition.fetchVolume.input(of: run.task).volumes { try await context.fetch(volume) }
    return Completion(outcome: DurableTask.Outcome())
  }

  static let placeVolumes = HostTask(verb: .placeVolumes) { run in
    let client = try await run.session.client()
    try await run.requireMembership(client)
    let report = try await run.send(TaskDefinition.placeVolumes.input(of: run.task).placePlan(), over: client)
    return Completion(
      outcome: DurableTask.Outcome(facts: TaskValue(PlacedResult(report: report.outputs["kept"] ?? ""))))
  }

  static let discardVolumes = HostTask(verb: .discardVolumes) { run in
    let context = try await VolumeContext(run)
    for volume in try TaskDefinition.discardVolumes.input(of: run.task).volumes {
      try await context.ask(.discardRestore(path: volume.path), Bool.self)
    }
    return Completion(outcome: DurableTask.Outcome())
  }
}

extension VolumeContext {
  /// From the first target that has it. A target can have got another name since, so the present ones are tried too.
  fileprivate func fetch(_ volume: Operation.VolumeTransfer) async throws {
    guard
      let backup = try run.store.read({ try $0.record(.volumeBackup, name: volume.backup ?? "") })?.as(
        VolumeBackup.self)
    else { throw EaselError(.failed, .volumeNotRestored, "the site no longer has the backup \(volume.backup ?? "")") }
    let restic = try await restic(for: backup.spec.cluster, key: backup.status.key)
    var errors: [String] = []
    for name in backup.status.targets + targets.filter({ !backup.status.targets.contains($0) }) {
      let places: [VolumeTarget]
      do { places = try await open(name, writes: false) } catch {
        errors.append("\(name): \(error.volumeMessage)")
        continue
      }
      defer { onOwnThread { for place in places { place.close() } } }
      for place in places {
        guard let error = try await fetch(backup, to: volume.path, from: place, restic) else { return }
        errors.append("\(place.label): \(error)")
      }
    }
    _ = try? await ask(.discardRestore(path: volume.path), Bool.self)
    throw EaselError(.failed, .volumeNotRestored, errors.joined(separator: "; "))
  }

  /// - Returns: what is wrong with the target or its snapshot; nil after a success.
  private func fetch(_ backup: VolumeBackup, to path: String, from target: VolumeTarget, _ restic: Restic) async throws
    -> String?
  {
    let parts = backup.status.folder.split(separator: "/")
    let partial = try await ask(.beginRestore(path: path, bytes: backup.status.sizeBytes), String.self)
    // With its parent as the top, the folder itself gets its owner and its mode.
    let snapshot = "latest:/" + parts.dropLast().joined(separator: "/")
    do {
      try await restic.run(
        ["restore", snapshot, "--tag", backup.name, "--sparse", "--target", partial], at: target, writes: false
      ) {
        run.show("fetching from \(target.label)", line: "\($0.asBytes) written")
      }
    } catch {
      try Task.checkCancellation()
      return error.volumeMessage
    }
    try await ask(.endRestore(path: path, name: String(parts.last ?? "")), Bool.self)
    return nil
  }
}
