import EaselPlans
import EaselModel
import EaselSimulation
import Testing

@testable import EaselEngine

/// The least that a platform can be: its machines appear by themselves, half a minute after they were asked for.
private struct SelfMadeMachines: Platform {
  var admission: any PlatformAdmission { HostAdmission() }
  var workflows: [Workflow] {
    [.createCluster, .scalePool].map {
      Workflow($0, steps: [.chooseHosts, .appear, .chooseRemovals, .vanish { $0.leaving }])
    }
      + [Workflow(.deleteCluster, steps: [.vanish { $0.orderedMachines }, .forgetCluster])]
  }
  var abort: Workflow { Workflow(Operation.Verb("abort"), steps: [.finishRunning, .settleSpec]) }

  func claim(_ missing: [MissingMachines], in state: DecisionState) -> Act {
    var machines = NewMachines(state: state)
    for group in missing {
      for _ in 0..<group.count { _ = machines.add(group.role, pool: group.pool, binding: .provider("self-made")) }
    }
    return .done
  }
  func release(_ machine: Machine, in state: DecisionState) {}
  func standing(of machine: Machine, in state: DecisionState) -> MachineStanding { MachineStanding() }
  func request(in state: DecisionState) -> ObservationRequest? { nil }
  func placement(about subject: Machine, orItself: Bool, in state: DecisionState) -> TaskPlacement? { nil }
  func distribution(for profile: Profile?) -> (any Distribution)? { nil }
  func backup(in state: DecisionState) -> TaskRequest? { nil }
  func reconcile(_ state: DecisionState) {}
}

extension WorkflowStep {
  fileprivate static let appear = WorkflowStep(
    "appear", "Wait for the machines", items: { $0.orderedMachines.map { .machine($0) } },
    lane: { _, _ in Lane(name: "", limit: .max) },
    [
      Stage(
        name: "appear", title: "appearing", isDone: { state, item in state[item]?.status.joinedAt != nil },
        act: { state, item in
          let due = state[item]!.metadata.createdAt.adding(seconds: 30)
          guard state.now >= due else {
            state.lookAgain(at: due)
            return .blocked(.waiting("appearing"))
          }
          state.updateMachine(item.machine!) { ($0.status.joinedAt, $0.status.phase) = (state.now, .running) }
          state.updateCluster { $0.status.initializedAt = $0.status.initializedAt ?? state.now }
          let nodes = state.joinedMachines.map {
            ClusterObservation.Node(name: $0.spec.nodeName, ready: true, cordoned: false, kubeletVersion: "")
          }
          state.apply(ClusterObservation(apiHealthy: true, nodes: nodes), at: state.now)
          return .done
        })
    ])

  fileprivate static func vanish(_ machines: @escaping @Sendable (DecisionState) -> [Machine]) -> WorkflowStep {
    WorkflowStep(
      "vanish", "Let machines go", items: { machines($0).map { .machine($0) } },
      [
        Stage(
          name: "vanish", title: "going", isDone: { state, item in state[item] == nil },
          act: { state, item in
            state.release(state[item]!)
            return .done
          })
      ])
  }
}

/// What the engine asks of a platform is enough to run clusters on one that has no hosts.
@Suite struct PlatformTests {
  @Test func `an operation of a newer build is left for that build`() throws {
    let scene = try Scene(hosts: 1)
    try scene.create(1, 0)
    let name = try #require(try scene.site.submit(.run(.backupCluster, cluster: "edge")).operation?.name)
    for (verb, phase) in [(Operation.Verb("defragment-etcd"), Operation.Phase.stopped), (.backupCluster, .succeeded)] {
      var operation = try scene.operation(name)
      operation.spec.verb = verb
      try scene.site.store.write(epoch: nil) { _ = try $0.put(operation, expecting: nil) }
      try scene.site.replaceLeader()
      try scene.site.settle(seconds: 60)
      #expect(try scene.operation(name).status.phase == phase)
    }
  }

  @Test func `a cluster of machines that appear by themselves is created, scaled and deleted`() throws {
    var rules = EngineRules()
    rules.platform = SelfMadeMachines()
    let scene = try Scene(hosts: 1, rules: rules)
    func expect(_ operation: Operation, machines: [String], _ line: SourceLocation = #_sourceLocation) throws {
      let story = "\(scene.site.transcript.joined(separator: "\n"))"
      #expect(operation.status.phase == .succeeded, "\(story)", sourceLocation: line)
      #expect(try scene.machines().map(\.name) == machines, sourceLocation: line)
      #expect(scene.site.violations.isEmpty, "\(scene.site.violations)", sourceLocation: line)
    }
    try expect(scene.create(1, 2), machines: ["edge-cp-1", "edge-workers-1", "edge-workers-2"])
    #expect(try scene.cluster().status.phase == .running && scene.cluster().status.workersReady == 2)
    #expect(try scene.machines().allSatisfy { $0.host == nil } && scene.host("h1").status.cluster == nil)
    try expect(
      scene.run(scene.change { $0.pools[0].replicas = 3 }),
      machines: ["edge-cp-1", "edge-workers-1", "edge-workers-2", "edge-workers-3"])
    try expect(
      scene.run(scene.change { $0.pools[0].replicas = 1 }), machines: ["edge-cp-1", "edge-workers-1"])
    try expect(scene.run(.deleteCluster(name: "edge")), machines: [])
    #expect(try scene.site.snapshot().clusters.isEmpty)
  }
}
