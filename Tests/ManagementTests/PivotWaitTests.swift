import EaselClusterAPI
import EaselKube
import EaselModel
import SimulatedClusterAPI
import Testing

@testable import EaselManagement

/// A pivot that begins before Cluster API has noticed the control plane.
@Suite struct PivotWaitTests {
  private let source: APIServer
  private let target: APIServer
  private let move: ClusterMove

  init() async throws {
    let pair = try await AccountPair(Environment.named("dev"))
    (source, target) = (pair.management, try APIServer())
    try await pair.copyProviders(to: target, account: "one")
    move = try await source.move("one", to: target)
  }

  @Test func `it waits, and then moves the cluster`() async throws {
    let (lines, continuation) = AsyncStream.makeStream(of: String.self)
    var move = move
    move.report = { continuation.yield($0) }
    let pivot = Task { [move] in
      defer { continuation.finish() }
      try await move.pivot()
    }
    #expect(await lines.first { _ in true } == "waiting for Cluster API: Cluster default/one has no control plane yet")
    let controllers = try [source, target].map { try $0.startController() }
    defer { for controller in controllers { controller.cancel() } }
    try await pivot.value
    #expect(target.objects(.cluster).map(\.name) == ["one"])
  }

  @Test func `it stops at its deadline, and has paused nothing`() async throws {
    var move = move
    move.patience = 0
    let error = await #expect(throws: EaselError.self) { try await move.pivot() }
    #expect(error?.code == "TimedOut" && error?.advice.contains("reaches the cluster") == true)
    #expect(source.objects(.cluster).map(\.spec.paused) == [.null, .null])
  }
}
