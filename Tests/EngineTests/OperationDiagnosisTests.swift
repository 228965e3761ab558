import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// An operation that does not advance is a finding.
@Suite struct OperationDiagnosisTests {
  private let drain = Intent.run(.drainMachine, cluster: "edge", machine: "edge-workers-1")

  @Test func `a stopped operation gives its reason and its commands`() throws {
    let scene = try Scene.running(1, 1)
    scene.site.world.setBudget("default/web", on: "h2", of: try scene.cluster().uid)
    let name = try scene.run(drain).name
    let diagnosis = try scene.diagnosis()
    let finding = try #require(diagnosis.findings.first)
    #expect(!diagnosis.healthy && finding.cause == .operationStopped && finding.evidence[0].contains("default/web"))
    #expect(finding.command == "easel retry \(name)" && finding.advice.contains("easel abort \(name)"))
    scene.site.world.setBudget(nil, on: "h2", of: try scene.cluster().uid)
    try scene.repair(finding.intent)
  }

  @Test func `a blocked operation says what it waits for`() throws {
    let scene = try Scene.running(1, 1)
    try scene.run(scene.change { $0.pools[0].replicas = 2 })
    let finding = try #require(try scene.diagnosis().findings.first { $0.cause == .operationBlocked })
    #expect(finding.evidence.contains { $0.contains("host") })
  }

  @Test func `a running operation is reported when it has stood still for minutes`() throws {
    let scene = try Scene.running(1, 1)
    try scene.site.submit(drain)
    #expect(try scene.runUntil { scene.site.openTaskNames.contains { $0.contains("/drain/") } })
    var site = try scene.site.snapshot()
    #expect(try Diagnosis(of: scene.cluster(), in: site).healthy)
    site.now = site.now.adding(seconds: 420)
    let finding = try #require(try Diagnosis(of: scene.cluster(), in: site).findings.first)
    #expect(finding.cause == .operationStalled && finding.evidence[0].contains("7m"))
    #expect(finding.evidence[1].contains("edge-workers-1: draining"))
  }
}
