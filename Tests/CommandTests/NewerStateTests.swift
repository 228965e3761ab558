import FoundationEssentials
import Glibc
import Testing

/// What a newer Easel wrote is refused as newer, not as damaged, and is not changed.
@Suite struct NewerStateTests {
  private func expectNewer(_ run: Run, sourceLocation: SourceLocation = #_sourceLocation) {
    #expect(
      run.status == 3 && run.errors.contains("use the newer Easel"), "\(run.errors)", sourceLocation: sourceLocation)
    #expect(!run.errors.contains("damaged"), sourceLocation: sourceLocation)
  }

  /// A site in the current schema, changed by a statement.
  private func site(after statement: String) async throws -> TestSite {
    let site = try await TestSite.fixture("f52f45e")
    try await site.output(of: "get hosts")
    try await site.sqlite(statement)
    return site
  }

  @Test(arguments: [
    "PRAGMA user_version = 999", "INSERT INTO objects VALUES ('1', 'Future', 'a', NULL, 1, '{}')",
    "UPDATE objects SET body = json_set(body, '$.spec.mode', 'future') WHERE kind = 'Cluster'",
    #"UPDATE objects SET body = json_set(body, '$.spec.binding', json('{"future":{}}')) WHERE kind = 'Machine'"#,
    #"UPDATE observations SET body = json_set(body, '$.value', json('{"future":{}}'))"#,
  ])
  func `a newer database is refused`(statement: String) async throws {
    let site = try await site(after: statement)
    // An engine takes the lease before it reads the objects, which counts as a write.
    func contents() async throws -> [Substring] {
      try await site.sqlite(".dump").split(separator: "\n").filter {
        !$0.hasPrefix("INSERT INTO lease") && !$0.hasPrefix("INSERT INTO counter")
      }
    }
    let before = try await contents()
    // These commands do not depend on observations.
    if !statement.contains("observations") {
      expectNewer(try await site.easel("get", "clusters"))
      expectNewer(try await site.easel("delete", "cluster", "shop", "--yes"))
    }
    expectNewer(try await site.easel("engine", "--until-idle"))
    #expect(try await contents().difference(from: before).count == 0)
  }

  @Test(arguments: [
    "substr(body, 1, 50)", "json_remove(body, '$.spec')", "json_set(body, '$.metadata.createdAt', 'x')",
  ])
  func `a damaged object is not taken for a newer one`(body: String) async throws {
    let site = try await site(after: "UPDATE objects SET body = \(body) WHERE kind = 'Cluster'")
    let run = try await site.easel("get", "clusters")
    #expect(run.status == 1 && run.errors.contains("damaged"), "\(run.errors)")
  }

  @Test func `a backup in a newer format is refused`() async throws {
    let site = try TestSite()
    var backup = try Data(contentsOf: URL(filePath: Fixtures.path("f52f45e/site.backup")))
    backup["EASELBAK".count] = 99
    try backup.write(to: URL(filePath: site.path + ".backup"))
    expectNewer(try await site.restore(backup: site.path + ".backup"))
    #expect(access(site.path, F_OK) != 0)
  }

  @Test(arguments: [#"{"version":99,"items":[]}"#, #"{"version":99,"blobs":{}}"#])
  func `a newer content index is refused`(index: String) async throws {
    let site = try TestSite()
    let content = site.path + ".content"
    mkdir(content, 0o700)
    try Data(index.utf8).write(to: URL(filePath: content + "/content.json"))
    expectNewer(try await site.easel("content", "verify", content))
    expectNewer(try await site.easel("content", "add", Fixtures.path("content/v1"), "--to", content))
    expectNewer(try await site.easel("site", "init", "--content", content))
    #expect(try String(contentsOfFile: content + "/content.json", encoding: .utf8) == index)
  }
}
