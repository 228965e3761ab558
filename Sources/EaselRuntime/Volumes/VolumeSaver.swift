import EaselAgentProtocol
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess

/// Copies one volume to each of the site's targets. The failure of one target does not affect the others.
final class VolumeSaver {
  /// On snapshots that no backup stands for. Those that a kill has left are deleted with the outdated ones.
  static let unfinishedTag = "unfinished"

  private let context: VolumeContext
  private let input: SaveVolumeInput
  private let restic: Restic
  private var backup: VolumeBackup
  private var result = SaveVolumeResult()
  /// Those that have not failed.
  private var targets: [VolumeTarget] = []
  private var errors: [String] = []
  private var fullTargets: [VolumeTarget] = []
  /// Snapshots that must not stay.
  private var unwanted: [(target: VolumeTarget, id: String)] = []

  static func save(_ input: SaveVolumeInput, _ run: TaskRun) async throws -> SaveVolumeResult {
    var result = SaveVolumeResult()
    do {
      let context = try await VolumeContext(run)
      try await run.requireMembership(context.client)
      let restic = try await context.restic(for: input.cluster, key: context.site.spec.backupKey)
      result = await VolumeSaver(context, input, restic).save()
    } catch { result.error = error.volumeMessage }
    try Task.checkCancellation()
    if let error = result.error { run.log([error]) }
    guard input.isMove, result.backup == nil else { return result }
    throw EaselError(.failed, .volumeNotSaved, result.error ?? "")
  }

  private init(_ context: VolumeContext, _ input: SaveVolumeInput, _ restic: Restic) {
    self.context = context
    self.input = input
    self.restic = restic
    backup = input.backup(at: context.run.task.metadata.createdAt, mode: input.volume.mode)
    backup.status.key = context.site.spec.backupKey
  }

  private func save() async -> SaveVolumeResult {
    var opened = await open(context.targets)
    // A move must not wait for a stick.
    if targets.isEmpty, input.isMove, context.site.spec.backupTargets != nil {
      opened += await open([VolumeBackup.siteTarget])
    }
    var isCopied = false
    do {
      if !targets.isEmpty { try await copy() }
      isCopied = true
    } catch { errors.append(error.volumeMessage) }
    if input.cleansUp, !Task.isCancelled { await scrub() }
    if isCopied, !targets.isEmpty { result.backup = backup }
    for (target, id) in unwanted { _ = try? await restic.run(["forget", id], at: target) }
    let cleaner = RepositoryCleaner(context: context, restic: restic, cluster: input.cluster)
    for target in fullTargets { try? await cleaner.deleteUnusedData(at: target, repacks: false) }
    if input.cleansUp, !Task.isCancelled {
      do { try await cleaner.clean(targets + fullTargets, &result) } catch {
        result.cleanUpError = error.volumeMessage
      }
    }
    _ = try? await onOwnThread { [opened] in for target in opened { target.close() } }
    result.error = errors.isEmpty ? nil : errors.joined(separator: "; ")
    return result
  }

  /// Before the workload is touched.
  ///
  /// - Returns: all that must be closed.
  private func open(_ names: [String]) async -> [VolumeTarget] {
    var opened: [VolumeTarget] = []
    for name in names {
      do { opened += try await context.open(name, writes: true) } catch {
        errors.append("\(name): \(error.volumeMessage)")
      }
    }
    targets = opened
    await onEachTarget { target in
      guard case let count = try await restic.prepare(target), count > 0 else { return }
      result.damage = "\(target.label) has lost \(count) of its files, so older backups there may not be restorable"
    }
    return opened
  }

  /// Damaged data can belong to any backup, also to those that were just taken.
  private func scrub() async {
    await onEachTarget { target in
      context.run.show("reading a sample of \(target.label)")
      guard case let count = try await restic.scrub(target), count > 0 else { return }
      backup.status.targets.removeAll { $0 == target.name }
      result.affectsOthers = true
      result.damage = "\(target.label) had damage in \(count) of its files, so backups there may not be restorable"
      throw EaselError(.failed, .targetFailed, "it had damaged data, which the next backup stores again")
    }
  }

  private func copy() async throws {
    let path = backup.spec.path
    let report = try await context.ask(
      .describe(path: path, changedAfter: nil, volume: input.volume.name), VolumeFolderReport.self)
    (backup.status.folder, backup.status.mountPoint) = (report.folder, report.mountPoint)
    let last = try earlierBackups().first { $0.spec.node == backup.spec.node && $0.spec.path == path }
    try backup.requireDisk(chosen: input.volume.mountPoint, last: last)
    if input.isMove {
      let isUnused = try await context.ask(.release(volume: input.volume.name, path: path), Bool.self)
      backup.spec.mode = isUnused ? .stopped : .running
      return try await takeSnapshots(rereading: true)
    }
    if backup.spec.mode == .stopped { return try await copyStopped() }
    if backup.spec.mode == .command {
      context.run.show("running its command")
      if try await !context.ask(.runCommand(claim: backup.spec.claim), Bool.self) { backup.spec.mode = .stopped }
    }
    try await takeSnapshots(rereading: false)
  }

