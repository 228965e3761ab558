import EaselModel
import TestServers
import Testing

@testable import EaselKube

@Suite struct RequestTests {
  private let cluster: FakeCluster

  init() throws { cluster = try FakeCluster() }

  @Test func `an overloaded server is asked again when it wants to be, and a broken one after growing pauses`()
    async throws
  {
    cluster.next(
      "/api/v1/nodes/n1", .status(429, "TooManyRequests", "slow down", headers: ["Retry-After: 7"]),
      .init(status: 502, body: Array("<html>bad gateway</html>".utf8)), .json(["metadata": ["name": "n1"]]))
    #expect(try await cluster.client().get(.node, "n1").name == "n1")
    #expect(cluster.pauses.count == 2)
    #expect(cluster.pauses[0] > 7 && cluster.pauses[0] <= 7.25)
    #expect(cluster.pauses[1] >= 0.25 && cluster.pauses[1] <= 0.5)
  }

  @Test func `a server that stays broken is given up with its own words`() async throws {
    cluster.always("/api/v1/nodes/n1") { _ in .status(500, "InternalError", "etcdserver: leader changed") }
    let error = await #expect(throws: EaselError.self) { try await cluster.client().get(.node, "n1") }
    #expect(error?.message == "reading Node n1: etcdserver: leader changed")
    #expect(error?.code == "InternalError")
    #expect(cluster.requests("/api/v1/nodes/n1").count == 5)
  }

  @Test func `what is forbidden, missing or garbage is not asked for again`() async throws {
    cluster.next("/api/v1/nodes/n1", .status(403, "Forbidden", "no"), .init(body: Array("{\"metadata\":".utf8)))
    for code in ["Forbidden", "InvalidAnswer", "NotFound"] {
      let error = await #expect(throws: EaselError.self) { try await cluster.client().get(.node, "n1") }
      #expect(error?.code == code)
    }
    #expect(cluster.pauses.isEmpty)
  }

  @Test func `nobody at the address is an error that says so`() async throws {
    let client = try KubeClient(Access(server: "http://127.0.0.1:1"), retry: cluster.retry)
    let error = await #expect(throws: EaselError.self) { try await client.get(.node, "n1") }
    #expect(error?.code == "Unreachable")
    #expect(error?.message.contains("http://127.0.0.1:1 does not respond") == true)
  }

  @Test func `a cancelled request ends at once`() async throws {
    cluster.server.spoil("/api/v1/nodes/n1", .silence)
    let client = try cluster.client()
    let task = Task { try await client.get(.node, "n1") }
    while cluster.requests("/api/v1/nodes/n1").isEmpty { await Task.yield() }
    task.cancel()
    await #expect(throws: CancellationError.self) { try await task.value }
  }

  @Test func `many requests at once ask only once where a kind is`() async throws {
    for index in 0..<50 { cluster.always("/api/v1/nodes/n\(index)") { _ in .json(["metadata": ["name": "x"]]) } }
    let client = try cluster.client()
    try await withThrowingTaskGroup { group in
      for index in 0..<50 { group.addTask { _ = try await client.get(.node, "n\(index)") } }
      try await group.waitForAll()
    }
    #expect(cluster.requests("/api/v1").count == 1)
  }

  @Test func `a kind that is defined later is found then`() async throws {
    let kind = KubeKind("example.org/v1", "Widget")
    let client = try cluster.client()
    let error = await #expect(throws: EaselError.self) { try await client.get(kind, "w") }
    #expect(error?.code == "UnknownKind")
    cluster.always("/apis/example.org/v1") { _ in
      .json(["resources": [["name": "widgets", "kind": "Widget", "namespaced": true]]])
    }
    cluster.always("/apis/example.org/v1/namespaces/default/widgets/w") { _ in .json(["metadata": ["name": "w"]]) }
    #expect(try await client.get(kind, "w").name == "w")
  }

  @Test func `a conflict names the owner of each field`() async throws {
    let causes: JSON = [
      [
        "reason": "FieldManagerConflict", "message": "conflict with \"kubectl-edit\" using v1",
        "field": ".metadata.labels.tier",
      ],
      [
        "reason": "FieldManagerConflict", "message": "conflict with \"flux\" with subresource \"status\" using v1",
        "field": ".spec.x",
      ],
    ]
    cluster.next(
      "/api/v1/nodes/n1", .status(409, "Conflict", "Apply failed with 2 conflicts", details: ["causes": causes]))
    let error = await #expect(throws: EaselError.self) {
      try await cluster.client().apply(KubeObject(.node, "n1"), as: "easel")
    }
    #expect(error?.category == .conflict)
    #expect(
      error?.also?.map(\.description) == ["metadata.labels.tier: kubectl-edit owns it", "spec.x: flux owns it"])
    let request = try #require(cluster.requests("/api/v1/nodes/n1").first)
    #expect(request.method == "PATCH" && request.query == "fieldManager=easel&fieldValidation=Ignore")
    #expect(request.headers["content-type"] == "application/apply-patch+yaml")
  }

  @Test func `deleting names the very object, and nothing to delete is no error`() async throws {
    cluster.next("/api/v1/namespaces/default/pods/web", .json([:]))
    let client = try cluster.client()
    #expect(try await client.delete(.pod, "web", uid: "u1"))
    #expect(try await !client.delete(.pod, "web"))
    let body = try JSON(parsing: #require(cluster.requests("/api/v1/namespaces/default/pods/web").first).body)
    #expect(body.preconditions == ["uid": "u1"])
  }

  @Test func `a budget's refusal comes with its reason, and is no overload`() async throws {
    let path = "/api/v1/namespaces/default/pods/web/eviction"
    let words = "The disruption budget web needs 2 healthy pods and has 2 currently"
    cluster.next(
      path, .status(429, "TooManyRequests", "Too many requests"),
      .status(
        429, "TooManyRequests", "Cannot evict pod as it would violate the pod's disruption budget.",
        details: ["causes": [["reason": "DisruptionBudget", "message": .string(words)]]]))
    let error = await #expect(throws: EaselError.self) { try await cluster.client().evict(pod: "web") }
    #expect(error?.category == .refused)
    #expect(error?.message == "evicting Pod web: \(words)")
    #expect(cluster.pauses.count == 1)
    #expect(try JSON(parsing: cluster.requests(path)[0].body).apiVersion == "policy/v1")
  }

  @Test func `a log's last line counts without a line feed`() async throws {
    cluster.next("/api/v1/namespaces/default/pods/web/log", .init(stream: { $0("one\ntw") && $0("o\n\nthree") }))
    var lines: [String] = []
    for try await line in try await cluster.client().logs(of: "web", last: 4) { lines.append(line) }
    #expect(lines == ["one", "two", "", "three"])
  }
}
