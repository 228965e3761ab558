import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// Five clusters on the hosts of their number: c1 has ring=canary, c2 and c3 have ring=early.
@Suite struct RolloutWaveTests {
  private let scene: Scene
  private let profile = Cluster.ProfileReference(name: "stack", version: "1.1.0")
  private let rings = ["ring=canary", "ring=early"]

  init() throws {
    scene = try Scene(hosts: 5)
    try scene.importStack()
    var spec = scene.spec(1, 0)
    spec.profile = Cluster.ProfileReference(name: "stack", version: "1.0.0")
    for (index, ring) in ["canary", "early", "early", "late", "late"].enumerated() {
      try scene.run(.createCluster(name: "c\(index + 1)", spec: spec, labels: ["ring": ring]))
    }
  }

  /// - Returns: the initials of the phases of the rollout's operations.
  private func phases(after intents: [Intent] = []) throws -> String {
    try scene.site.submit(intents, as: Actor(name: "operator"))
    try scene.site.settle(seconds: 100)
    try scene.site.replaceLeader()
    try scene.site.settle(seconds: 3600)
    return try (1...5).map { try scene.operation("change-c\($0)-2").status.phase.rawValue.prefix(2) }.joined(
      separator: " ")
  }

  private func rollout(_ waves: [String] = [], maxFailures: Int = 0) throws -> [Intent] {
    try scene.site.snapshot().rollout(of: profile, waves: waves, maxFailures: maxFailures)
  }

  private func breakLayer(of name: String) throws {
    scene.site.world.setDefect("broken", ofLayer: "web@1.2.0", in: try scene.cluster(name).uid)
  }

  @Test(arguments: [(0, "Su St Su Bl Bl"), (1, "Su St Su Su Su")])
  func aWaveFollowsWhileTheBudgetHolds(budget: Int, expected: String) throws {
    try breakLayer(of: "c2")
    #expect(try phases(after: rollout(rings, maxFailures: budget)) == expected)
  }

  @Test func aClusterThatIsOffIsDeferredUntilItIsBack() throws {
    try scene.kill("h2")
    #expect(try phases(after: rollout()) == "Su Bl Su Su Su")
    try scene.revive("h2")
    #expect(try phases() == "Su Su Su Su Su")
  }

  @Test func aDeferredClusterRespectsLaterFailures() throws {
    try scene.kill("h2")
    try breakLayer(of: "c3")
    _ = try phases(after: rollout())
    try scene.revive("h2")
    #expect(try phases() == "Su Bl St Bl Bl")
    #expect(try phases(after: [.abort(operation: "change-c3-2")]) == "Su Ab Ab Ab Ab")
  }

  @Test func noWaveOvertakesTheOnlyCanary() throws {
    try scene.kill("h1")
    #expect(try phases(after: rollout(rings)) == "Bl Bl Bl Bl Bl")
    #expect(throws: EaselError.self) { try rollout(["ring=canery"]) }
  }

  @Test func theChainOfAnEarlierReleaseStillHolds() throws {
    try breakLayer(of: "c2")
    #expect(
      try phases(after: (1...5).map { .rollOut(profile, cluster: "c\($0)", after: $0 == 1 ? nil : "c\($0 - 1)") })
        == "Su St Bl Bl Bl")
  }
}
