import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

/// A restored site has the uid and the counters of the original, and knows nothing of what happened after the backup.
@Suite struct RestoredSiteTests {
  @Test func `a task that repeats the name and uid of the original's has another key`() throws {
    let tasks = try [false, true].map { isRestored in
      let scene = try Scene(hosts: 2)
      try scene.create(1, 1)
      if isRestored { try scene.site.replaceLeader() }
      try scene.run(.host(.drain, names: ["h2"]))
      return try #require(try scene.site.snapshot().tasks.first { $0.spec.verb == .drain })
    }
    #expect(tasks[0].name == tasks[1].name && tasks[0].uid == tasks[1].uid)
    #expect(tasks[0].key != tasks[1].key)
  }

  @Test(arguments: [1.0, 20])
  func `a cluster that was created after the backup is adopted`(observationSeconds: Double) throws {
    let original = try TwoSites(hosts: 2)
    try original.on(original.first.site) { _ in try original.first.create(1, 1) }
    // No observation that the original has requested may reach the restored site.
    while try original.first.site.step() {}
    let restored = try Scene(hosts: 2)
    // Time passes, on which the uids of a simulated site depend.
    restored.site.advance(to: original.first.site.now)
    restored.site.world = original.first.site.world
    restored.site.world.observationSeconds = observationSeconds
    let adoption = try restored.run(try original.adoption(from: original.first.site))
    #expect(adoption.status.phase == .succeeded, "\(adoption.status.message)")
    #expect(try restored.machines().map(\.name) == ["edge-cp-1", "edge-workers-1"])
    #expect(!restored.site.transcript.contains { $0.hasSuffix("cluster edge is Degraded") })
    #expect(try restored.cluster().status.phase == .running)
  }

  @Test func `a cluster is forgotten only when none of its hosts runs it any more`() throws {
    let scene = try Scene(hosts: 2)
    try scene.create(1, 1)
    for (index, name) in ["h2", "h1"].enumerated() {
      #expect(throws: EaselError.self) { try scene.site.submit(.forgetCluster(name: "edge")) }
      scene.site.world.reimage(try scene.host(name).uid)
      #expect(try scene.runUntil { try scene.machines().count { $0.status.phase == .failed } == index + 1 })
    }
    try scene.site.submit(.forgetCluster(name: "edge"))
    let site = try scene.site.snapshot()
    #expect(site.clusters.isEmpty && site.claims.isEmpty && site.hosts.count == 2)
  }
}
