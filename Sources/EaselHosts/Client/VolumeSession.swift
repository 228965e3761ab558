import EaselAgentProtocol
import EaselModel
import EaselProcess
import FoundationEssentials

/// One run of `easel-agent volumes` that has accepted its request.
package struct VolumeSession: Sendable {
  package let process: HostProcess
  private let host: String

  /// - Parameter onErrors: gets what the agent, or the program that it becomes, writes to standard error.
  package init(
    _ request: VolumeRequest, over transport: any HostTransport,
    onErrors: @escaping @Sendable ([UInt8]) -> Void = { _ in }
  ) async throws {
    host = transport.host
    process = try await transport.start(["volumes"])
    process.observeErrors(onErrors)
    try? await process.input.write(try JSONEncoder().encode(request) + [10])
    // A login shell may print first, and what follows the greeting is not for this function.
    var tail: [UInt8] = []
    let greeting = VolumeRequest.greeting.utf8
    for _ in 0..<LoginOutputFilter.limit {
      guard let byte = try? await process.output.read(upTo: 1).first else { break }
      tail = (tail + [byte]).suffix(greeting.count)
      if tail.elementsEqual(greeting) {
        process.discardLoginMessages()
        return
      }
    }
    try await finish()
    throw HostFailure.agentError.error(host, "it has not accepted a request about volumes")
  }

  /// Closes its input, and waits for its end, also after a cancellation.
  ///
  /// - Throws: `EaselError` with its last words, unless it has succeeded.
  package func finish(graceSeconds: Double = 60) async throws {
    let (status, errors) = await Task.detached { await process.finish(graceSeconds: graceSeconds) }.value
    guard status != .exited(0) else { return }
    if errors.contains("unknown command") || errors.contains("this key may start only") {
      throw EaselError(
        .failed, .agentOutdated, "the agent on \(host) is too old for volumes",
        advice: "upgrade it: \(easel: "host upgrade \(host)"); on a box, upgrade the image")
    }
    let prefix = "easel-agent: "
    guard let line = errors.split(whereSeparator: \.isNewline).last, line.hasPrefix(prefix) else {
      throw HostFailure.classify(status, errors).error(host, HostFailure.summary(errors))
    }
    let message = UntrustedHostText.plain(String(line.dropFirst(prefix.count)), UntrustedHostText.message)
    throw EaselError(.failed, .agentError, SecretFilter.ofProgram(message))
  }

  /// For a request that prints a reply and ends.
  package func reply<Reply: Decodable>(_ type: Reply.Type) async throws -> Reply {
    var bytes: [UInt8] = []
    while bytes.count < 1 << 16, let more = try? await process.output.read(), !more.isEmpty { bytes += more }
    try await finish(graceSeconds: Task.isCancelled ? 0 : 60)
    guard let reply = try? type.init(json: bytes) else {
      throw HostFailure.agentError.error(host, "its response about a volume is invalid")
    }
    return reply
  }
}
