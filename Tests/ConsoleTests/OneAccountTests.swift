import EaselAppliance
import EaselFleet
import EaselModel
import EaselSimulation
import EaselSiteAPI
import EaselTerminal
import Testing

@testable import EaselConsole
@testable import EaselEngine

/// Walks the failures that the simulation knows.
struct OneAccountTests {
  private func expectOneAccount(of play: PlaySite) throws {
    play.wait(seconds: 60)
    var site = try play.snapshot()
    site.freeBytes = 1 << 20
    let all = Diagnosis(of: site).entries
    #expect(all.contains { $0.cluster == "sample" && $0.severity != .notice })
    #expect(all.contains { $0.summary == "the site's disk is almost full" })

    let rows = SiteView(site).attention
    #expect(rows.map(\.text) == all.map(\.summary) && rows.map(\.severity) == all.map(\.severity))
    let ofCluster = Diagnosis(of: try site.require(Cluster.self, "sample"), in: site).entries
    #expect(Set(ofCluster.map(\.summary)) == Set(all.filter { $0.cluster != nil }.map(\.summary)))

    let onBox = SiteLine.all(of: site)
    #expect(onBox.first { $0.text.hasPrefix("sample: ") }?.severity == ofCluster.map(\.severity).min())
    #expect(!onBox.contains { $0.text.hasPrefix("sample: Failed") })
    #expect(onBox.last?.text.hasPrefix("\(all.count { $0.severity != .notice }) problems") == true)

    var tracker = AlertTracker()
    _ = tracker.update(SiteFindings(site), in: site) { _ in }
    var later = site
    later.now = site.now.adding(seconds: 600)
    let alerts = tracker.update(SiteFindings(site), in: later) { _ in }.map(\.spec)
    let status = Console.overview(of: SiteUpdate(site), Monitoring(), width: 80, isUnicode: false, program: "easel")
    let metrics = Metrics.text(of: site, now: site.now)
    let report = SiteReport.Finding.all(SiteFindings(site), in: site) { $0 }
    for finding in all where finding.severity != .notice {
      let severity = finding.severity.rawValue
      let commands = finding.remedies.map(\.command)
      #expect(
        status.contains(finding.summary) && status.contains("run: " + commands.joined(separator: "\n      or:  ")))
      #expect(alerts.contains { $0.summary == finding.summary && $0.severity == severity && $0.command == commands[0] })
      #expect(metrics.contains("cause=\"\(finding.cause.rawValue)\",severity=\"\(severity)\""))
      #expect(
        report.contains { $0.summary.hasSuffix(finding.summary) && $0.severity == severity && $0.remedies == commands })
    }
  }

  @Test func `every front end tells of each defect alike`() async throws {
    // Simulated polls do not see missing keys; only a join does.
    for defect in SimulatedHost.Defect.allCases where defect != .keysMissing {
      let (_, site) = try await Player.withSample()
      site.strike("sim-2") { $0.setDefect(defect, on: $1) }
      try expectOneAccount(of: site)
    }
  }

  @Test func `and of each dead host, down to the last control plane`() async throws {
    let (_, site) = try await Player.withSample()
    for host in ["sim-5", "sim-8", "sim-2", "sim-3", "sim-1"] {
      site.strike(host) { $0.kill($1) }
      try expectOneAccount(of: site)
    }
  }

  /// Gives the cluster `sample` a running operation, and returns its name.
  @discardableResult
  private func startOperation(in site: inout SiteSnapshot) throws -> String {
    let cluster = try site.require(Cluster.self, "sample")
    var operation = try #require(site.operations.first { $0.spec.target.uid == cluster.uid })
    operation.status.phase = .running
    site.operations.put(operation)
    site.engineRuns = true
    return operation.name
  }

  @Test func `an operation hides no finding that has raised an alert`() async throws {
    for defect in SimulatedHost.Defect.allCases where defect != .keysMissing {
      let (_, play) = try await Player.withSample()
      play.strike("sim-2") { $0.setDefect(defect, on: $1) }
      play.wait(seconds: 60)
      var site = try play.snapshot()
      var tracker = AlertTracker()
      _ = tracker.update(SiteFindings(site), in: site) { _ in }
      site.now = site.now.adding(seconds: 11)
      site.objects[Alert.self] = Objects(tracker.update(SiteFindings(site), in: site) { _ in })
      try startOperation(in: &site)
      let alerts = site.objects[Alert.self].filter { $0.isFiring && $0.spec.cluster == "sample" }.map(\.spec)
      try #require(!alerts.isEmpty, "\(defect)")
      let diagnosis = Diagnosis(of: site)
      let report = SiteReport.Finding.all(SiteFindings(site), in: site) { $0 }
      #expect(!diagnosis.healthy)
      #expect(Set(diagnosis.findings.map(\.cause.rawValue)).isSuperset(of: alerts.map(\.cause)))
      #expect(Set(report.map(\.cause)).isSuperset(of: alerts.map(\.cause)))
      #expect(alerts.allSatisfy { Metrics.text(of: site, now: site.now).contains("cause=\"\($0.cause)\"") })
    }
  }

  @Test func `the site's diagnosis names a cluster whose new findings it leaves out`() async throws {
    let (_, play) = try await Player.withSample()
    #expect(try Diagnosis(of: play.snapshot()).limits == nil)
    play.strike("sim-2") { $0.setDefect(.kubeletStopped, on: $1) }
    play.wait(seconds: 60)
    var site = try play.snapshot()
    let operation = try startOperation(in: &site)
    let diagnosis = Diagnosis(of: site)
    #expect(!diagnosis.findings.contains { $0.cause == .kubeletStopped })
    #expect(diagnosis.limits == ["new findings of sample during \(operation); diagnose that cluster by its name"])
  }

  @Test func `a box's screen does not call a cluster running that nobody observes`() async throws {
    let (_, play) = try await Player.withCluster(workers: 1)
    var site = try play.snapshot()
    #expect(SiteLine.all(of: site) == [SiteLine(text: "edge: Running, 2 of 2 nodes ready")])
    (site.site.spec.simulation, site.now) = (nil, site.now.adding(seconds: 600))
    #expect(SiteLine.all(of: site).first == SiteLine(text: "edge: not observed", severity: .warning))
  }

  @Test func `nothing of a cluster without hosts reads as healthy`() async throws {
    let (player, play) = try await Player.withSample(size: Size(width: 200, height: 60))
    for number in 1...5 { await player.kill("sim-\(number)", on: play) }
    let site = try play.snapshot()
    #expect(site.addOns.map(\.status.phase) == [.unknown, .unknown])
    #expect(site.machines.allSatisfy { $0.phaseWords(in: site) == "NotReady" })
    // These two do not depend on the hosts.
    let met = site.clusters[0].status.conditions.filter { $0.status == .yes }.map(\.type)
    #expect(Set(met).subtracting(["BackedUp", "CertificatesValid"]) == [])
    for page in ["clusters"] + ["nodes", "workloads", "etcd", "profile"].map({ "cluster sample \($0)" }) {
      await player.go(page)
      let claims = player.screen.matches(of: /Healthy|Running|\d good|  (ready|healthy)/).map(\.output.0)
      #expect(claims == [], "\(player.screen)")
    }
  }

  @Test func `a lost quorum is recovered before a host is added for a restore`() async throws {
    let (player, site) = try await Player.withSample()
    for host in ["sim-2", "sim-3"] { await player.kill(host, on: site) }
    let actions = Diagnosis(of: try site.snapshot()).findings[0].remedies.map(\.action)
    #expect(
      actions.suffix(3) == [
        .submit(.run(.recoverCluster, cluster: "sample")), .submit(.run(.restoreCluster, cluster: "sample")), .addHost,
      ])
  }

  @Test func `a reminder is shown, but leaves the cluster healthy and raises no alert`() async throws {
    let (player, play) = try await Player.withCluster("sample")
    player.user.resize(Player.laptop)
    await player.go("overview")
    try play.elsewhere(.run(.cordonMachine, cluster: "sample", machine: "sample-cp-1"))
    play.finish()
    play.wait(seconds: 60)
    await player.look()
    let site = try play.snapshot()
    let diagnosis = Diagnosis(of: try site.require(Cluster.self, "sample"), in: site)
    #expect(diagnosis.healthy && SiteFindings(site).entries.isEmpty)
    #expect(player.shows(try #require(diagnosis.reminders?.first).summary))
  }
}