  /// Of this volume, newest first.
  private func earlierBackups() throws -> [VolumeBackup] {
    let all = try context.run.store.read { try $0.objects(VolumeBackup.self) }
    return VolumeBackup.ofVolume(backup.spec.volume, in: input.cluster.uid, among: all)
  }

  /// The first time, the data is sent while the workload still runs, so that it waits only for the changes.
  private func copyStopped() async throws {
    let earlier = try earlierBackups().first { $0.status.key == backup.status.key }
    await onEachTarget { target in
      guard earlier?.status.targets.contains(target.name) != true else { return }
      unwanted.append((target, try await snapshot(at: target, tags: [Self.unfinishedTag], rereading: false).id))
    }
    guard !targets.isEmpty else { return }
    context.run.show("stopping its workload")
    let pause = try await context.start(
      .pause(claim: backup.spec.claim, volume: input.volume.name, path: backup.spec.path))
    let heartbeat = Task {
      while (try? await pause.process.input.write([10])) != nil { try await Task.sleep(for: .seconds(5)) }
    }
    defer { heartbeat.cancel() }
    let wasRunning = earlier?.spec.mode != .stopped || !unwanted.isEmpty
    var taken: [(target: VolumeTarget, id: String)] = []
    var failure: (any Error)?
    do {
      let hasStopped = try await !pause.process.output.read(upTo: 1).isEmpty
      if hasStopped { taken = try await snapshots(rereading: wasRunning) }
    } catch { failure = error }
    // Its end says whether the workload has stayed stopped.
    do { try await pause.finish() } catch { failure = failure ?? error }
    guard let failure else { return }
    unwanted += taken
    throw failure
  }

  private func takeSnapshots(rereading: Bool) async throws { _ = try await snapshots(rereading: rereading) }

  /// - Parameter rereading: also files that seem unchanged since a copy of the running workload, as a write to mapped memory need not
  ///   change their time.
  private func snapshots(rereading: Bool) async throws -> [(target: VolumeTarget, id: String)] {
    let before = try await context.ask(.describe(path: backup.spec.path, changedAfter: nil), VolumeFolderReport.self)
    result.hostTime = before.time
    var taken: [(target: VolumeTarget, id: String)] = []
    await onEachTarget { target in
      let (id, bytes) = try await snapshot(at: target, tags: [backup.name, backup.spec.claim], rereading: rereading)
      taken.append((target, id))
      if !backup.status.targets.contains(target.name) { backup.status.targets.append(target.name) }
      backup.status.sentBytes = max(backup.status.sentBytes, bytes)
    }
    let after = try await context.ask(
      .describe(path: backup.spec.path, changedAfter: before.time), VolumeFolderReport.self)
    backup.status.sizeBytes = max(0, after.usedBytes ?? 0)
    backup.status.wasChanging = after.hasChanged == true && backup.spec.mode == .running ? true : nil
    return taken
  }

  private func snapshot(at target: VolumeTarget, tags: [String], rereading: Bool) async throws -> (
    id: String, bytes: Int64
  ) {
    let folder = backup.status.folder
    let pattern = folder.map { "*?[\\".contains($0) ? "\\\($0)" : "\($0)" }.joined()
    // The site's clock counts, as it does for what is kept.
    let time = Timestamp.wallClock().description.prefix(19).replacing("T", with: " ")
    // Only a mount point has the work folder of restores inside.
    let exclusion = backup.status.mountPoint == folder ? ["--exclude", pattern + "/.easel"] : []
    let options =
      ["--host", input.cluster.name, "--time", String(time), "--no-scan"] + exclusion
      + tags.flatMap { ["--tag", $0] } + (rereading ? ["--force"] : [])
    do {
      let summary = try await restic.run(["backup"] + options + ["--", folder], at: target) { [run = context.run] in
        run.show("copying to \(target.label)", line: "\($0.asBytes) read")
      }.result
      guard let id = summary.snapshot_id.string, id.allSatisfy(\.isHexDigit) else {
        throw EaselError(.failed, .programFailed, "restic has named no snapshot")
      }
      backup.status.sentBytes += tags == [Self.unfinishedTag] ? Int64(summary.data_added_packed.int ?? 0) : 0
      return (id, Int64(summary.data_added_packed.int ?? 0))
    } catch let failure as Restic.Failure {
      // restic keeps a snapshot that lacks the files that it could not read.
      if let id = failure.output.result.snapshot_id.string, id.allSatisfy(\.isHexDigit) {
        unwanted.append((target, id))
      }
      guard failure.isOfDamagedParent, !rereading else { throw failure }
      return try await snapshot(at: target, tags: tags, rereading: true)
    }
  }

  /// A target that fails takes no further part.
  private func onEachTarget(_ work: (VolumeTarget) async throws -> Void) async {
    var remaining: [VolumeTarget] = []
    for target in targets {
      do {
        try await work(target)
        remaining.append(target)
      } catch {
        errors.append("\(target.label): \(error.volumeMessage)")
        if (error as? EaselError)?.is(.diskFull) == true { fullTargets.append(target) }
      }
    }
    targets = remaining
  }
}
