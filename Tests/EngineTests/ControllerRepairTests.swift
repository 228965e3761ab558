import EaselPlans
import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// Clusters in an environment while something beside them changes.
@Suite struct ControllerRepairTests {
  private func tasks(_ scene: Scene, _ step: String) throws -> [DurableTask] {
    try scene.site.snapshot().tasks.filter { $0.spec.step == step }
  }

  @Test func `a cluster gets its account's new credentials`() throws {
    let scene = try Scene(hosts: 1)
    try scene.createInEnvironment(1, 1)
    #expect(try tasks(scene, "credentials").isEmpty)
    scene.site.advance(to: scene.site.now.adding(seconds: 60))
    try scene.site.submit(.addAccount(name: "demo", spec: Account.Spec(environment: "aws")))
    #expect(throws: EaselError.self) {
      try scene.site.submit(.addAccount(name: "demo", spec: Account.Spec(environment: "azure")))
    }
    try scene.site.settle(seconds: 300)
    #expect(try tasks(scene, "credentials").map(\.status.state) == [.succeeded])
    #expect(try scene.cluster("cloud").status.conditions["CredentialsUpdated"]?.status == .yes)
    #expect(try scene.machines().count == 2)
    let first = try tasks(scene, "credentials")
    scene.site.advance(to: scene.site.now.adding(seconds: 3600))
    try scene.site.settle(seconds: 300)
    #expect(try tasks(scene, "credentials") == first, "once is enough")
  }

  @Test func `a newer build with other objects does not create the first control plane again`() throws {
    let scene = try Scene(hosts: 1)
    try scene.createInEnvironment(3, 3, until: "full-control-plane")
    let applied = try tasks(scene, "create-first-objects") + tasks(scene, "hand-over")
    try scene.site.store.write(epoch: nil) { writer in
      for var task in applied {
        task.spec.input = TaskValue(ApplyInput(definition: "[]"))
        try writer.put(task, expecting: task.metadata.resourceVersion)
      }
    }
    try scene.site.replaceLeader()
    #expect(try scene.site.run("create-cloud-1", limit: 900).status.phase == .succeeded)
    #expect(try tasks(scene, "create-first-objects").count == 1)
    #expect(try tasks(scene, "hand-over").count == 2)
    #expect(try scene.machines().count == 6)
  }
}
