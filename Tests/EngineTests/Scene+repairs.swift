import EaselEngine
import EaselModel
import EaselSimulation
import Testing

extension Scene {
  /// A running cluster whose status is compared with the world after each step.
  static func running(_ planes: Int, _ workers: Int = 0, free: Int = 0) throws -> Scene {
    let scene = try Scene(hosts: planes + workers + free)
    scene.site.checksStatus = true
    try scene.create(planes, workers)
    return scene
  }

  func kill(_ names: String...) throws {
    for name in names { site.world.kill(try uid(name)) }
    try site.settle(seconds: 60)
  }

  func revive(_ names: String...) throws {
    for name in names { site.world.revive(try uid(name)) }
    try site.settle(seconds: 120)
  }

  func damage(_ name: String, _ defect: SimulatedHost.Defect) throws {
    site.world.setDefect(defect, on: try uid(name))
    try site.settle(seconds: 60)
  }

  /// A poll of the host has this result, whatever the simulated host would say.
  func hear(_ name: String, _ seen: HostObservation, _ number: Int64) throws {
    let observation = Observation(
      object: try host(name).uid, source: "agent/\(name)", sequence: (1 << 50) + number,
      observedAt: site.now.adding(seconds: 1), value: .host(seen))
    site.overhear([observation], now: site.now.adding(seconds: 2))
  }

  func diagnosis() throws -> Diagnosis { Diagnosis(of: try cluster(), in: try site.snapshot()) }

  func condition(_ type: String) throws -> Condition.Status? { try cluster().status.conditions[type]?.status }

  func refusal(_ intent: Intent) -> String? {
    #expect(throws: EaselError.self) { try site.submit(intent) }?.code
  }

  /// Runs an intent, with a new engine after every few steps, and expects a healthy cluster.
  @discardableResult
  func repair(_ intent: Intent?, sourceLocation: SourceLocation = #_sourceLocation) throws -> Operation {
    let intent = try #require(intent, sourceLocation: sourceLocation)
    let name = try #require(try site.submit(intent).operation?.name, sourceLocation: sourceLocation)
    var steps = 0
    _ = try runUntil {
      steps += 1
      if steps.isMultiple(of: 7) { try site.replaceLeader() }
      return try !operation(name).status.phase.isMoving
    }
    let ended = try site.run(name, limit: 900)
    try site.settle(seconds: 60)
    let transcript = site.transcript.suffix(40).joined(separator: "\n")
    #expect(ended.status.phase == .succeeded, "\(transcript)", sourceLocation: sourceLocation)
    #expect(try diagnosis().findings.map(\.summary) == [], sourceLocation: sourceLocation)
    #expect(site.violations == [], sourceLocation: sourceLocation)
    return ended
  }

  /// The verbs of an operation's tasks with their hosts, in the order of their start.
  func tasks(of operation: Operation) throws -> [String] {
    try site.store.read { try $0.objects(DurableTask.self) }.filter { $0.spec.operation?.uid == operation.uid }
      .sorted { ($0.metadata.createdAt, $0.name) < ($1.metadata.createdAt, $1.name) }.map {
        "\($0.spec.verb.rawValue) \($0.spec.target.host?.name ?? "")"
      }
  }
}
