import EaselAgentProtocol
import EaselContent
import EaselEngine
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess
import Synchronization

/// One task on its way: compiled to a plan, sent under its key, followed to its end. A broken connection is mended and the same key
/// asked for again, until the host answers or the engine gives the task up.
struct TaskRun: Sendable {
  let task: DurableTask
  let host: Host
  let session: HostSession
  let store: any SiteStore
  let inbox: Inbox
  let logs: TaskLogs
  let content: ContentFolder
  let backups: BackupFolder
  let layers: LayerStore
  let fence: Fence
  /// What former owners of hosts are told: the site's name, and who asked for the operation.
  let siteName: String
  let actor: String
  let secrets: [String: Secret]
  /// The cluster's, for a backup: it has the certificate authority that the backup must have. It is not sent to the host.
  var kubeconfig: Secret?
  let started = Timestamp.wallClock()
  /// While a plan runs in parts: the number of steps before this part, and in all.
  var numbering: (offset: Int, count: Int)?

  func perform() async {
    var pause = 1.0
    say(.running)
    while !Task.isCancelled {
      do {
        let completion = try await HostTask.of(task.spec.verb).perform(self)
        return end(.succeeded, outcome: completion.outcome, secrets: completion.secrets)
      } catch let failure as DurableTask.Failure {
        return end(.failed, failure: failure)
      } catch {
        let setback = HostErrorMeaning(error)
        log(["\(setback.failure.code): \(setback.failure.message)"])
        // A host that is being added must let us in once; later, credentials may just have gone with a session.
        let waits = setback.failure.needsCredentials && task.spec.verb != .adopt
        guard setback.isToBeAskedAgain || waits else { return end(.failed, failure: setback.failure) }
        if Task.isCancelled { return }
        var status = DurableTask.Status(state: .unknown)
        status.startedAt = started
        status.failure = setback.failure
        inbox.put(.task(status), about: task.uid, source: "task")
      }
      try? await Task.sleep(for: .seconds(pause))
      pause = min(pause * 2, 15)
    }
  }

  /// The plan of a task in this one's context.
  func plan(_ verb: TaskVerb, _ input: TaskValue) throws -> HostPlan {
    let context = try context()
    do {
      return try Distributions.named(context.distribution).plan(
        for: verb, context: context, input: input, inventory: host.status.inventory, content: content.index)
    } catch let error as EaselError where error.is(.contentMissing) {
      // That the index cannot be read is why it seems to list nothing.
      if let failure = content.failure { throw failure }
      throw error
    }
  }

  private func context() throws -> TaskContext {
    if let context = task.spec.context { return context }
    throw DurableTask.Failure(code: "NoContext", message: "the task has no purpose", retryable: false)
  }

  /// Runs the task's own plan and reads its output.
  func runPlan() async throws -> HostTask.Completion {
    let (plan, context) = (try plan(task.spec.verb, task.spec.input), try context())
    let client = try await session.client()
    let report: RunReport
    if plan.readOnly {
      report = try requireSuccess(try await client.query(plan, secrets: plainSecrets, fence: fence))
    } else {
      try await requireMembership(client)
      report = try await supplyAndSend(plan, over: client)
    }
    let (outcome, values) = try Distributions.named(context.distribution).outcome(
      of: task.spec.verb, context: context, outputs: report.outputs, secretOutputs: AgentClient.decodeSecrets(report),
      now: .wallClock())
    let secrets = values.map { name, value in
      ObservationWithSecrets.MintedSecret(
        name: "cluster/\(context.clusterUID)/\(name)", value: value, expiresAt: outcome.secrets[name])
    }
    return HostTask.Completion(outcome: outcome, secrets: secrets)
  }

  /// The host imports images while it receives the files of the later steps.
  private func supplyAndSend(_ plan: HostPlan, over client: AgentClient) async throws -> RunReport {
    guard let (first, rest) = plan.splitAfterImport else {
      try await supply(plan, over: client, with: layerArchives)
      return try await send(plan, over: client)
    }
    func run(from offset: Int) -> TaskRun {
      var run = self
      run.numbering = (offset, plan.steps.count)
      return run
    }
    let (early, late) = (run(from: 0), run(from: first.steps.count))
    try await early.supply(first, over: client)
    async let supplied: Void = late.supply(rest, over: client)
    let outputs = try await early.send(first, part: "/import", over: client).outputs
    try await supplied
    var report = try await late.send(rest, over: client)
    report.outputs.merge(outputs) { later, _ in later }
    return report
  }

  /// Those of the definition that the task gives to a cluster's agent.
  private var layerArchives: [ContentPush.File] {
    ((task.input as? AgentInput)?.agent?.definition?.allAddOns ?? []).compactMap { layer in
      layer.content.map { ContentPush.File(ContentReference(of: $0, layer: layer.name), path: layers.path(of: $0)) }
    }
  }

