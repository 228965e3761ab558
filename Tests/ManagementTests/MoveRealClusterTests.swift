import EaselModel
import FoundationEssentials
import Glibc
import SimulatedClusterAPI
import Synchronization
import Testing

@testable import EaselKube
@testable import EaselManagement

/// Moves between two real API servers; the controllers are simulated.
@Suite(.serialized, .enabled(if: canMove, whyNot))
struct MoveRealClusterTests {
  private let sides: BothSides
  private var here: TestManagement { sides.here }
  private var there: TestManagement { sides.there }

  init() async throws { sides = try await BothSides() }

  @Test func `a cluster moves with everything it consists of, and back`() async throws {
    try await sides.withCluster("whole") { cluster in
      let before = try await here.contents(of: cluster.namespace)
      #expect(before.count == 21)
      try await sides.move(cluster, from: here, to: there).run()
      #expect(try await here.contents(of: cluster.namespace) == [:])
      #expect(try await there.contents(of: cluster.namespace) == before)
      try await sides.expectActive(cluster, on: there)
      try await sides.move(cluster, from: there, to: here).run()
      #expect(try await there.contents(of: cluster.namespace) == [:])
      #expect(try await here.contents(of: cluster.namespace) == before)
    }
  }

  /// Expects that a move fails and leaves both sides as they were.
  private func expectRefusal(
    _ cluster: TestCluster, _ codes: [String], patience: Double = 60, _ place: SourceLocation = #_sourceLocation
  ) async throws {
    let before = [try await here.contents(of: cluster.namespace), try await there.contents(of: cluster.namespace)]
    var move = try await sides.move(cluster, from: here, to: there)
    move.patience = patience
    let refused = move
    let error = await #expect(throws: EaselError.self, sourceLocation: place) { try await refused.run() }
    #expect(error?.each.map(\.code) == codes, "\(error?.description ?? "")", sourceLocation: place)
    try await sides.expectActive(cluster, on: here)
    let after = [try await here.contents(of: cluster.namespace), try await there.contents(of: cluster.namespace)]
    #expect(after == before, sourceLocation: place)
  }

  @Test func `what cannot travel is refused together, and the source is unchanged`() async throws {
    try await sides.withCluster("refused") { cluster in
      let namespace = cluster.namespace
      try await there.client.create(KubeObject(.namespace, namespace))
      try await there.client.create(KubeObject(.secret, "refused-ca", in: namespace))
      var held = KubeObject(.secret, "held", in: namespace)
      held.metadata.labels = [MoveLabel.cluster: "refused"]
      held.metadata.finalizers = ["test.example/held"]
      held.metadata.ownerReferences = [["apiVersion": "v1", "kind": "Node", "name": "n1", "uid": "1"]]
      try await here.client.create(held)
      try await here.client.delete(.secret, "held", in: namespace)
      try await expectRefusal(cluster, ["BeingDeleted", "ForeignOwner", "NameTaken"])
      try await here.client.patch(.secret, "held", in: namespace, ["metadata": ["finalizers": .null]])
      try await there.client.delete(.secret, "refused-ca", in: namespace)
      try await there.client.apply(
        KubeObject(KubeKind.cluster, "refused", in: namespace, ["spec": ["paused": true]]), as: "test")
      // Its controller adds a finalizer first.
      try await there.wait(for: KubeKind.cluster, in: namespace, isPaused: true)
      try await expectRefusal(cluster, ["NameTaken"])
    }
  }

  @Test func `a provider that is not ready for a move gets its time, and then the cluster back`() async throws {
    try await sides.withCluster("blocked") { cluster in
      try await here.client.patch(
        KubeKind.devCluster, "blocked", in: cluster.namespace,
        ["metadata": ["annotations": [MoveLabel.blocked: ""]]])
      try await expectRefusal(cluster, ["NotAcknowledged"], patience: 3)
    }
  }

  @Test func `without controllers on the target the source gets the cluster back`() async throws {
    try await sides.withCluster("lonely", controllersThere: false) { cluster in
      try await expectRefusal(cluster, ["NotAcknowledged"], patience: 3)
    }
  }

  @Test func `a move waits for a target that vanishes`() async throws {
    let file = try #require(environment["EASEL_TEST_TARGET_APISERVER"])
    try await sides.withCluster("patient") { cluster in
      let before = try await here.contents(of: cluster.namespace)
      var move = try await sides.move(cluster, from: here, to: there)
      move.report = { line in
        guard line.hasPrefix("copying"), let text = try? String(contentsOf: URL(filePath: file), encoding: .utf8),
          let pid = Int32(text.filter(\.isNumber))
        else { return }
        #expect(kill(pid, SIGKILL) == 0)
      }
      try await move.run()
      #expect(try await there.contents(of: cluster.namespace) == before)
    }
  }

  @Test func `two consoles that move the same cluster do no harm`() async throws {
    try await sides.withCluster("contested") { cluster in
      let before = try await here.contents(of: cluster.namespace)
      let move = try await sides.move(cluster, from: here, to: there)
      async let first: Void? = try? move.run()
      async let second: Void? = try? move.run()
      _ = await (first, second)
      // Both can have stopped because of each other.
      try await move.run()
      #expect(try await here.contents(of: cluster.namespace) == [:])
      #expect(try await there.contents(of: cluster.namespace) == before)
    }
  }

  /// Clusterctl's own move of such a cluster was recorded with 1,541 calls and a pause of 18 seconds.
  @Test func `105 objects take fewer than half of the calls of clusterctl`() async throws {
    try await sides.withCluster("large", machines: 23) { cluster in
      let before = try AuditLog()
      var move = try await sides.move(cluster, from: here, to: there)
      // Controllers that are only slow, on a busy machine, would add calls.
      move.wakeDelay = .seconds(120)
      try await move.run()
      let (calls, pause) = try AuditLog().move(of: "large", since: before)
      print("105 objects moved: \(calls) calls, paused for \(pause) s; clusterctl: 1,541 calls, 18 s")
      #expect(calls > 300 && calls < 770)
    }
  }
}
