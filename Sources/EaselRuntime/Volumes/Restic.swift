import EaselAgentProtocol
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselProcess
import EaselStore
import Synchronization

/// Runs restic on a host, and carries its stream to a target. No data rests on the site's disk on the way.
struct Restic: Sendable {
  /// A run that has ended with an error of restic's own.
  struct Failure: Error {
    /// From restic's manual, "Exit codes".
    static let noRepository: Int32 = 10
    static let locked: Int32 = 11

    let status: ExitStatus
    let output: ResticOutput
    let error: EaselError
  }

  /// A server that leaves a request unanswered for this long hangs.
  private static let silenceMilliseconds: Int64 = 180_000

  let context: VolumeContext
  /// Of the host on which it runs.
  let client: AgentClient
  let program: ContentReference
  let key: RepositoryKey

  /// A lock of a run that was killed or interrupted is removed.
  ///
  /// - Parameter progress: gets the bytes that are done.
  @discardableResult
  func run(
    _ arguments: [String], at target: VolumeTarget, writes: Bool = true,
    progress: @escaping @Sendable (Int64) -> Void = { _ in }
  ) async throws -> ResticOutput {
    do { return try await runOnce(arguments, target, writes, progress) } catch let failure as Failure
      where failure.status == .exited(Failure.locked)
    {
      _ = try await runOnce(["unlock"], target, writes, progress)
      // Only on the host that has made a lock can restic tell that its process has ended.
      if let holder = failure.output.lockHolder, let others = try? await context.restics(onHostsNamed: holder, key: key)
      {
        for other in others { _ = try? await other.runOnce(["unlock"], target, writes, progress) }
      }
      return try await runOnce(arguments, target, writes, progress)
    }
  }

  private func runOnce(
    _ arguments: [String], _ target: VolumeTarget, _ writes: Bool, _ progress: @escaping @Sendable (Int64) -> Void
  ) async throws -> ResticOutput {
    context.run.log(["restic \(arguments.prefix(12).joined(separator: " ")), at \(target.label)"])
    let repository = target.usesRclone ? "rclone:site:" : "sftp:site:\(target.path(of: key.name))"
    let words = ["--json", "--repo", repository] + (writes ? [] : ["--no-lock"]) + arguments
    let relay = Relay(filter: target.filter(for: key.name, writes: writes))
    let server = try await target.serve(key.name)
    let restic: HostProcess
    do {
      let action = VolumeRequest.Action.restic(
        program, arguments: words, password: key.password.text, usesRclone: target.usesRclone)
      let request = VolumeRequest(action, fence: context.fence)
      restic = try await VolumeSession(request, over: client.transport) { bytes in
        relay.output.withLock { $0.add(bytes) }
      }.process
    } catch {
      _ = await Task.detached { await server.finish() }.value
      throw error
    }
    let result: Result<Relay.End, any Error>
    do { result = .success(try await relay.carry(between: restic, and: server, progress)) } catch {
      result = .failure(error)
    }
    async let ended = Task.detached { await restic.finish(graceSeconds: 10) }.value
    let serverErrors = await Task.detached { await server.finish() }.value.said
    let status = await ended.status
    try Task.checkCancellation()
    let output = relay.output.withLock { $0 }
    if try result.get() == .server {
      throw EaselError(.failed, .targetFailed, "the connection was lost: \(HostFailure.summary(serverErrors))")
    }
    guard status != .exited(0) else { return output }
    let message = SecretFilter.ofProgram(output.failure ?? "restic has ended with \(status)")
    let advice: Advice =
      status == .exited(Failure.locked)
      ? "if that restic has died, its lock expires after 30 minutes; restic unlock on its machine ends it at once" : ""
    throw Failure(status: status, output: output, error: EaselError(.failed, .programFailed, message, advice: advice))
  }

  /// The two directions of one run.
  private final class Relay: Sendable {
    /// Whose stream has ended first.
    enum End { case restic, server }

    let output = Mutex(ResticOutput())
    private let filter: Mutex<SFTPFilter?>
    private let answeredAt = Atomic(MonotonicClock.milliseconds())

    init(filter: SFTPFilter?) { self.filter = Mutex(filter) }

    func carry(between restic: HostProcess, and server: HostProcess, _ progress: @escaping @Sendable (Int64) -> Void)
      async throws -> End
    {
      for channel in [restic.input, restic.output, server.input, server.output] { channel.enlarge() }
      return try await withThrowingTaskGroup(of: End.self) { group in
        group.addTask {
          try await self.copy(from: restic.output, to: server.input) { try $0.requests($1) } ? .restic : .server
        }
        group.addTask {
          let hasEnded = try await self.copy(from: server.output, to: restic.input) { filter, bytes in
            self.answeredAt.store(MonotonicClock.milliseconds(), ordering: .relaxed)
            return try filter.replies(bytes)
          }
          return hasEnded ? .server : .restic
        }
        group.addTask { try await self.watch(progress) }
        defer { group.cancelAll() }
        return try await group.next() ?? .restic
      }
    }

    /// - Returns: true at the end of the source, false at that of the destination.
    private func copy(
      from source: ByteChannel, to destination: ByteChannel,
      _ pass: @Sendable (inout SFTPFilter, [UInt8]) throws -> [UInt8]
    ) async throws -> Bool {
      while case let bytes = try await source.read(upTo: 120 << 10), !bytes.isEmpty {
        let passed = try filter.withLock { filter -> [UInt8] in
          guard var changed = filter.take() else { return bytes }
          defer { filter = changed }
          return try pass(&changed, bytes)
        }
        guard (try? await destination.write(passed)) != nil else { return false }
      }
      return true
    }

    private func watch(_ progress: @Sendable (Int64) -> Void) async throws -> End {
      while true {
        try await Task.sleep(for: .seconds(2))
        let (bytes, error) = output.withLock { ($0.bytesDone, $0.persistentError) }
        if let error { throw EaselError(.failed, .targetFailed, SecretFilter.ofProgram(error)) }
        let now = MonotonicClock.milliseconds()
        if filter.withLock({ $0?.unanswered ?? 0 }) <= 0 { answeredAt.store(now, ordering: .relaxed) }
        guard now - answeredAt.load(ordering: .relaxed) < Restic.silenceMilliseconds else {
          throw EaselError(.failed, .targetFailed, "it has not responded for three minutes")
        }
        progress(bytes)
      }
    }
  }
}

extension Error {
  /// For the result of a task about a volume.
  var volumeMessage: String {
    let error = (self as? Restic.Failure)?.error ?? EaselError(wrapping: self)
    return error.message + (error.advice.isEmpty ? "" : " (\(error.advice))")
  }
}
