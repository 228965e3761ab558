import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// Two failures at once: the advised commands, one after another, repair both, and none waits for the other failure.
@Suite struct DoubleFailureTests {
  enum Failure: CaseIterable {
    case dead, reinstalled, etcdDamaged, kubeletStopped, diskFull, certificateExpired

    func cause(on host: String, in scene: Scene) throws {
      switch self {
      case .dead: try scene.kill(host)
      case .reinstalled: scene.site.world.reimage(try scene.uid(host))
      case .etcdDamaged: try scene.damage(host, .etcdDamaged)
      case .kubeletStopped: try scene.damage(host, .kubeletStopped)
      case .diskFull: scene.site.world.fillDisk(try scene.uid(host), true)
      case .certificateExpired: try scene.damage(host, .kubeletCertificateExpired)
      }
    }
  }

  private func repairAll(_ failures: [(Failure, host: String)]) throws {
    let scene = try Scene.running(3, 2, free: 2)
    // The hosts of a scene report their inventories only after a change.
    for number in 1...7 { scene.site.world.setClockSkew(0.1, on: try scene.uid("h\(number)")) }
    for (failure, host) in failures { try failure.cause(on: host, in: scene) }
    var commands: [String] = []
    for _ in 0..<4 {
      try scene.site.settle(seconds: 60)
      guard let finding = try scene.diagnosis().findings.first else { break }
      commands.append(finding.command)
      #expect(!finding.command.contains("remove machine"), "there are free hosts")
      let intent = try #require(finding.intent, "\(commands): \(finding.advice)")
      let name = try #require(try scene.site.submit(intent).operation?.name)
      let status = try scene.site.run(name, limit: 1800).status
      try #require(status.phase == .succeeded, "\(commands): \(status.message)")
    }
    #expect(try scene.diagnosis().findings.map(\.summary) == [], "\(commands)")
    #expect(scene.site.violations == [])
  }

  @Test(arguments: Failure.allCases, Failure.allCases.filter { $0 != .etcdDamaged })
  func `a control plane and a worker`(plane: Failure, worker: Failure) throws {
    try repairAll([(plane, "h1"), (worker, "h4")])
  }

  @Test(arguments: [Failure.dead, .kubeletStopped], Failure.allCases.filter { $0 != .etcdDamaged })
  func `two workers`(first: Failure, second: Failure) throws { try repairAll([(first, "h4"), (second, "h5")]) }

  @Test(arguments: [Failure.dead, .etcdDamaged], Failure.allCases)
  func `two control planes`(first: Failure, second: Failure) throws { try repairAll([(first, "h1"), (second, "h2")]) }
}
