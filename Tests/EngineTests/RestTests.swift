// swift-format-ignore-file: NeverForceUnwrap
// A story that finds nothing where something must be has failed: stopping right there is the shortest report.

import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// A real site is looked at all the time, and written when there is news.
@Suite struct RestTests {
  /// All hosts answer, their disks a little fuller than before.
  private func answer(_ scene: Scene, _ number: Int64, but silent: String? = nil) throws {
    let cluster = try scene.cluster().uid
    let seen = try scene.site.snapshot().hosts.map { host in
      var inventory = host.status.inventory
      inventory?.disks[0].freeBytes -= number << 20
      let value =
        host.name == silent
        ? HostObservation(reachable: false, reason: "HostUnreachable", message: "no route")
        : HostObservation(
          reachable: true, bootID: host.status.bootID, agentVersion: host.status.agentVersion, inventory: inventory,
          ownerCluster: host.status.cluster.map { _ in cluster })
      return Observation(
        object: host.uid, source: "agent/\(host.name)", sequence: (1 << 50) + number, observedAt: scene.site.now,
        value: .host(value))
    }
    scene.site.overhear(seen, now: scene.site.now)
    try scene.site.settle(seconds: 15)
  }

  @Test func aDecisionBetweenTwoPollsDoesNotPostponeTheNext() throws {
    let scene = try Scene(hosts: 1, isReal: true)
    try scene.create(1, 0)
    let cluster = try #require(scene.site.leader.state.clusters.first)
    let observedAt = try #require(cluster.status.observedAt)
    scene.site.advance(to: observedAt.adding(seconds: 10))
    #expect(scene.site.leader.decision(about: .cluster(cluster.uid))?.lookAgain == observedAt.adding(seconds: 20))
  }

  @Test func whatStandsAsItStoodIsNotWrittenAgain() throws {
    let scene = try Scene(hosts: 3, isReal: true)
    try scene.create(1, 1)
    for number in 1...8 { try answer(scene, Int64(number)) }
    let (version, start) = (try scene.site.store.latestVersion(), scene.site.now)
    for number in 9...30 { try answer(scene, Int64(number)) }
    #expect(try scene.site.store.latestVersion() == version)
    #expect(scene.site.now.seconds(since: start) > 300)

    // How fresh the word of a host is follows from the engine's lease.
    var site = try scene.site.snapshot()
    site.lease.expiresAt = site.now.adding(seconds: 5)
    let host = try scene.host("h1")
    #expect(host.status.lastSeen! < start)
    #expect(site.now.seconds(since: site.lastSeen(host)!) == SiteSnapshot.noticeSeconds)
    #expect(site.now.seconds(since: site.observedAt(try scene.cluster())!) == SiteSnapshot.noticeSeconds)
    site.lease.epoch += 1
    #expect(site.lastSeen(host) == host.status.lastSeen, "another engine has not looked yet")

    try answer(scene, 31, but: "h1")
    let silent = try scene.host("h1")
    #expect(silent.status.phase == .notReady && silent.status.lastSeen! > start)
    #expect(scene.site.violations.isEmpty, "\(scene.site.violations)")
  }
}
