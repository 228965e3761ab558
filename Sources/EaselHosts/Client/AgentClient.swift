import EaselAgentProtocol
import EaselHostPlan
import EaselModel
import EaselProcess
import FoundationEssentials

/// The client of one host's agent. It connects on demand, reconnects, and repeats requests that are safe to repeat.
/// Every failure is an `EaselError` with the code of a `HostFailure` or of the agent.
package actor AgentClient {
  /// Retries a lost connection for two minutes or more, as a reboot takes.
  package static let untilRebooted = RetryPolicy(maxAttempts: 20, firstDelay: 0.5, maxDelay: 15)

  package nonisolated let transport: any HostTransport
  package nonisolated var host: String { transport.host }
  private nonisolated let connectTimeout: Double
  private var connection: AgentConnection?
  private var connecting: Task<AgentConnection, any Error>?
  private var greeting: HelloReply?

  /// - Parameter connectTimeout: how long a new connection waits for the agent's first reply, in seconds.
  package init(_ transport: any HostTransport, connectTimeout: Double = 40) {
    self.transport = transport
    self.connectTimeout = connectTimeout
  }

  deinit { connection?.close() }

  /// Connects if necessary and returns the agent's description.
  ///
  /// - Throws: `AgentOutdated` if it supports another protocol version.
  package func hello() async throws -> HelloReply {
    let connection = try await connected()
    return try await connection.call(.hello, AgentClient.greeting, as: HelloReply.self, seconds: 30).bounded
  }

  /// Runs a plan, or attaches to it, and waits for its result. After a lost connection, or for `needsSecrets`, the same
  /// request is sent again, which the key makes safe.
  ///
  /// If an earlier build of Easel has sent another plan with the same key, that plan is followed instead.
  ///
  /// - Parameter sent: the digests of all plans that were sent under the key so far.
  /// - Throws: `KeyReused` when the host has a plan under the key that is none of these; `PlanSuperseded` when an
  ///   earlier one waits for secrets, which go only with a plan that is the same.
  package func run(
    _ request: RunRequest, sent: [String] = [], retry: RetryPolicy = AgentClient.untilRebooted,
    progress: @escaping @Sendable (ProgressNote) -> Void = { _ in }
  ) async throws -> RunReport {
    do {
      return try await persisting(retry) { connection in
        try await connection.follow(.run, key: request.key, request, progress: progress)
      }
    } catch let error as EaselError where error.is(.keyReused) && !sent.isEmpty {
      let report = try await attach(
        request.key, fence: request.fence, sent: sent, retry: retry, progress: progress)
      guard report.state == .needsSecrets else { return report }
      throw EaselError(
        .failed, .planSuperseded,
        "\(host): the plan \(request.key) of an earlier Easel build is waiting there for its secrets",
        advice: "retry: a new attempt replaces it")
    }
  }

  /// Waits for the result of a plan that this site has sent; returns `neverSeen` and `needsSecrets` immediately.
  ///
  /// - Parameter sent: the digests that the plan may have; nil for any.
  package func attach(
    _ key: String, fence: Fence, sent: [String]? = nil, retry: RetryPolicy = AgentClient.untilRebooted,
    progress: @escaping @Sendable (ProgressNote) -> Void = { _ in }
  ) async throws -> RunReport {
    try await persisting(retry) { connection in
      try await connection.follow(
        .attach, key: key, KeyRequest(key: key, fence: fence, digests: sent), progress: progress)
    }
  }

  /// The state of a plan that this site has sent.
  package func report(_ key: String, fence: Fence) async throws -> RunReport {
    try await call(.report, KeyRequest(key: key, fence: fence), as: RunReport.self).bounded
  }

  /// Runs a read-only plan.
  ///
  /// - Parameter fence: our site, for what the agent does for the host's owner alone.
  package func query(_ plan: HostPlan, secrets: [String: Secret] = [:], fence: Fence? = nil) async throws -> RunReport {
    let seconds = plan.steps.reduce(30) { $0 + $1.timeLimitSeconds }
    return try await call(
      .query, QueryRequest(plan: plan, fence: fence, secrets: AgentClient.encode(secrets)), as: RunReport.self,
      seconds: Double(seconds)
    ).bounded
  }

  /// The host's inventory, clock offset and cluster.
  package func inventory() async throws -> HostFacts {
    let before = Timestamp.wallClock()
    let reply = try await call(.inventory, Empty(), as: InventoryReply.self)
    return HostFacts(reply, asked: before, answered: Timestamp.wallClock())
  }

  package func logs(_ request: LogsRequest) async throws -> LinesReply {
    try await call(.logs, request, as: LinesReply.self, seconds: 40).bounded(request.lines)
  }

  package func units() async throws -> [UnitsReply.Unit] {
    try await call(.units, Empty(), as: UnitsReply.self, seconds: 40).units.prefix(5000).map(\.bounded)
  }

  /// A plan's log from a line on.
  package func taskLog(_ key: String, from line: Int = 1, lines: Int = 1000) async throws -> LinesReply {
    try await call(.taskLog, TaskLogRequest(key: key, fromLine: line, lines: lines), as: LinesReply.self).bounded(lines)
  }

  package func missingContent(_ digests: [String]) async throws -> ContentHasReply {
    try await call(.contentHas, ContentHasRequest(digests: digests), as: ContentHasReply.self)
  }

  package func pruneContent(keeping digests: [String], fence: Fence) async throws -> ContentPruneReply {
    try await call(.contentPrune, ContentPruneRequest(keep: digests, fence: fence), as: ContentPruneReply.self)
  }

  /// Makes this site the host's owner; `force` replaces another one. Returns the former owner.
  ///
  /// - Parameters:
  ///   - name: our site's name and who asked: what a former owner is told.
  /// - Throws: `PlanRunning` (conflict) while a plan of the former owner runs, who is refused from then on all the
  ///   same.
  package func adopt(_ fence: Fence, force: Bool = false, name: String? = nil, by: String? = nil) async throws -> Fence?
  {
    try await call(.adopt, AdoptRequest(fence: fence, force: force, name: name, by: by), as: AdoptReply.self).previous
  }

  /// Closes the connection; running plans continue.
  package func close() {
    connection?.close()
    connection = nil
    connecting?.cancel()
  }

  /// The current connection, for tests that cut it.
  package var openConnection: AgentConnection? { connection }

  /// Encodes secrets for a request.
  package static func encode(_ secrets: [String: Secret]) -> [String: String] {
    secrets.mapValues { $0.withBytes { Data($0).base64EncodedString() } }
  }

  /// Decodes captured secrets.
  package static func decodeSecrets(_ report: RunReport) -> [String: Secret] {
    report.secretOutputs.compactMapValues { Data(base64Encoded: $0).map { Secret(Array($0)) } }
  }

  private static let greeting = HelloRequest(protocolVersion: AgentProtocol.version, build: AgentProtocol.release)

  func call<Reply: Decodable & Sendable>(
    _ method: AgentMethod, _ parameters: some Encodable & Sendable, as type: Reply.Type, seconds: Double = 60
  ) async throws -> Reply {
    do {
      return try await connected().call(method, parameters, as: type, seconds: seconds)
    } catch let error as EaselError where HostFailure(error) == .connectionLost {
      // All these requests can be repeated, in case an idle connection was lost.
      connection = nil
      return try await connected().call(method, parameters, as: type, seconds: seconds)
    }
  }

  private func persisting(
    _ retry: RetryPolicy, _ attempt: @Sendable (AgentConnection) async throws -> RunReport
  ) async throws -> RunReport {
    var failures = 0
    while true {
      do {
        return try await attempt(connected())
      } catch let error as EaselError {
        let isTemporary = HostFailure(error)?.passes ?? error.is(.agentRestarting)
        failures += 1
        guard isTemporary, failures < retry.maxAttempts else { throw error }
        connection = nil
        try await retry.wait(afterFailures: failures)
      }
    }
  }

  private static func connect(_ transport: any HostTransport, timeout: Double) async throws -> AgentConnection {
    let new = try await AgentConnection(transport)
    do {
      let reply = try await new.call(.hello, AgentClient.greeting, as: HelloReply.self, seconds: timeout)
      guard reply.protocolVersion == AgentProtocol.version else {
        new.close()
        throw HostFailure.agentOutdated.error(
          transport.host, "it supports protocol version \(reply.protocolVersion), this is \(AgentProtocol.version)"
        )
      }
    } catch let error as EaselError where error.is(.protocolDiffers) {
      new.close()
      throw HostFailure.agentOutdated.error(transport.host, error.message)
    }
    return new
  }

  private func connected() async throws -> AgentConnection {
    if let connection, !connection.isEnded { return connection }
    if let connecting { return try await connecting.value }
    let task = Task { [transport] in
      do { return try await AgentClient.connect(transport, timeout: connectTimeout) } catch let error as EaselError
        where HostFailure(error) == .authenticationFailed && transport.takeAnotherWay()
      {
        return try await AgentClient.connect(transport, timeout: connectTimeout)
      }
    }
    connecting = task
    defer { connecting = nil }
    let new = try await task.value
    connection = new
    return new
  }
}
