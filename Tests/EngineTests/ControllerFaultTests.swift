import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// Clusters in an environment whose APIs fail now and then, under engines that are killed.
@Suite struct ControllerFaultTests {
  @Test(arguments: 1...20)
  func `a cluster in an environment is created and deleted in spite of faults`(seed: UInt64) throws {
    let scene = try Scene(hosts: 1, seed: seed, faultRate: 0.2)
    try scene.site.submit(.addAccount(name: "demo", spec: Account.Spec(environment: "vsphere")))
    var spec = scene.spec(3, 2, "v1.34.4")
    spec.mode = .controller
    spec.infrastructure = Cluster.Infrastructure(environment: "vsphere", account: "demo")
    func bringAbout(_ intent: Intent) throws {
      let name = try #require(try scene.site.submit(intent).operation).name
      var steps = 0
      while try !scene.operation(name).status.phase.isFinal {
        if try !scene.site.step() { break }
        steps += 1
        if steps % (7 + Int(seed)) == 0 { try scene.site.replaceLeader() }
      }
      #expect(try scene.operation(name).status.phase == .succeeded)
    }
    try bringAbout(.createCluster(name: "cloud", spec: spec, labels: [:]))
    #expect(try scene.machines().count == 5 && scene.cluster("cloud").status.phase == .running)
    try bringAbout(.deleteCluster(name: "cloud"))
    #expect(try scene.machines().isEmpty)
    #expect(scene.site.violations.isEmpty, "\(scene.site.violations)")
  }
}
