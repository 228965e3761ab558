import EaselRuntime
import EaselSite
import FoundationEssentials
import Glibc
import Testing

/// What a backup of a site contains.
@Suite struct BackupContentsTests {
  private func backUp(_ site: TestSite, to file: String) async throws {
    let run = try await site.easel("site", "backup", file, "--passphrase-file", Fixtures.path("passphrase.txt"))
    try #require(run.status == 0, "\(run.errors)")
  }

  private func restored(from site: TestSite) async throws -> TestSite {
    try await backUp(site, to: site.parent + "/backup")
    let copy = try TestSite()
    let run = try await copy.restore(backup: site.parent + "/backup")
    try #require(run.status == 0 && run.errors.isEmpty, "\(run.errors)")
    return copy
  }

  private func write(_ path: String) throws {
    try FileManager.default.createDirectory(
      at: URL(filePath: path).deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(path.utf8).write(to: URL(filePath: path))
  }

  private func files(of site: TestSite) throws -> [String: Data] {
    let names = try FileManager.default.subpathsOfDirectory(atPath: site.path)
    return Dictionary(
      uniqueKeysWithValues: names.compactMap { name in
        (try? Data(contentsOf: URL(filePath: "\(site.path)/\(name)"))).map { (name, $0) }
      })
  }

  @Test func `each file of a used site is restored, or is declared disposable and documented`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    try await site.output(of: "create cluster edge --control-plane 1 --workers 0 --version v1.31.4 --yes --wait")
    try await site.output(of: "apply -f \(Fixtures.checkout)/examples/edge-stack/1.0.0 --yes")
    try await site.output(of: "content add \(Fixtures.path("content/v2"))")
    try await site.output(of: "content keygen \(site.parent)/key --no-password")
    try await site.output(of: "content trust add \(site.parent)/key.pub")
    try await site.eventually("the engine has exited") { site.enginePIDs().isEmpty }
    let kept = [
      "gateway/invitations.json", "drafts/edge", "backups/edge-1/etcd.db.sealed", "later/feature/logs", ".hidden",
    ]
    for name in kept + ["gateway/hosts.keys", "restoring-edge-1/pki.tar"] { try write("\(site.path)/\(name)") }

    let copy = try await restored(from: site)
    let (original, copied) = (try files(of: site), try files(of: copy))
    // The restore itself changes these two.
    for (name, data) in original where !["state.db", "audit.head"].contains(name) && !name.hasPrefix("state.db-") {
      let isDisposable = SiteBackup.disposable.contains {
        fnmatch($0, name, 0) == 0 || fnmatch($0 + "/*", name, 0) == 0
      }
      #expect(copied[name] == (isDisposable ? nil : data), "\(name)")
    }
    #expect(Set(copied.keys).isSuperset(of: kept + ["content-trust.yaml", "seal.key"]))
    #expect(copied.keys.contains { $0.hasPrefix("layers/") })
    #expect(copied.keys.allSatisfy { original[$0] != nil || $0.hasPrefix("state.db-") })
    #expect(try await copy.easel("content", "add", Fixtures.path("content/v2")).status == 3)

    let manual = try String(contentsOfFile: Fixtures.checkout + "/docs/reference/store.md", encoding: .utf8)
    let made = Set(original.keys.map { $0.prefix { $0 != "/" } }).subtracting(["later", ".hidden", "restoring-edge-1"])
    for name in made where !name.hasPrefix("state.db-") { #expect(manual.contains("`\(name)"), "\(name)") }
  }

  @Test func `links are followed, and neither a loop, a pipe nor an earlier backup gets in`() async throws {
    let site = try TestSite()
    try await site.output(of: "site init")
    for name in ["hosts", "disk/edge-1/etcd.db.sealed"] { try write("\(site.parent)/\(name)") }
    for (name, target) in ["known_hosts": "../hosts", "backups": "../disk", "loop": ".", "dangling": "nowhere"] {
      try #require(symlink(target, "\(site.path)/\(name)") == 0)
    }
    try #require(mkfifo(site.path + "/pipe", 0o600) == 0)
    try await backUp(site, to: site.path + "/monday")
    let copied = try files(of: try await restored(from: site))
    #expect(
      copied["known_hosts"] == Data("\(site.parent)/hosts".utf8) && copied["backups/edge-1/etcd.db.sealed"] != nil)
    #expect(!copied.keys.contains { $0.hasPrefix("loop") || ["dangling", "pipe", "monday"].contains($0) })
  }

  @Test(arguments: ["f52f45e/site.backup", "f395692d/trusting-site.backup"])
  func `the restore of an earlier build's backup says that the trusted keys are missing`(name: String) async throws {
    let site = try TestSite()
    let run = try await site.restore(backup: Fixtures.path(name))
    #expect(run.status == 0 && run.errors.contains("--state \(site.path) content trust add"), "\(run)")
    #expect(try await site.output(of: "events").contains("accepts unsigned content"))
    #expect(try await !site.items(of: "hosts").isEmpty)
  }
}
