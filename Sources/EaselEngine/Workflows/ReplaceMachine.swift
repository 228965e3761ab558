package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let replaceMachine = Operation.Verb("replace-machine")
}

extension Workflow {
  static let replaceMachine = Workflow(
    repair: WorkflowCommand(
      .replaceMachine, summary: "Replace a machine, dead or alive, by a new one", role: .operator, subject: .machine,
      arguments: [host],
      confirmation: .typedName, action: WorkflowAction(label: "Replace", title: "Replace {1}", confirm: "Replace")),
    changes: .members, phase: { _ in .scaling }, admit: { try $0.admitReplacement() },
    steps: [
      .safeguard,
      .fetchContent,
    ] + moveVolumes(isFirst: true) + [
      removal("remove-failed", "Remove the old machine first", isFirst: true),
      .chooseHosts,
      .preflight,
      .probeNetwork,
      .prepareHosts,
      .joinControlPlanes,
      .joinWorkers,
      .describeNodes,
      .packAgent,
      .provideNeeds,
      .importImages,
      connectSuccessor,
    ] + moveVolumes(isFirst: false) + [
      .bindVolumes,
      removal("remove-replaced", "Remove the old machine", isFirst: false),
      .connectMembers,
      .restoreCordons,
      .waitReady,
      .publishDefinition,
      .installAgent,
      .waitForPodNetwork,
      .checkWorkloads,
    ])

  private static let host = WorkflowArgument(
    name: "with", kind: .host, label: "Host", help: "The host of the new machine (default: a free one, else its own)"
  ) { cluster, site in
    cluster.spec.has(.hosts) ? site.freeHosts.map { ObjectReference($0) } : []
  }

  private static func removal(_ name: String, _ title: String, isFirst: Bool) -> WorkflowStep {
    WorkflowStep(
      name, title,
      machines: { state in state.orderedMachines.filter { state.isBeingReplaced($0) && state.isRetired($0) == isFirst }
      },
      [.markLeaving, .evacuate, .leaveEtcd, .deleteNode, .reset, .release])
  }

  /// Before the old machine is removed, whenever that is.
  private static func moveVolumes(isFirst: Bool) -> [WorkflowStep] {
    let drain = WorkflowStep(
      "drain-for-volumes", "Drain the old machine",
      machines: { state in
        state.orderedMachines.filter { machine in state.transfers.contains { $0.machine == machine.name } }
      }, [.markLeaving, .evacuate])
    return [drain, .saveMovingVolumes, .fetchVolumes, .placeVolumes, .confirmCopies].map { step in
      step.renamed(step.name + (isFirst ? "-first" : "")) { $0.repair?.retired.isEmpty != isFirst }
    }
  }

  /// Pods that move to the new machine must be reachable before the old one is drained.
  private static let connectSuccessor = WorkflowStep(
    "connect-successor", "Add the routes to the new machine", isParallel: true,
    machines: { state in
      guard state.repair?.retired.isEmpty == true else { return [] }
      return state.earlierMembers.filter { state.takesPart($0, in: "connect-successor") }
    },
    [
      .task("connect-successor", "adding the routes", skip: .item("it gets them when the old machine has left")) {
        $0.request(.connect, on: $1)
      }
    ])
}
