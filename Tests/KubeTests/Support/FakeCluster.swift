import EaselModel
import EaselProcess
import Synchronization
import TestServers

@testable import EaselKube

/// An API server that behaves as it is told: each request meets the next answer for its path, or the standing one.
final class FakeCluster: Sendable {
  typealias Answer = TestServer.Answer

  private struct State {
    var standing: [String: @Sendable (TestServer.Request) -> Answer] = [:]
    var next: [String: [Answer]] = [:]
    var pauses: [Double] = []
  }

  private final class Shared: Sendable { let value = Mutex(State()) }

  private let state: Shared
  let server: TestServer

  init() throws {
    let state = Shared()
    self.state = state
    server = try TestServer { request in
      let (next, standing) = state.value.withLock { state in
        let next = state.next[request.path].flatMap { $0.isEmpty ? nil : $0[0] }
        if next != nil { state.next[request.path]?.removeFirst() }
        return (next, state.standing[request.path])
      }
      return next ?? standing?(request) ?? .status(404, "NotFound", "there is no \(request.path)")
    }
    always("/api/v1") { _ in
      .json([
        "resources": [
          ["name": "pods", "kind": "Pod", "namespaced": true], ["name": "nodes", "kind": "Node", "namespaced": false],
          ["name": "pods/eviction", "kind": "Eviction", "namespaced": true, "group": "policy", "version": "v1"],
        ]
      ])
    }
  }

  func always(_ path: String, _ answer: @escaping @Sendable (TestServer.Request) -> Answer) {
    state.value.withLock { $0.standing[path] = answer }
  }

  /// Answers the next requests for a path, one each.
  func next(_ path: String, _ answers: Answer...) { state.value.withLock { $0.next[path, default: []] += answers } }

  /// The requests for a path, in their order.
  func requests(_ path: String) -> [TestServer.Request] { server.requests.filter { $0.path == path } }

  /// The pauses that the client has made, without their time.
  var pauses: [Double] { state.value.withLock { $0.pauses } }

  /// A client that notes its pauses instead of waiting.
  func client(_ change: (inout Access) throws -> Void = { _ in }) throws -> KubeClient {
    var access = try Access(server: server.address)
    try change(&access)
    return try KubeClient(access, retry: retry)
  }

  var retry: RetryPolicy {
    var retry = RetryPolicy()
    retry.sleep = { [state] pause in
      state.value.withLock { $0.pauses.append(pause) }
      await Task.yield()
    }
    return retry
  }
}

extension TestServer.Answer {
  static func json(_ json: JSON) -> Self { Self(body: Array(json.text.utf8)) }

  static func status(_ code: Int, _ reason: String, _ message: String, details: JSON = [:], headers: [String] = [])
    -> Self
  {
    let status: JSON = [
      "kind": "Status", "code": .int(code), "reason": .string(reason), "message": .string(message), "details": details,
    ]
    return Self(status: code, headers: headers, body: Array(status.text.utf8))
  }

  /// A watch that tells these events and ends.
  ///
  /// - Parameter cut: what is sent of one more event before the connection breaks.
  static func events(_ events: [JSON], cut: String? = nil) -> Self {
    Self(stream: { send in
      for event in events where !send(event.text + "\n") { return false }
      guard let cut else { return true }
      _ = send(cut)
      return false
    })
  }

  /// A page of pods.
  static func pods(_ pods: [JSON], version: String, rest: String = "") -> Self {
    .json(["metadata": ["resourceVersion": .string(version), "continue": .string(rest)], "items": .array(pods)])
  }
}

func pod(_ name: String, version: Int) -> JSON {
  ["metadata": ["name": .string(name), "namespace": "default", "resourceVersion": .string(String(version))]]
}

func event(_ type: String, _ object: JSON) -> JSON { ["type": .string(type), "object": object] }
