import EaselModel
import EaselSimulation
import Testing

@testable import EaselEngine

@Suite struct AlertTests {
  private func site() throws -> UnattendedSite { try UnattendedSite(Scene.running(3, 1, free: 0), ["repair": "off"]) }

  @Test func `a silent host is to be switched on before it is removed`() throws {
    let site = try site()
    site.site.world.kill("host-2")
    try site.run(seconds: 120)
    let alert = try #require(site.firing.first)
    #expect(try alert.command == site.scene.diagnosis().findings[0].remedies[0].command)
    #expect(!alert.command.contains("remove") && alert.advice.contains("easel remove machine edge-cp-2"))
  }

  @Test func `a lost quorum resolves no dead host, and ends with the first that returns`() throws {
    let site = try site()
    for host in ["host-2", "host-3"] as [UID] {
      site.site.world.kill(host)
      try site.run(seconds: 600)
    }
    #expect(site.firing.map(\.cause) == ["HostDown", "QuorumLost"])
    site.site.world.revive("host-3")
    try site.run(seconds: 600)
    #expect(site.firing.map(\.hosts) == [["h2"]] && site.received.count == 3)
  }

  @Test func `a host that is back is resolved while an operation waits`() throws {
    let site = try site()
    site.site.world.kill("host-4")
    try site.run(seconds: 600)
    #expect(site.firing.map(\.cause) == ["HostDown"])
    var snapshot = try site.site.snapshot()
    let alert = try #require(snapshot.objects[Alert.self].first)
    var host = try site.scene.host("h4")
    var operation = try #require(snapshot.operations.first)
    operation.status.phase = .running
    snapshot.operations.put(operation)
    #expect(!SiteFindings(snapshot).hasEnded(alert.spec, in: snapshot))
    host.status.phase = .ready
    snapshot.hosts.put(host)
    #expect(SiteFindings(snapshot).hasEnded(alert.spec, in: snapshot))
  }

  @Test(arguments: [Finding.Cause.operationStopped, .operationBlocked, .operationStalled])
  func `the alert of an operation ends when that operation runs again`(cause: Finding.Cause) throws {
    var snapshot = try site().site.snapshot()
    var operation = try #require(snapshot.operations.first)
    operation.status.phase = .running
    snapshot.operations.put(operation)
    var alert = Alert.Spec()
    (alert.cause, alert.cluster) = (cause.rawValue, operation.spec.target.name)
    let findings = SiteFindings(snapshot)
    #expect(findings.undecided == [operation.spec.target.name])
    #expect(findings.hasEnded(alert, in: snapshot))
  }

  @Test func `a new cluster does not inherit the alerts of a deleted one of its name`() throws {
    let site = try site()
    site.site.world.editByHand(.runtimeSetting, on: "host-1")
    try site.run(seconds: 600)
    var snapshot = try site.site.snapshot()
    var successor = try site.scene.cluster()
    successor.metadata.createdAt = snapshot.now
    successor.status.initializedAt = nil
    successor.status.observed = nil
    snapshot.clusters.put(successor)
    var tracker = AlertTracker()
    let before = tracker.update(SiteFindings(snapshot), in: snapshot) { _ in }.filter(\.isFiring).map(\.name)
    snapshot.now = snapshot.now.adding(seconds: 61)
    let after = tracker.update(SiteFindings(snapshot), in: snapshot) { _ in }.filter(\.isFiring).map(\.name)
    #expect(!before.isEmpty && Set(after).isDisjoint(with: before))
  }

  @Test func `certificates that expire have not stopped expiring`() throws {
    let site = try UnattendedSite(Scene.running(1, 0, free: 0), ["renew-certificates": "off"])
    let end = site.now.adding(seconds: 100_000)
    site.site.world.edit(cluster: try site.scene.cluster().uid) { $0.certificatesEnd = end }
    try site.run(days: 2)
    #expect(site.firing.map(\.cause).starts(with: ["CertificatesExpiring", "CertificatesExpired"]))
  }

  @Test func `a second loss on a host has its own alert, and a key waits for its changed certificate`() throws {
    let site = try UnattendedSite(Scene.running(1, 0, free: 0))
    for name in ["apiserver", "etcd/peer"] {
      let path = "/etc/kubernetes/pki/\(name)"
      site.site.world.edit(cluster: try site.scene.cluster().uid) {
        $0.objectDefects = [.init(.missing, "\(path).key", on: "h1"), .init(.changed, "\(path).crt", on: "h1")]
      }
      try site.run(seconds: 7200)
    }
    #expect(site.firing.last?.summary.hasPrefix("peer.key") == true && site.times(of: .repairCluster).isEmpty)
  }

  @Test(arguments: HandEdit.Kind.allCases, [["host-1"], ["host-2", "host-3"]] as [[UID]])
  func `what a failure hides is not resolved`(kind: HandEdit.Kind, failing: [UID]) throws {
    let site = try site()
    site.site.world.editByHand(kind, on: "host-1")
    try site.run(seconds: 600)
    let before = site.firing
    for host in failing { site.site.world.kill(host) }
    try site.run(seconds: 600)
    #expect(!before.isEmpty && site.firing.starts(with: before))
    for host in failing { site.site.world.revive(host) }
    try site.run(seconds: 3600)
    #expect(
      site.firing.starts(with: before) && !site.firing.contains { ["HostDown", "QuorumLost"].contains($0.cause) })
  }

  @Test func `each stopped operation has its own alert`() throws {
    let site = try site()
    site.site.world.setBudget("default/web", on: "h4", of: try site.scene.cluster().uid)
    for _ in 1...3 {
      let name = try site.scene.run(.run(.drainMachine, cluster: "edge", machine: "edge-workers-1")).name
      try site.run(seconds: 120)
      #expect(site.firing.map(\.summary) == ["operation \(name) has stopped"])
      try site.scene.run(.abort(operation: name))
      try site.run(seconds: 120)
    }
  }

  @Test func `an automatic operation continues the numbers of those that have ended`() throws {
    let site = try UnattendedSite(Scene.running(1, 1, free: 0))
    site.site.world.setDefect(.fileMissing, on: "host-2")
    try site.run(days: 1)
    #expect(try site.site.snapshot().operations.names == ["create-edge-1", "repair-edge-2"])
  }
}
