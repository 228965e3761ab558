import EaselEngine
import EaselModel
import EaselSimulation
import Testing

struct InterruptedChangeTests {
  @Test func `no operation makes a degraded cluster read as running`() throws {
    let intents: [Intent] =
      [.host(.reboot, names: ["h1"]), .host(.reboot, names: ["h4"])]
      + WorkflowCommand.all.filter { $0.subject == .cluster }.map { .run($0.verb, cluster: "edge") }
    var admitted = 0
    for intent in intents {
      let scene = try Scene(hosts: 4)
      try scene.create(3, 1)
      let dead = try scene.host("h2").uid
      scene.site.world.kill(dead)
      try #require(scene.runUntil { try scene.cluster().status.phase == .failed })
      guard let name = try? scene.site.submit(intent).operation?.name else { continue }
      admitted += 1
      _ = try scene.runUntil {
        guard let cluster = try? scene.cluster(), try scene.machines().contains(where: { $0.host?.uid == dead }) else {
          return true
        }
        #expect(cluster.status.phase != .running, "\(name)")
        return try !scene.operation(name).status.phase.isMoving
      }
    }
    #expect(admitted > 2)
  }

  @Test func `an aborted upgrade is shown, and nothing downgrades the control plane that it has reached`() throws {
    let scene = try Scene(hosts: 7)
    try scene.create(3, 1)
    let next = try #require(KubernetesVersion("v1.32.1"))
    let name = try #require(scene.site.submit(scene.change { $0.kubernetesVersion = next }).operation?.name)
    try #require(scene.runUntil { try scene.machines().contains { $0.status.componentVersion == next } })
    try scene.run(.abort(operation: name))
    try scene.site.settle()
    try #require(scene.cluster().spec.kubernetesVersion < next)
    #expect(try SiteFindings(scene.site.snapshot()).all.contains { $0.finding.summary.contains("to v1.32.1 again") })

    for lower in ["v1.31.4", "v1.31.12"].compactMap({ KubernetesVersion($0) }) {
      let error = #expect(throws: EaselError.self) { try scene.run(scene.change { $0.kubernetesVersion = lower }) }
      #expect(error?.is(.downgrade) == true)
    }
    let change = try scene.run(
      scene.change {
        $0.controlPlane.replicas = 5
        $0.pools[0].replicas = 2
      })
    #expect(change.spec.verb == .changeCluster && change.status.phase == .succeeded)
    #expect(try scene.machines().contains { $0.status.componentVersion == next })

    try scene.run(scene.change { $0.kubernetesVersion = next })
    #expect(try !scene.machines().contains { $0.differs(from: next) })
  }
}
