import EaselProcess
import FoundationEssentials
import Glibc
import Testing

/// A site goes into one file and comes out of it elsewhere; who changes the hosts then is for an operator to say.
@Suite struct BackupTests {
  private let site: TestSite
  private let copy: TestSite
  private var file: String { site.path + ".backup" }
  private var passphrase: String { site.path + ".passphrase" }

  init() throws {
    (site, copy) = (try TestSite(), try TestSite())
    try Data("correct horse\nmore\n".utf8).write(to: URL(filePath: passphrase))
  }

  private func backUp() async throws {
    let run = try await site.easel("site", "backup", file, "--passphrase-file", passphrase)
    try #require(run.status == 0, "\(run.errors)")
  }

  private func restore() async throws -> Run {
    try await copy.easel("site", "restore", file, "--passphrase-file", passphrase)
  }

  private func phase(_ operation: String, of site: TestSite) async throws -> JSON? {
    try JSON(try await site.easel("get", "operation", operation, "-o", "json").output)["status.phase"]
  }

  @Test(.timeLimit(.minutes(15)))
  func `a site that was backed up in the middle of an operation goes on from the copy when that is confirmed`()
    async throws
  {
    try #require(try await site.easel("site", "init", "--simulated", "3").status == 0)
    let engine = try site.start(["engine", "--pace", "4"])
    let made = try await site.easel(
      "create", "cluster", "edge", "--control-plane", "1", "--workers", "1", "--version", "v1.31.4", "--yes")
    try #require(made.status == 0, "\(made.errors)")
    try await site.eventually("a task runs") {
      let tasks = try JSON(try await site.easel("get", "tasks", "-o", "json").output)["items"]?.array ?? []
      return tasks.contains { $0["spec.verb"] == .string("prepare") && $0["status.state"] == .string("Running") }
    }
    try await backUp()
    kill(engine.pid, SIGTERM)
    _ = try await TestSite.end(of: engine)

    let restored = try await restore()
    try #require(restored.status == 0, "\(restored.errors)")
    #expect(try await copy.easel("audit", "verify").status == 0)
    let audit = try await copy.easel("audit", "list").output
    #expect(audit.contains("back up site") && audit.contains("restore site"), "\(audit)")
    let original = try JSON(try await site.easel("get", "tasks", "-o", "json").output)["items"]?.array ?? []
    let copied = try JSON(try await copy.easel("get", "tasks", "-o", "json").output)["items"]?.array ?? []
    let open = copied.filter { $0["status.state"] != .string("Succeeded") }
    #expect(!open.isEmpty && !open.contains { task in original.contains { $0["spec.key"] == task["spec.key"] } })
    // It looks, and ends; nothing moves.
    #expect(try await copy.easel("engine", "--until-idle").status == 0)
    #expect(try await phase("create-edge-1", of: copy) == .string("Stopped"))
    let plan = try await copy.easel("host", "reboot", "host3", "--dry-run")
    #expect(plan.output.contains("this site was restored from a backup of"), "\(plan)")
    #expect(plan.output.contains("operations from the backup continue: create-edge-1"), "\(plan)")

    let retried = try await copy.easel("retry", "create-edge-1", "--yes", "--wait")
    #expect(retried.status == 0 && retried.output.contains("refuse the original"), "\(retried)")
    #expect(try await phase("create-edge-1", of: copy) == .string("Succeeded"))
    let again = try await copy.easel("host", "reboot", "host3", "--dry-run").output
    #expect(!again.contains("restored from"))
    #expect(try await copy.easel("audit", "verify").status == 0)
  }

  @Test func `what cannot be restored is said, and leaves nothing`() async throws {
    try #require(try await site.easel("site", "init").status == 0)
    try await backUp()
    let folder = String(copy.path.dropLast("/site".count))
    func expectNothing(_ words: String) async throws {
      let run = try await restore()
      #expect(run.status != 0 && run.errors.contains(words), "\(run)")
      #expect(try FileManager.default.contentsOfDirectory(atPath: folder).isEmpty)
    }
    try Data("wrong horse\n".utf8).write(to: URL(filePath: passphrase))
    try await expectNothing("the passphrase is wrong")
    try Data("\n".utf8).write(to: URL(filePath: passphrase))
    try await expectNothing("the passphrase is empty")
    #expect(try await site.easel("site", "backup", file, "--passphrase-file", passphrase).status == 2)
    try Data("correct horse".utf8).write(to: URL(filePath: passphrase))
    let good = try Data(contentsOf: URL(filePath: file))
    try good.dropLast(9).write(to: URL(filePath: file))
    try await expectNothing("it was changed or truncated")
    try good.write(to: URL(filePath: file))
    #expect(try await restore().status == 0)
    #expect(try await restore().errors.contains("it already contains one"))
  }

  @Test(.enabled(if: AgentHost.isPossible, "needs sshd"), .timeLimit(.minutes(15)))
  func `hosts take nothing more from the original once the copy was told to change something`() async throws {
    let folder = String(site.path.dropLast("/site".count))
    let (one, two) = (try await AgentHost(folder + "/one"), try await AgentHost(folder + "/two"))
    try #require(try await site.easel("site", "init").status == 0)
    let added = try await site.easel(try await one.words("one"))
    try #require(added.status == 0, "\(added.errors)")
    try await backUp()
    try #require(try await restore().status == 0)
    func isOwned() async throws -> Bool {
      try #require(try await site.easel("engine", "--until-idle").status == 0)
      let conditions = try JSON(try await site.easel("get", "host", "one", "-o", "json").output)["status.conditions"]
      return !(conditions?.array ?? []).contains {
        $0["type"] == .string("Owned") && $0["status"] == .string("False")
      }
    }
    // The copy looks only.
    try #require(try await copy.easel("engine", "--until-idle").status == 0)
    #expect(try await isOwned())
    var words = try await two.words("two")
    words[words.firstIndex(of: "192.0.2.7") ?? 0] = "192.0.2.8"
    let changed = try await copy.easel(words)
    try #require(changed.status == 0, "\(changed.errors)")
    #expect(try await !isOwned())
    let refused = try await site.easel("host", "reboot", "one", "--yes")
    #expect(refused.status == 3 && refused.errors.contains("a copy of this site, restored"), "\(refused)")
  }
}
