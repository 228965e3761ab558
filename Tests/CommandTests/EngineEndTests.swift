import EaselModel
import EaselRuntime
import FoundationEssentials
import Testing

/// Why no engine runs: what the last one wrote down, and what can be seen of its process.
@Suite struct EngineEndTests {
  @Test func `an engine that cannot go on leaves its reason, until another one leads`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let directory = StateDirectory(given: site.path)
    #expect(EngineEnd.last(in: directory) == nil)
    EngineEnd.note(EaselError(.failed, reported: "DiskFull", "writing the state: the disk is full"), in: directory)
    let end = try #require(EngineEnd.last(in: directory))
    #expect(end.reason == "the last one ended: writing the state: the disk is full")
    #expect(end.cause == "writing the state: the disk is full")
    #expect(try await site.easel("engine", "--until-idle").status == 0)
    #expect(EngineEnd.last(in: directory) == nil)
  }

  @Test func `waiting for an operation ends when every engine fails`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    try await site.sqlite(
      "CREATE TRIGGER broken BEFORE INSERT ON objects WHEN NEW.kind = 'Machine' BEGIN SELECT RAISE(FAIL, 'broken'); END"
    )
    let run = try await site.easel("create", "cluster", "edge", "--version", "v1.31.4", "--yes", "--wait")
    #expect(run.status == 1 && run.errors.contains("the engine keeps ending"), "\(run.errors)")
  }

  @Test(.timeLimit(.minutes(15)))
  func `who skips or retries and waits is told what comes of that, not why it had stopped`() async throws {
    let site = try await TestSite.simulated(hosts: 3)
    func easel(_ words: String...) async throws -> Run { try await site.easel(words + ["--yes", "--wait"]) }
    #expect(try await easel("create", "cluster", "edge", "--version", "v1.31.4", "--workers", "2").status == 0)
    #expect(try await easel("host", "shutdown", "host2").status == 0)
    let upgrade = try await easel("upgrade", "cluster", "edge", "--version", "v1.32.1")
    #expect(upgrade.status == 1 && upgrade.errors.contains("host host2 is shut down"), "\(upgrade.errors)")
    #expect(upgrade.errors.contains("easel --state \(site.path) retry upgrade-edge-3"), "\(upgrade.errors)")
    #expect(upgrade.errors.contains("easel --state \(site.path) skip upgrade-edge-3,"), "\(upgrade.errors)")
    let first = try await easel("skip", "upgrade-edge-3")
    #expect(first.status == 1 && first.errors.contains("stopped: edge-workers-1"), "\(first.errors)")
    let second = try await easel("skip", "upgrade-edge-3", "--step", "stage-content", "--item", "edge-workers-1")
    #expect(second.output.contains("upgrade-edge-3 succeeded"), "\(second.output) \(second.errors)")
  }
}
