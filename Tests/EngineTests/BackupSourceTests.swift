import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// A backup comes from a control plane that is whole, and only such a backup is the default of a restore.
@Suite struct BackupSourceTests {
  private let backUp = Intent.run(.backupCluster, cluster: "edge")

  private func backups(_ scene: Scene) throws -> [Backup] {
    try scene.site.snapshot().objects[Backup.self].sorted { $0.spec.takenAt < $1.spec.takenAt }
  }

  private func waitADay(_ scene: Scene) throws {
    scene.site.advance(to: scene.site.now.adding(seconds: 25 * 3600))
    try scene.site.replaceLeader()
    try scene.site.settle(seconds: 300)
  }

  @Test func `on request, on schedule and before an upgrade, the next control plane is tried`() throws {
    let scene = try Scene.running(3)
    for host in ["h1", "h2"] { try scene.damage(host, .keysMissing) }
    let requested = try scene.run(backUp)
    #expect(
      try requested.status.phase == .succeeded && scene.tasks(of: requested) == ["backup h1", "backup h2", "backup h3"])
    try waitADay(scene)
    #expect(try backups(scene).map(\.status.verified) == [true, true] && scene.condition("BackedUp") == .yes)
    let upgrade = try scene.run(
      scene.change { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 1) })
    #expect(try scene.tasks(of: upgrade).filter { $0.hasPrefix("backup") }.last == "backup h3")
    #expect(scene.site.violations == [])
  }

  @Test func `without a whole control plane the backup stops, and a retry tries them all again`() throws {
    let scene = try Scene.running(3)
    for host in ["h1", "h2", "h3"] { try scene.damage(host, .keysMissing) }
    let stopped = try scene.run(backUp)
    #expect(stopped.status.phase == .stopped && stopped.status.message.contains("pki/ca.key"))
    #expect(try scene.run(.retry(operation: stopped.name, step: nil, item: nil)).status.phase == .stopped)
    #expect(try scene.tasks(of: stopped).count == 6)
    try scene.run(.abort(operation: stopped.name))
    try waitADay(scene)
    #expect(try backups(scene).isEmpty && scene.condition("BackedUp") == .no)
    #expect(try scene.diagnosis().findings.contains { $0.command == "easel backup cluster edge" })
  }

  @Test func `a control plane that is named is the only one tried`() throws {
    let scene = try Scene.running(3)
    try scene.damage("h1", .keysMissing)
    let stopped = try scene.run(.run(.backupCluster, cluster: "edge", arguments: ["from": "edge-cp-1"]))
    #expect(try stopped.status.phase == .stopped && scene.tasks(of: stopped) == ["backup h1"])
  }

  @Test func `without a quorum, a backup is taken only on request, and is not the default`() throws {
    let scene = try Scene.running(3)
    try scene.run(backUp)
    try scene.kill("h1", "h2")
    try waitADay(scene)
    try scene.run(backUp)
    #expect(try backups(scene).map(\.status.verified) == [true, false])
    let restore = try scene.repair(.run(.restoreCluster, cluster: "edge"))
    #expect(try restore.spec.arguments?["from"]?.name == backups(scene)[0].name)
  }
}
