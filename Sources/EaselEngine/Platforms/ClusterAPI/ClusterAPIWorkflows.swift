internal import EaselModel

/// What clusters go through whose machines Cluster API creates.
extension ClusterAPIPlatform {
  /// The order of operations. Up to the pivot the cluster can be deleted without a trace of it in itself; after the hand-over it reaches
  /// its full size without anyone's help.
  static let create = Workflow(
    .createCluster, changes: .members, phase: { $0.machines.isEmpty ? .pending : .provisioning },
    permanent: { _, cluster, _ in
      guard let cluster, let infrastructure = cluster.spec.infrastructure else { return [] }
      return [
        "environment \(infrastructure.environment), account \(infrastructure.account)",
        "pod network \(cluster.spec.network.podCIDR)", "service network \(cluster.spec.network.serviceCIDR)",
      ]
    },
    steps: [
      .checkAccount,
      .createFirstObjects,
      .firstControlPlane,
      .installNetwork,
      .installProviders,
      .pivot,
      .deliverFirstAgent,
      .handOver,
      .fullControlPlane,
      .workerPools,
      .installLayers,
    ])

  /// Any change of the definition: Cluster API finds out by itself what to add, to replace and to remove.
  private static func change(_ verb: Operation.Verb, _ phase: Cluster.Phase) -> Workflow {
    Workflow(
      verb, changes: .members, phase: { _ in phase },
      steps: [
        .checkChange,
        .handOver,
        .fullControlPlane,
        .handOverPools,
        .workerPools,
        .installChangedLayers,
      ])
  }

  static let replaceMachine = Workflow(
    .replaceMachine,
    phase: { _ in .scaling },
    permanent: { operation, _, _ in
      let machine = operation.spec.subject?.name ?? ""
      return ["machine \(machine) is deleted with the data on its disk; Cluster API creates another one"]
    },
    steps: [
      .deleteMachine,
      .fullControlPlane,
      .workerPools,
    ])

  /// New control planes have new certificates.
  static let renewCertificates = Workflow(
    .renewCertificates, phase: { _ in .running },
    steps: [
      .checkChange,
      .handOver,
      .fullControlPlane,
    ])

  /// Nothing in the cluster changes.
  static let adopt = Workflow(.adoptCluster, steps: [.readMachines])

  /// Nothing is destroyed before the management cluster has the objects, with which it can finish.
  static let delete = Workflow(
    .deleteCluster, changes: .definition, phase: { _ in .deleting },
    permanent: { operation, _, _ in ["everything in cluster \(operation.spec.target.name) is lost, with its machines"]
    },
    steps: [
      .checkDeletion,
      .pivotBack,
      .releaseResources,
      .deleteByCopy,
      .deleteObjects,
      .takeInventory,
      .forgetCluster,
    ])

  /// What was not handed over yet is deleted. Otherwise the definition from before is handed over again.
  static let abort = Workflow(
    Operation.Verb("abort"),
    steps: [
      .finishRunning,
      .settleMove,
      .pivotAgain,
      .restoreDefinition,
      .restoreAddOns,
      .deleteUnfinished,
      .takeInventoryOfUnfinished,
      .forgetUnfinished,
    ])

  /// Another version of the profile, or other values of its variables.
  static let changeProfile = Workflow(
    .changeProfile, phase: { _ in .running }, permanent: Workflow.lostAddresses,
    steps: [.checkChange, .handOverChangedValues]
      + [WorkflowStep.fullControlPlane, .handOverPools, .workerPools].map {
        $0.renamed($0.name) { !$0.replacedGroups.isEmpty }
      } + [.installLayers])

  static let upgradeAgent = Workflow(.upgradeAgent, phase: { _ in .running }, steps: [.deliverAgent, .installLayers])

  static let workflows = [
    .cordonMachine, .uncordonMachine, .drainMachine, create, changeProfile, change(.scaleControlPlane, .scaling),
    change(.scalePool, .scaling),
    change(.changeCluster, .scaling),
    change(.upgradeCluster, .upgrading), replaceMachine, renewCertificates, adopt, delete, upgradeAgent, backupCluster,
    restoreCluster, upgradeProviders,
  ]
}
