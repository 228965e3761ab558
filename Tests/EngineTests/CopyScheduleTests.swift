import EaselEngine
import EaselModel
import EaselSimulation
import Testing

@Suite struct CopyScheduleTests {
  @Test func `scheduled backups share their copies, and a requested one is copied at once`() throws {
    let scene = try Scene(hosts: 8)
    let spec = scene.spec(1, 0)
    let site = try UnattendedSite(scene, ["backup-to": "/copies"])
    for number in 1...8 {
      try scene.site.submit(.createCluster(name: number == 1 ? "edge" : "c\(number)", spec: spec, labels: [:]))
      try site.run(seconds: 3 * 3600)
    }
    let (before, backups) = (site.copyCount, try scene.site.snapshot().objects[Backup.self].count)
    for _ in 0..<48 {
      // A poll starts a backup that is due.
      for cluster in try scene.site.snapshot().clusters { scene.site.world.edit(cluster: cluster.uid) { _ in } }
      try site.run(seconds: 3600)
    }
    #expect(try scene.site.snapshot().objects[Backup.self].count - backups >= 14)
    #expect((3...5).contains(site.copyCount - before))
    let scheduled = site.copyCount
    try scene.site.submit(.run(.backupCluster, cluster: "edge"))
    try site.run(seconds: 300)
    #expect(site.copyCount > scheduled)
  }
}
