import EaselAgentProtocol
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselPlans

/// Polls a cluster through the hosts of its members, all at once.
struct MemberPoll: Sendable {
  /// Runs a read-only plan on the host of a target, and returns its outputs.
  typealias Query = @Sendable (PollRequest.Target, HostPlan) async throws -> [String: String]

  /// How many hosts are asked at the same time.
  private static let width = 64

  let request: PollRequest
  let inventories: [UID: Inventory]
  var pauses = HostHealthPoll.Pauses()
  /// Longer than any query may take. A connection to a host that has died can hang for longer still.
  var timeout = Duration.seconds(16)
  let query: Query

  func run() async -> ClusterObservation {
    let distribution = (try? Distributions.named(request.context.distribution)) ?? KubeadmDistribution()
    var reports = request.targets.map { MemberReport($0.member, error: $0.failure) }
    await withTaskGroup(of: (Int, MemberReport).self) { group in
      for (index, target) in request.targets.enumerated() where target.failure == nil {
        if index >= Self.width, let (done, report) = await group.next() { reports[done] = report }
        group.addTask {
          do {
            return (index, try await report(of: target, distribution))
          } catch {
            return (index, MemberReport(target.member, error: HostErrorMeaning(error).failure.message))
          }
        }
      }
      for await (index, report) in group { reports[index] = report }
    }
    var completed = ClusterPoll(reports)
    for target in request.targets { completed.marks[target.member.nodeName] = target.marks }
    let poll = completed
    @Sendable func outputs(_ part: PollPart, from index: Int?) async -> [String: String] {
      guard let index else { return [:] }
      return (try? await ask(part, request.targets[index], distribution)) ?? [:]
    }
    async let etcd = outputs(.etcd, from: poll.healthyMembers == nil ? poll.etcdSource : nil)
    let inspects = poll.apiSource.map { request.targets[$0].canInspect } == true
    let part = inspects ? PollPart.inspectedAPI : PollPart.api
    async let api = outputs(part(request.hasAgent, request.includesPods), from: poll.apiSource)
    async let sizes = measureVolumes(distribution)
    var observed = await distribution.observation(outputs: etcd.merging(api) { $1 }, completing: poll)
    if observed.volumes == nil, let known = request.volumes {
      observed.volumes = known
      observed.hasOldVolumes = true
    }
    for (node, output) in await sizes { observed.addSizes(output, on: node) }
    let isUnfinished = inspects && request.includesPods && observed.isInspected != true
    observed.inspectionError = isUnfinished ? observed.inspectionError ?? "the queries did not finish" : nil
    return await inspectingEtcd(observed)
  }

  /// - Returns: the output of each node that has volumes and has responded.
  private func measureVolumes(_ distribution: any Distribution) async -> [String: String] {
    await withTaskGroup(of: (String, String?).self) { group in
      for target in request.targets where target.failure == nil && !target.volumePaths.isEmpty {
        group.addTask {
          (target.member.nodeName, try? await ask(.volumes(paths: target.volumePaths), target, distribution)["sizes"])
        }
      }
      return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
    }
  }

  private func report(of target: PollRequest.Target, _ distribution: any Distribution) async throws -> MemberReport {
    let outputs = try await ask(target.canInspect ? .inspectedMember : .member, target, distribution)
    let report = distribution.report(outputs: outputs, of: target.member, now: .wallClock())
    guard report.isInspected && outputs["probe"] != nil || !target.comparesItems else {
      return MemberReport(
        target.member, error: "the inspection of \(target.member.nodeName) did not finish; the host may be overloaded")
    }
    guard target.canInspect, report.role == .controlPlane, report.status == nil, report.probe.etcd != .notRunning,
      let status = try? await ask(.etcdStatus, target, distribution)
    else { return report }
    return distribution.report(outputs: outputs.merging(status) { $1 }, of: target.member, now: .wallClock())
  }

  /// - Throws: only if all of the part's queries fail.
  private func ask(_ part: PollPart, _ target: PollRequest.Target, _ distribution: any Distribution) async throws
    -> [String: String]
  {
    var context = request.context
    (context.member, context.others) = (target.member, [])
    let plans = try distribution.pollPlans(part, context: context, inventory: inventories[target.host])
    let results = await withTaskGroup(of: Result<[String: String], any Error>.self) { group in
      for plan in plans {
        group.addTask { await withTimeout(on: target) { try await retrying { try await query(target, plan) } } }
      }
      return await group.reduce(into: []) { $0.append($1) }
    }
    let outputs = results.compactMap { try? $0.get() }
    if outputs.isEmpty { _ = try results.first?.get() }
    return outputs.reduce(into: [:]) { all, more in all.merge(more) { $1 } }
  }

  /// An agent restarts when it is upgraded or adopted, which says nothing about the cluster: it gets as many attempts as in the
  /// host's poll.
  private func retrying(_ attempt: () async throws -> [String: String]) async throws -> [String: String] {
    for failures in 1..<HostHealthPoll.patience {
      do {
        return try await attempt()
      } catch let error as EaselError
        where [.agentNotRunning, .connectionLost].contains(HostFailure(error)) || error.is(.tooManyQueries)
      {
        try await Task.sleep(for: .seconds(pauses.after(failures: failures)))
      }
    }
    return try await attempt()
  }

  /// The work is not waited for after the timeout: a call to an agent cannot be cancelled.
  func withTimeout(
    on target: PollRequest.Target, _ work: @escaping @Sendable () async throws -> [String: String]
  ) async -> Result<[String: String], any Error> {
    let (results, continuation) = AsyncStream.makeStream(of: Result<[String: String], any Error>.self)
    let timedOut = Result<[String: String], any Error>.failure(HostFailure.timeout.error(target.member.nodeName, ""))
    Task { do { continuation.yield(.success(try await work())) } catch { continuation.yield(.failure(error)) } }
    let timer = Task { [timeout] in
      try await Task.sleep(for: timeout)
      continuation.yield(timedOut)
    }
    defer { timer.cancel() }
    return await results.first { _ in true } ?? timedOut
  }
}
