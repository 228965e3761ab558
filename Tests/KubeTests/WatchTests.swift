import EaselModel
import Glibc
import Synchronization
import TestServers
import Testing

@testable import EaselKube

@Suite struct WatchTests {
  private let cluster: FakeCluster
  private let pods = "/api/v1/pods"

  init() throws { cluster = try FakeCluster() }

  /// What a watch tells, up to a number of events.
  private func told(_ count: Int, by client: KubeClient? = nil) async throws -> [String] {
    var told: [String] = []
    for try await event in try (client ?? cluster.client()).watch(.pod) {
      switch event {
      case .changed(let object): told.append("\(object.name) \(object.resourceVersion)")
      case .deleted(let object): told.append("\(object.name) is gone")
      case .current: told.append("current")
      case .stale(let error): told.append("stale: \(error.code)")
      }
      if told.count == count { break }
    }
    return told
  }

  @Test func `a long list comes page by page, as it is read`() async throws {
    cluster.always(pods) { request in
      let page = Int(request.query.split(separator: "continue=").dropFirst().first ?? "0") ?? 0
      let pods = (0..<250).map { pod("p\(page * 250 + $0)", version: 1) }
      return .pods(pods, version: "9", rest: page < 39 ? String(page + 1) : "")
    }
    let list = try cluster.client().list(.pod)
    var count = 0
    for try await pod in list {
      #expect(pod.kind == .pod)
      count += 1
      #expect(cluster.requests(pods).count == (count + 249) / 250)
    }
    #expect(count == 10_000)
  }

  @Test func `a cut watch goes on after the last event, told once`() async throws {
    cluster.next(
      pods, .pods([pod("a", version: 3)], version: "5"),
      .events(
        [event("MODIFIED", pod("a", version: 6)), event("BOOKMARK", pod("", version: 8))], cut: "{\"type\":\"MOD"),
      .events([event("ADDED", pod("b", version: 9))]), .events([event("DELETED", pod("a", version: 10))]))
    #expect(try await told(5) == ["a 3", "current", "a 6", "b 9", "a is gone"])
    let places = cluster.requests(pods).map { request in
      request.query.split(separator: "&").first { $0.hasPrefix("resourceVersion=") }.map { String($0.dropFirst(16)) }
    }
    #expect(places == [nil, "5", "8", "9"])
  }

  @Test(arguments: [true, false])
  func `a forgotten place makes it list again, and tells what was missed`(inStream: Bool) async throws {
    let gone: TestServer.Answer =
      inStream
      ? .events([event("ERROR", ["kind": "Status", "code": 410, "reason": "Gone", "message": "too old"])])
      : .status(410, "Expired", "too old")
    cluster.next(
      pods, .pods([pod("a", version: 1), pod("b", version: 2), pod("c", version: 3)], version: "5"), gone,
      .pods([pod("a", version: 1), pod("c", version: 7)], version: "8"), .events([event("ADDED", pod("d", version: 9))])
    )
    #expect(try await told(8) == ["a 1", "b 2", "c 3", "current", "c 7", "b is gone", "current", "d 9"])
  }

  @Test func `a server that is away for long makes what was told stale, until it is back`() async throws {
    let away = TestServer.Answer.status(503, "ServiceUnavailable", "starting")
    cluster.next(pods, .pods([pod("a", version: 1)], version: "5"))
    cluster.next(pods, away, away, away, away, away, away, away, away, away, away)
    cluster.next(pods, .events([event("MODIFIED", pod("a", version: 6))]))
    #expect(try await told(5) == ["a 1", "current", "stale: ServiceUnavailable", "current", "a 6"])
  }

  @Test func `garbage in a watch is as good as a cut`() async throws {
    cluster.next(
      pods, .pods([], version: "5"), .init(stream: { $0("\u{0}<html>\n") }),
      .events([event("ADDED", pod("a", version: 6))]))
    #expect(try await told(2) == ["current", "a 6"])
  }

  @Test func `bytes that trickle in one by one make the same events`() async throws {
    let text = event("ADDED", pod("é🚀", version: 6)).text + "\n"
    cluster.next(pods, .pods([], version: "5"), .init(stream: { send in text.allSatisfy { send(String($0)) } }))
    #expect(try await told(2) == ["current", "é🚀 6"])
  }

  @Test func `who may not watch is told, and nothing is tried again`() async throws {
    cluster.next(pods, .pods([], version: "5"), .status(403, "Forbidden", "no watch for you"))
    let error = await #expect(throws: EaselError.self) { try await told(2) }
    #expect(error?.code == "Forbidden")
  }

  private func maxBuffer(_ setting: String) throws -> Int {
    let file = open("/proc/sys/net/ipv4/\(setting)", O_RDONLY | O_CLOEXEC)
    defer { close(file) }
    var bytes = [UInt8](repeating: 0, count: 100)
    let count = max(0, read(file, &bytes, bytes.count))
    let sizes = String(decoding: bytes[..<count], as: UTF8.self).split(whereSeparator: \.isWhitespace)
    return try #require(sizes.last.flatMap { Int($0) })
  }

  @Test func `a flood never runs far ahead of its reader, and ends with it`() async throws {
    let sent = Mutex(0)
    let hasEnded = Mutex(false)
    let line = String(repeating: "x", count: 99_999) + "\n"
    cluster.next(
      "/api/v1/namespaces/default/pods/web/log",
      .init(stream: { send in
        while send(line) { sent.withLock { $0 += 100_000 } }
        hasEnded.withLock { $0 = true }
        return false
      }))
    // What the kernel may hold for a connection, and a little more.
    let limit = try maxBuffer("tcp_rmem") + maxBuffer("tcp_wmem") + (6 << 20)
    var read = 0
    for try await line in try await cluster.client().logs(of: "web", follow: true) {
      read += line.utf8.count
      try #require(sent.withLock { $0 } - read < limit)
      if read > limit + (4 << 20) { break }
    }
    while !hasEnded.withLock({ $0 }) { await Task.yield() }
  }
}
