import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

@Suite struct EncryptionTests {
  private func unencrypted() throws -> Scene {
    let scene = try Scene(hosts: 3)
    var spec = scene.spec(3, 0)
    spec.settings.encryptSecrets = false
    try scene.run(.createCluster(name: "edge", spec: spec, labels: [:]))
    return scene
  }

  @Test func `a new cluster encrypts, and only its control planes get the key`() throws {
    let scene = try Scene(hosts: 4)
    let intent = Intent.createCluster(name: "edge", spec: scene.spec(3, 1), labels: [:])
    let steps = try Preview.of(intent, as: Actor(name: "test"), in: scene.site.snapshot()).steps
    #expect(steps.filter { $0.secrets.contains("encryption-config") }.map(\.item) == ["edge-cp-2", "edge-cp-3"])
    try scene.run(intent)
    #expect(try scene.cluster().spec.settings.encryptSecrets == true)
    #expect(throws: EaselError.self) { try scene.run(scene.change { $0.settings.encryptSecrets = false }) }
  }

  @Test func `every API server can read before one writes`() throws {
    let scene = try unencrypted()
    let steps = try Preview.of(
      scene.change { $0.settings.encryptSecrets = true }, as: Actor(name: "test"), in: scene.site.snapshot()
    ).steps
    let round: [TaskVerb] = [.distributeEncryptionKey, .configureAPIServer]
    #expect(
      steps.map(\.verb).prefix(9) == (round + round + round + [.encryptSecrets, .encryptSecrets, .encryptSecrets])[...])
    #expect(steps.filter { $0.inside.contains("Store every Secret again") }.map(\.item) == ["edge-cp-3"])
  }

  @Test func `a renewal reaches every control plane in each round, or does not begin`() throws {
    let renewal = Intent.run(.renewKeys, cluster: "edge")
    #expect(try unencrypted().refusal(renewal) == "InvalidArgument")
    let scene = try Scene.running(3, 1, free: 0)
    let steps = try Preview.of(renewal, as: Actor(name: "test"), in: scene.site.snapshot()).steps
    let rounds = steps.filter { $0.verb == .renewKey }.map {
      "\($0.inside[0].prefix { $0 != " " })\($0.item.suffix(1))"
    }
    #expect(rounds == ["Create1", "Add2", "Add3", "Let1", "Let2", "Let3", "Store1"])
    #expect(try scene.run(renewal).status.phase == .succeeded)
    scene.site.world.kill("host-3")
    try scene.site.settle(seconds: 60)
    #expect(scene.refusal(renewal) == "DataAtRisk")
  }

  @Test(arguments: [NodeSettings.Part.encryptionKey, .encryption])
  func `an abort keeps the key once something may be encrypted`(reached: NodeSettings.Part) throws {
    let scene = try unencrypted()
    let name = try #require(try scene.site.submit(scene.change { $0.settings.encryptSecrets = true }).operation).name
    #expect(try scene.runUntil { try scene.machines()[0].status.settings?[reached.rawValue] != nil })
    try scene.site.submit(.abort(operation: name))
    #expect(try scene.runUntil { try scene.operation(name).status.phase.isFinal })
    #expect(try scene.cluster().spec.settings.encryptSecrets == (reached == .encryption))
  }

  @Test func `keys may differ while they are being renewed`() throws {
    let scene = try Scene.running(3, 0, free: 0)
    let difference = ClusterObservation.Defect(.keysDiffer, NodeSettings.encryptionFile, detail: "h1 against h2, h3")
    func causes() throws -> [Finding.Cause] {
      let site = try scene.site.snapshot()
      var cluster = try scene.cluster()
      cluster.status.observed?.defects = [difference]
      return Diagnosis(of: cluster, in: site).findings.map(\.cause)
    }
    #expect(try causes() == [.keysDiffer])
    try scene.site.submit(.run(.renewKeys, cluster: "edge"))
    #expect(try scene.runUntil { try scene.cluster().status.operation != nil })
    #expect(try causes() == [])
  }

  @Test func `an aborted renewal is a finding until another one has ended`() throws {
    let scene = try Scene.running(3, 0, free: 0)
    let name = try #require(try scene.site.submit(.run(.renewKeys, cluster: "edge")).operation).name
    #expect(try scene.runUntil { try scene.cluster().status.pendingKey != nil })
    try scene.run(.abort(operation: name))
    #expect(try scene.diagnosis().findings.map(\.cause) == [.renewalUnfinished])
    try scene.repair(scene.diagnosis().findings.first?.intent)
    #expect(try scene.diagnosis().healthy)
  }
}
