import CCurl
import EaselModel
import Synchronization

/// What is asked of a server.
struct Request: Sendable {
  var method = "GET"
  /// With its query.
  var path: String
  var headers: [String] = []
  var body: [UInt8]?
  /// Seconds for which the answer may bring nothing; 0: as long as it likes, as a watch does.
  var patience = 60
}

/// A request and its answer as it arrives: libcurl's thread puts in, one task takes out.
final class Exchange: Sendable {
  private struct State {
    var head: Head?
    var next = Head()
    var body: [UInt8] = []
    var isHeldBack = false
    var end: Result<Void, EaselError>?
  }

  struct Head {
    var status = 0
    /// Seconds after which the server wants to be asked again.
    var retryAfter: Double?
  }

  /// What nobody has taken is held back in the network from this size on.
  private static let mostBytes = 1 << 20

  let request: Request
  /// Libcurl's thread alone uses it.
  nonisolated(unsafe) var handle: OpaquePointer?
  private let state = Mutex(State())
  private let bell = Bell()

  init(_ request: Request) { self.request = request }

  // MARK: Libcurl's side

  func takeHeader(_ bytes: UnsafeRawBufferPointer) {
    let line = String(decoding: bytes, as: UTF8.self)
    let isAtEnd = state.withLock { state in
      if line.hasPrefix("HTTP/") {
        state.next = Head(status: line.split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0)
      } else if line.lowercased().hasPrefix("retry-after:") {
        state.next.retryAfter = Double(line.dropFirst(12).filter(\.isNumber))
      }
      // Redirects and interim answers are followed by the one that counts.
      guard line == "\r\n", !(300..<400).contains(state.next.status), state.next.status >= 200 else { return false }
      state.head = state.next
      return true
    }
    if isAtEnd { bell.ring() }
  }

  func takeBody(_ bytes: UnsafeRawBufferPointer) {
    let isTooMuch = state.withLock { state in
      state.body += bytes
      state.isHeldBack = state.body.count >= Self.mostBytes
      return state.isHeldBack
    }
    if isTooMuch, let handle { ccurl_pause(handle, true) }
    bell.ring()
  }

  func end(_ result: Result<Void, EaselError>) {
    state.withLock { $0.end = result }
    bell.ring()
  }

  // MARK: The task's side

  /// Waits for the answer's status.
  func head() async throws -> Head {
    while true {
      let (head, end) = state.withLock { ($0.head, $0.end) }
      if let head { return head }
      if let end {
        try end.get()
        throw EaselError(.failed, .unreachable, "the server's answer is empty")
      }
      try await bell.wait()
    }
  }

  /// Waits for more of the body; nil at its end. `resume` is called when what was held back may come.
  func next(resume: () -> Void) async throws -> [UInt8]? {
    while true {
      let (bytes, wasHeldBack, end) = state.withLock { state in
        defer { (state.body, state.isHeldBack) = ([], false) }
        return (state.body, state.isHeldBack, state.end)
      }
      if wasHeldBack { resume() }
      if !bytes.isEmpty { return bytes }
      if let end {
        try end.get()
        return nil
      }
      try await bell.wait()
    }
  }
}
