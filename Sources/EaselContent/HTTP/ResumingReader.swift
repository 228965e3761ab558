internal import CSys
internal import EaselModel
internal import EaselProcess
internal import Glibc

/// Reads downloads, and resumes them after temporary failures.
struct ResumingReader: Sendable {
  /// Only failures without progress in between count.
  var retry = RetryPolicy(maxAttempts: 6, firstDelay: 1)
  /// Blocks between attempts. Throw to cancel.
  var wait: @Sendable (Double) throws -> Void = { usleep(UInt32($0 * 1_000_000)) }
  /// Called with the reason and length of each pause.
  var note: @Sendable (HTTPFailure, Double) -> Void = { _, _ in }

  /// Reads a file from one of several addresses, resuming after failures.
  ///
  /// - Parameters:
  ///   - addresses: at least one.
  ///   - size: the total size, if known; a shorter response is a temporary failure.
  ///   - read: reads from an address, from an offset on.
  /// - Throws: what `read` throws and is no `HTTPFailure`, or `DownloadFailed` with the last failure of each address.
  func read(
    _ what: String, from addresses: [String], offset start: Int64 = 0, size: Int64? = nil,
    sink: @escaping (UnsafeRawBufferPointer) throws -> Void,
    read: (String, Int64, @escaping (UnsafeRawBufferPointer) throws -> Void) throws -> Void
  ) throws {
    var offset = start
    var failures = 0
    var left = addresses
    var last: [String: HTTPFailure] = [:]
    func error() -> EaselError { Self.error(what, addresses.compactMap { last[$0] }) }
    while true {
      let address = left[failures % left.count]
      do {
        try read(address, offset) { bytes in
          try sink(bytes)
          offset += Int64(bytes.count)
          if !bytes.isEmpty { failures = 0 }
        }
        guard let size, offset < size else { return }
        throw HTTPFailure(url: address, reason: "it stopped after \(offset) of \(size) bytes", isTransient: true)
      } catch let failure as HTTPFailure {
        last[address] = failure
        guard failure.isTransient else {
          left.removeAll { $0 == address }
          if left.isEmpty { throw error() }
          continue
        }
        failures += 1
        if failures >= retry.maxAttempts * left.count { throw error() }
        guard failures % left.count == 0 else { continue }
        let pause = retry.delay(afterFailures: failures / left.count, requested: failure.retryAfter)
        note(failure, pause)
        try wait(pause)
      }
    }
  }

  private static func error(_ what: String, _ failures: [HTTPFailure]) -> EaselError {
    let isNetwork = failures.allSatisfy(\.isTransient)
    return EaselError(
      .failed, .downloadFailed, "fetching \(what): " + failures.map(\.description).joined(separator: "; "),
      advice: failures.lazy.compactMap(\.advice).first
        ?? (isNetwork
          ? "check the network and the proxy (https_proxy, or proxy: in sources.yaml), then repeat the command: it resumes where it stopped"
          : "check the version, and the addresses in sources.yaml"))
  }
}
