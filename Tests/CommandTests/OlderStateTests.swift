import EaselModel
import EaselPlans
import EaselRuntime
import EaselStore
import Testing

/// This build continues what earlier builds wrote. The sites are simulated.
@Suite struct OlderStateTests {
  /// Requires that all operations have succeeded, then scales and deletes every cluster.
  private func finishLifecycle(of site: TestSite) async throws {
    try await site.eventually("all operations end") {
      try await site.items(of: "operations").allSatisfy {
        $0["status.finishedAt"] != nil || $0["status.phase"] == .string("Stopped")
      }
    }
    for operation in try await site.items(of: "operations") {
      try #require(operation["status.phase"] == .string("Succeeded"), "\(operation)")
    }
    let edge = try JSON(try await site.output(of: "get cluster edge -o json"))
    #expect(edge["status.kubernetesVersion"] == .string("v1.32.1"))
    for name in try await site.items(of: "clusters").compactMap({ $0["metadata.name"]?.string }) {
      try await site.output(of: "scale cluster \(name) --workers 2 --yes --wait")
      try await site.output(of: "delete cluster \(name) --yes --wait")
    }
    #expect(try await site.items(of: "machines").isEmpty)
    try await site.output(of: "audit verify")
  }

  @Test(arguments: Fixtures.builds)
  func `every stored object, observation and secret is read`(build: String) async throws {
    let site = try await TestSite.fixture(build)
    let rows = try await site.sqlite(
      ["objects", "observations", "secrets"].map { "SELECT count(*) FROM \($0);" }.joined())
    let counts = try SQLiteStore.open(directory: site.path, create: false).read { reader in
      [
        try Kind.all.flatMap { try reader.records($0, scope: nil) }.count, try reader.observations(since: 0).count,
        try reader.secretNames(prefix: "").keys.compactMap { try reader.secret($0) }.count,
      ]
    }
    #expect(counts == rows.split(separator: "\n").compactMap { Int($0) } && counts[0] > 0)
  }

  @Test(arguments: Fixtures.builds)
  func `operations with open tasks continue`(build: String) async throws {
    let site = try await TestSite.fixture(build)
    let open = try await site.items(of: "tasks").filter { $0["status.finishedAt"] == nil }
    #expect(Set(open.compactMap { $0["spec.operation.name"]?.string }) == ["upgrade-edge-2", "create-new-1"])
    try await site.output(of: "engine --until-idle")
    try await finishLifecycle(of: site)
  }

  @Test(arguments: Fixtures.builds.dropFirst())
  func `a site backup is restored and continues`(build: String) async throws {
    let site = try TestSite()
    let restored = try await site.restore(backup: Fixtures.path("\(build)/site.backup"))
    try #require(restored.status == 0, "\(restored.errors)")
    #expect(
      try await site.items(of: "clusters").map { $0["metadata.name"]?.string } == ["cloud", "edge", "new", "shop"])
    try await site.output(of: "engine --until-idle")
    try await site.output(of: "retry upgrade-edge-2 --yes --wait")
    try await finishLifecycle(of: site)
  }

  @Test func `the index of a pull keeps its releases and sources`() throws {
    let index = try ContentFolder(path: Fixtures.path("content/v2-pulled")).index
    #expect(index.releases?.map(\.version) == ["v1.35.6"])
    #expect(Set(index.releases?.first?.files ?? []) == Set(index.items.map(\.sha256)))
    #expect(index.items.allSatisfy { $0.source != nil && $0.digest != nil })
  }

  @Test(arguments: [1, 2])
  func `both versions of the content index are verified and copied`(version: Int) async throws {
    let (site, source) = (try TestSite(), Fixtures.path("content/v\(version)"))
    let original = try ContentFolder(path: source).index
    #expect(original.version == version && original.items.count >= 2)
    try await site.output(of: "site init")
    let added = try await site.easel("content", "add", source)
    try #require(added.status == 0, "\(added.errors)")
    try await site.output(of: "content verify")
    let copied = try JSON(try await site.output(of: "content list -o json"))["items"]?.array ?? []
    #expect(Set(copied.compactMap { $0["sha256"]?.string }) == Set(original.items.map(\.sha256)))
  }
}
