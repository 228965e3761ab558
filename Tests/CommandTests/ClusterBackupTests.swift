import Testing

/// `easel backup cluster` on a simulated site; the lab runs it on real hosts.
@Suite struct ClusterBackupTests {
  @Test func `a backup is taken on the first control plane, or on the one that is named`() async throws {
    let site = try await TestSite.simulated(hosts: 4)
    let created = try await site.easel(
      "create", "cluster", "edge", "--control-plane", "3", "--workers", "1", "--version", "v1.31.4", "--yes", "--wait")
    try #require(created.status == 0, "\(created)")
    #expect(try await site.easel("backup", "cluster", "edge", "--wait").status == 0)
    #expect(try await site.easel("backup", "cluster", "edge", "--from", "edge-cp-3", "--wait").status == 0)
    #expect(try JSON(try await site.easel("get", "backups", "-o", "json").output)["items"]?.array.count == 2)
    for (operation, node) in [("backup-edge-2", "host1"), ("backup-edge-3", "host3")] {
      let task = try JSON(try await site.easel("get", "task", "\(operation)/edge/backup/1", "-o", "json").output)
      #expect(task["spec.context.member.nodeName"] == .string(node))
    }
    let refused = try await site.easel("backup", "cluster", "edge", "--from", "edge-workers-1")
    #expect(refused.status == 3 && refused.errors.contains("edge-cp-1, edge-cp-2, edge-cp-3"), "\(refused)")
    #expect(try await site.easel("backup", "cluster", "other").status == 4)
  }
}
