import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc
import SimulatedClusterAPI
import Testing

@testable import EaselKube
@testable import EaselManagement

/// The program itself, killed without a warning in the middle of moves.
@Suite(.serialized, .enabled(if: canMove, whyNot))
struct MoveKillTests {
  private let sides: BothSides

  init() async throws { sides = try await BothSides() }

  /// - Parameters:
  ///   - step: the program is killed when it says this.
  ///   - delay: milliseconds after that.
  /// - Returns: whether it ended by itself, with success.
  private func run(
    _ cluster: TestCluster, from: TestManagement, to: TestManagement, _ options: String...,
    killedAt step: String? = nil,
    delay: Int = 0
  ) async throws -> Bool {
    let file = try #require(environment["EASEL_TEST_KUBECONFIG"])
    var launch = ChildProcess.Launch(
      [
        easelProgram, "move", cluster.name, "--namespace", cluster.namespace, "--from", file, "--from-context",
        from.context,
        "--to", file, "--to-context", to.context, "--yes",
      ] + options)
    launch.errors = .pipe
    let step = step?.replacing("SOURCE", with: from.context).replacing("TARGET", with: to.context)
    let child = try ChildProcess(launch)
    var text = ""
    while let bytes = try await child.errors?.read(), !bytes.isEmpty {
      text += String(decoding: bytes, as: UTF8.self)
      if let step, text.contains(step) {
        try await Task.sleep(for: .milliseconds(delay))
        child.signal(SIGKILL)
        break
      }
    }
    let status = await child.wait()
    #expect(step == nil ? status == .exited(0) : text.contains(step ?? ""), "\(text)")
    return status == .exited(0)
  }

  /// What the program says as each step begins, and how many milliseconds later it dies.
  private static let deaths = [
    ("pausing", 0), ("waiting for the controllers of SOURCE", 0), ("copying", 0), ("copying", 150),
    ("waiting for the controllers of TARGET", 0), ("deleting", 0), ("deleting", 60), ("resuming", 0),
  ]

  /// Side by side, because most of the time is spent waiting. `make move-sweep` tries every step with every provider.
  @Test func `a move that is killed at any step continues, however the provider takes a pause`() async throws {
    _ = try await inParallel(SimulatedControllers.Provider.allCases) { provider in
      try await sides.withCluster(provider.rawValue.lowercased(), provider: provider) { cluster in
        var (from, to) = (sides.here, sides.there)
        let before = try await from.contents(of: cluster.namespace)
        // With these, a move pauses for two seconds after the first deletion, and before the last copy.
        let later = [.ignoresPause, .emptiesDNS].contains(provider) ? [("copying", 2500), ("deleting", 2300)] : []
        let isFull = getenv("EASEL_FULL_SWEEP") != nil || provider == SimulatedControllers.Provider.allCases.first
        for (step, delay) in (isFull ? Self.deaths : [("copying", 150), ("deleting", 60)]) + later {
          if try await !run(cluster, from: from, to: to, killedAt: step, delay: delay) {
            try #require(try await run(cluster, from: from, to: to))
          }
          #expect(try await from.contents(of: cluster.namespace) == [:], "\(provider) \(step) \(delay)")
          #expect(try await to.contents(of: cluster.namespace) == before, "\(provider) \(step) \(delay)")
          try await sides.expectActive(cluster, on: to)
          (from, to) = (to, from)
        }
      }
    }
  }

  @Test func `settling leaves a killed move active on one side, also without its target`() async throws {
    try await sides.withCluster("settled") { cluster in
      let (here, there) = (sides.here, sides.there)
      let source = ManagedCluster(cluster.name, in: cluster.namespace, on: here.client)
      #expect(try await !run(cluster, from: here, to: there, killedAt: "copying"))
      #expect(try await source.resumeWithoutTarget())
      for (step, side) in [("copying", here), ("deleting", there)] {
        #expect(try await !run(cluster, from: here, to: there, killedAt: step))
        if step == "deleting" { #expect(try await !source.resumeWithoutTarget()) }
        #expect(try await sides.move(cluster, from: here, to: there).settle() == (step == "deleting"))
        try await sides.expectActive(cluster, on: side)
      }
    }
  }

  @Test func `until the first deletion an interrupted move can be ended instead`() async throws {
    try await sides.withCluster("aborted") { cluster in
      let (here, there) = (sides.here, sides.there)
      let before = try await here.contents(of: cluster.namespace)
      #expect(try await !run(cluster, from: here, to: there, killedAt: "copying", delay: 100))
      #expect(try await run(cluster, from: here, to: there, "--abort"))
      #expect(try await here.contents(of: cluster.namespace) == before)
      #expect(try await there.contents(of: cluster.namespace) == [:])
      try await sides.expectActive(cluster, on: here)
      #expect(try await !run(cluster, from: here, to: there, killedAt: "deleting"))
      let error = await #expect(throws: EaselError.self) {
        try await sides.move(cluster, from: here, to: there).abort()
      }
      #expect(error?.code == "NotAbortable")
      #expect(try await run(cluster, from: here, to: there))
    }
  }
}
