internal import EaselModel
internal import EaselPlans

/// The steps that make a standing cluster smaller, and those that look before anything changes.
extension WorkflowStep {
  /// Nothing is changed on a cluster that does not stand well.
  static let checkCluster = WorkflowStep(
    "check-cluster", "Check the cluster", items: { Item.cluster($0) },
    [
      Stage(
        name: "check", title: "checking the cluster",
        skip: .stage(
          "the change continues although the cluster is not healthy; quorum is still checked at each member"),
        sticky: true, isDone: { state, _ in state.checkedThisTime },
        act: { state, _ in
          let start = state.operation?.status.startedAt ?? state.now
          guard let seen = state.observation(after: start) else {
            return .blocked(.waiting("checking the cluster first"))
          }
          guard seen.apiHealthy else {
            state.recheck()
            return .blocked(
              Block(
                "APINotAnswering", "the cluster's API does not respond: \(seen.message)", needsOperator: true))
          }
          if let block = state.riskOfChange ?? state.notReadyYet() {
            state.recheck()
            return .blocked(Block(block.reason, block.message, needsOperator: true))
          }
          state.checkedThisTime = true
          return .done
        })
    ])

  static let removeMachines = WorkflowStep(
    "remove-machines", "Remove machines, one by one",
    items: { state in state.leaving.reversed().map { Item.machine($0) } },
    expected: { state in !state.surplus().isEmpty || !state.leaving.isEmpty },
    [.evacuate, .leaveEtcd, .deleteNode, .reset, .release])

  /// The machines that the operation names and that are there, in the order of naming.
  static func subject(_ state: DecisionState) -> [Item] {
    guard let spec = state.operation?.spec else { return [] }
    let named = spec.subjects ?? spec.subject.map { [$0] } ?? []
    return named.compactMap { state.machines[$0.uid] }.map { .machine($0) }
  }

  static let markMachine = WorkflowStep("mark-machine", "Mark the machine", items: subject, [.markLeaving])
  static let drainMachine = WorkflowStep("drain-machine", "Drain", items: subject, [.evacuate])
  static let leaveEtcd = WorkflowStep("leave-etcd", "Remove the etcd member", items: subject, [.leaveEtcd])
  static let deleteNode = WorkflowStep("delete-node", "Delete the node", items: subject, [.deleteNode])
  static let resetHost = WorkflowStep("reset-host", "Reset the host", items: subject, [.reset])
  static let releaseHost = WorkflowStep("release-host", "Release the host", items: subject, [.release])

  static let cordonSubject = WorkflowStep(
    "cordon", "Cordon", items: subject,
    [
      Stage(
        name: "cordon", title: "cordoning",
        isDone: { state, item in state.succeeded(item: item.name, stage: "cordon") },
        act: { state, item in state.fromSpeaker(.cordon, item) }),
      observeCordon(true),
    ])

  static let uncordonSubject = WorkflowStep(
    "uncordon", "Uncordon", items: subject,
    [
      Stage(
        name: "uncordon", title: "uncordoning",
        isDone: { state, item in state.succeeded(item: item.name, stage: "uncordon") },
        act: { state, item in
          state[item].map {
            state.request(.uncordon, NodeInput(subject: state.member($0), isRequested: true), about: $0)
          } ?? .done
        }),
      observeCordon(false),
    ])

  private static func observeCordon(_ isCordoned: Bool) -> Stage {
    .observed("observe-cordon", "checking the node") { state, item, observed in
      let name = state[item]?.spec.nodeName ?? item.name
      let node = observed.nodes.first { $0.name == name }
      return node?.cordoned == isCordoned
        ? nil : "node \(name) is \(node == nil ? "missing" : isCordoned ? "schedulable" : "still cordoned")"
    }
  }

  static let drainSubject = WorkflowStep(
    "drain", "Drain", items: subject,
    [
      Stage(
        name: "drain", title: "draining",
        isDone: { state, item in state.succeeded(item: item.name, stage: "drain") },
        act: { state, item in
          state[item].map(state.drain) ?? .done
        })
    ])
}
