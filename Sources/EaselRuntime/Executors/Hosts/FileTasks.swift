import EaselAgentProtocol
import EaselContent
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess

/// The tasks that copy or prune a host's files after their plan.
extension HostTask {
  /// The copy is part of the task: a backup on the host alone is lost with the host. One that no restore could use is kept nowhere.
  static let backup = afterPlan(.backup) { run, result in
    run.log(["copy the backup \(result.backup) to the site"])
    result.backupBytes = Quoted(try await run.backups.take(result.backup, from: run.session.client(), fence: run.fence))
    let (name, plan) = (result.backup, try result.discardPlan())
    let discard = RunRequest(key: "\(run.task.key)/discard", digest: try plan.digest(), fence: run.fence, plan: plan)
    if run.task.spec.context?.isWatched == true { _ = try? await run.session.client().run(discard, retry: .never) }
    do {
      try await onOwnThread { try run.backups.accept(name, kubeconfig: run.kubeconfig) }
    } catch let error as EaselError {
      _ = try? await run.session.client().run(discard, retry: .never)
      throw DurableTask.Failure(code: error.code, message: error.message, retryable: false)
    }
  }

  /// The decrypted files stay neither here nor in the host's content store.
  static let stageSnapshot = HostTask(verb: .stageSnapshot) { run in
    var input = try TaskDefinition.stageSnapshot.input(of: run.task)
    let (backups, name) = (run.backups, input.backup)
    defer { backups.removeDecrypted(name) }
    let files = try await onOwnThread { try backups.decrypt(name) }
    input.files = files.map {
      SnapshotInput.File(name: $0.reference.name, sha256: $0.reference.sha256, size: $0.reference.size)
    }
    let client = try await run.session.client()
    try await run.requireMembership(client)
    let plan = try run.plan(.stageSnapshot, TaskValue(input))
    try await run.supply(plan, over: client, with: files)
    _ = try await run.send(plan, over: client)
    _ = await run.prune(keeping: (try? [run.plan(.prepare, .empty)]) ?? [])
    return Completion(outcome: DurableTask.Outcome())
  }

  static let stageImage = HostTask(verb: .stageImage) { run in
    let image = try TaskDefinition.stageImage.input(of: run.task).image
    let plan = try run.plan(.stageImage, run.task.spec.input)
    let client = try await run.session.client()
    try await run.requireMembership(client)
    let files = (run.content.index.files(of: image) ?? []).map {
      ContentReference(sha256: $0.sha256, size: $0.size, name: $0.path)
    }
    try await run.requireSpace(for: files, named: image.description, over: client)
    try await run.push(files, before: plan, over: client)
    _ = try await run.send(plan, over: client)
    _ = await run.prune(keeping: (try? [run.plan(.prepare, .empty), run.plan(.stage, .empty)]) ?? [])
    return Completion(outcome: DurableTask.Outcome())
  }

  static let upgradeKubelet = afterPlan(.upgradeKubelet) { run, result in
    let plans = try? [
      run.plan(.prepare, .empty), run.plan(.stage, .empty),
      run.plan(.upgradeComponents, TaskValue(ComponentsInput(fromVersion: nil, isFirst: false))),
      run.plan(.upgradeKubelet, run.task.spec.input),
    ]
    if let plans { result.freedBytes = await run.prune(keeping: plans) }
  }

  static let reset = afterPlan(.reset) { run, result in result.freedBytes = await run.prune(keeping: []) }
}

extension TaskRun {
  /// By default the kubelet evicts pods when less than 15 % are free.
  fileprivate func requireSpace(for files: [ContentReference], named name: String, over client: AgentClient)
    async throws
  {
    let partial = try await client.missingContent(files.map(\.sha256)).missing
    let size = files.reduce(0) { sum, file in sum + (partial[file.sha256].map { file.size - $0 } ?? 0) }
    guard size > 0, let disk = try await client.inventory().inventory.disks.first(where: { $0.mountPoint == "/var" })
    else { return }
    let needed = size + disk.totalBytes * 15 / 100
    guard disk.freeBytes < needed else { return }
    throw EaselError(
      .failed, .noSpaceForImage,
      "\(name) needs \(megabytes(needed)) free on \(host.name), with the kubelet's reserve, and \(megabytes(disk.freeBytes)) are",
      advice: "delete data of its pods, then retry")
  }

  /// Deletes what the plans do not place from the host's content store. That happens before the task ends, so the next plan of
  /// the operation has not been supplied yet.
  ///
  /// - Returns: the bytes that were freed; nil for none, and after a failure, which stops nothing.
  fileprivate func prune(keeping plans: [HostPlan]) async -> Quoted<Int64>? {
    do {
      let digests = Set(plans.flatMap(\.content).map(\.sha256)).sorted()
      let freed = try await session.client().pruneContent(keeping: digests, fence: fence).freedBytes
      return freed > 0 ? Quoted(freed) : nil
    } catch {
      log(["the content store was not pruned: \(HostErrorMeaning(error).failure.message)"])
      return nil
    }
  }
}