  /// Runs a plan under the task's key, or attaches to it, and copies its log.
  ///
  /// - Parameter part: appended to the key, for a task with several plans.
  func send(_ plan: HostPlan, part: String = "", over client: AgentClient) async throws -> RunReport {
    let request = RunRequest(
      key: task.key + part, digest: try plan.digest(), fence: fence, plan: plan,
      secrets: AgentClient.encode(plainSecrets))
    let sent = logs.noteSent(request.digest, of: task)
    let copier = Task { await copyLog(part, over: client) }
    let throttle = ProgressThrottle { self.show(step: $0.step, of: $0.stepCount, title: $0.stepTitle, line: $0.line) }
    let end: Result<RunReport, any Error>
    do {
      end = .success(try await client.run(request, sent: sent, retry: .never) { throttle.take($0) })
    } catch {
      end = .failure(error)
    }
    copier.cancel()
    await copier.value
    let report = try end.get()
    await copyLines(part, over: client)
    return try requireSuccess(report)
  }

  /// A restored site can remember a cluster whose hosts have joined another one since.
  func requireMembership(_ client: AgentClient) async throws {
    guard let cluster = task.scope, let actual = try await client.inventory().ownerCluster, actual != cluster else {
      return
    }
    throw EaselError(
      .refused, .hostInOtherCluster, "\(host.name) is a member of another cluster (uid \(actual)) and was not changed",
      advice: "skip this host, or abort")
  }

  /// Brings what the plan places into the host's content store, before the plan starts.
  ///
  /// - Parameter others: files that are not in the site's content.
  func supply(_ plan: HostPlan, over client: AgentClient, with others: [ContentPush.File] = []) async throws {
    try await push(plan.neededContent(by: client, fence: fence), before: plan, over: client, with: others)
  }

  func push(
    _ references: [ContentReference], before plan: HostPlan, over client: AgentClient,
    with others: [ContentPush.File] = []
  ) async throws {
    let files = try references.map { reference in
      if let file = others.first(where: { $0.reference == reference }) { return file }
      guard let path = try content.file(sha256: reference.sha256) else {
        throw EaselError(
          .failed, .contentMissing, "the content folder does not list \(reference.name)",
          advice: "add it to content.json, with its digest")
      }
      return ContentPush.File(reference, path: path)
    }
    guard !files.isEmpty else { return }
    let clock = Mutex(Int64(0))
    _ = try await ContentPush(client).push(files) { sent, size in
      let now = MonotonicClock.milliseconds()
      let due = clock.withLock { last in
        guard now - last >= 500 else { return false }
        last = now
        return true
      }
      guard due else { return }
      // A command that follows the operation prints each new title.
      let title = "copying files: \(sent * 10 / max(1, size) * 10)%"
      self.show(step: 0, of: plan.steps.count, title: title, line: "\(sent >> 20) of \(size >> 20) MiB")
    }
  }

  private var plainSecrets: [String: Secret] {
    Dictionary(
      secrets.map { (String($0.key.split(separator: "/").last ?? ""), $0.value) },
      uniquingKeysWith: { first, _ in first })
  }

  private func requireSuccess(_ report: RunReport) throws -> RunReport {
    switch report.state {
    case .succeeded: return report
    case .failed:
      throw DurableTask.Failure(
        code: report.failure?.code ?? "Failed", message: report.failure?.message ?? "the plan failed",
        retryable: report.failure?.retryable ?? false)
    case .needsSecrets, .neverSeen, .running:
      // The agent was restarted in between: the same request again, with the secrets.
      throw EaselError(.failed, .connectionLost, "the agent of \(task.spec.item) was restarted")
    }
  }

  // MARK: What is told

  private func show(step: Int, of count: Int, title: String, line: String) {
    let (offset, count) = numbering ?? (0, count)
    say(.running, progress: .init(step: offset + step, count: count, title: title, line: line))
  }

  /// For a task without a plan.
  func show(_ title: String, line: String = "") { show(step: 1, of: 2, title: title, line: line) }

  private func say(_ state: DurableTask.State, progress: DurableTask.Progress? = nil) {
    var status = DurableTask.Status(state: state)
    status.startedAt = started
    status.progress = progress
    inbox.put(.task(status), about: task.uid, source: "task")
  }

  private func end(
    _ state: DurableTask.State, outcome: DurableTask.Outcome? = nil, failure: DurableTask.Failure? = nil,
    secrets: [ObservationWithSecrets.MintedSecret] = []
  ) {
    var status = DurableTask.Status(state: state)
    status.finishedAt = .wallClock()
    status.outcome = outcome
    status.failure = failure
    inbox.put(.task(status), about: task.uid, source: "task", secrets: secrets)
  }

  func log(_ lines: [String]) { logs.append(lines.map { "\(Timestamp.wallClock()) \($0)" }, toTask: task.name) }

  /// Copies what the host logs while the task runs: the log stays when the host is gone.
  private func copyLog(_ part: String, over client: AgentClient) async {
    while !Task.isCancelled {
      try? await Task.sleep(for: .seconds(2))
      if !Task.isCancelled { await copyLines(part, over: client) }
    }
  }

  private func copyLines(_ part: String, over client: AgentClient) async {
    var line = logs.copied(ofTask: task.name + part)
    // A host that has always more to say does not hold up the task's end.
    let end = MonotonicClock.milliseconds() + 20_000
    for _ in 0..<200 where MonotonicClock.milliseconds() < end {
      guard let reply = try? await client.taskLog(task.key + part, from: line + 1), !reply.lines.isEmpty else { return }
      logs.append(reply.lines, toTask: task.name)
      line += reply.lines.count
      logs.noteCopied(line, ofTask: task.name + part)
    }
  }
}
