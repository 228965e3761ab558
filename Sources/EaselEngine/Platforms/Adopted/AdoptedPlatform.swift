internal import EaselModel
internal import EaselPlans

/// Hosts on which someone else has created a cluster with kubeadm.
///
/// While the cluster is only watched, the platform has no workflow that changes it. So admission refuses every such change, whoever
/// asks: a person, the automation or a fleet.
struct AdoptedPlatform: Platform {
  private let hosts = HostPlatform()
  let isWatched: Bool

  var admission: any PlatformAdmission { AdoptedAdmission() }
  var workflows: [Workflow] { isWatched ? Self.watching : Self.managing }
  var abort: Workflow { isWatched ? Self.abortWatching : hosts.abort }

  private static let watching: [Workflow] =
    [.manageCluster, .releaseCluster, .checkCluster, .upgradeHost, .adoptHost]
    + [(Workflow.adoptCluster, WorkflowStep.publishDefinition), (.backupCluster, .saveVolumes)].map { workflow, left in
      var workflow = workflow
      workflow.steps.removeAll { $0.name == left.name }
      return workflow
    }

  private static let abortWatching = Workflow(Workflow.abort.verb, steps: [.finishRunning, .forgetUnadopted])

  /// A restore takes the members' files as the site has them.
  private static let managing: [Workflow] = Workflow.all.filter { $0.verb != .changeAddresses }.map { workflow in
    var workflow = workflow
    let isRestore = [.restoreCluster, .recoverCluster].contains(workflow.verb)
    workflow.steps = workflow.steps.flatMap { step -> [WorkflowStep] in
      switch step.name {
      case WorkflowStep.probeNetwork.name: []
      case WorkflowStep.prepareHosts.name where !isRestore: [.readMemberFiles(when: \.grows), step]
      case WorkflowStep.readCredentials.name: [step, .readMemberFiles { _ in true }]
      default: [step]
      }
    }
    // The site's copy serves when the only member of a role is replaced.
    if workflow.verb == .acceptChanges {
      workflow.steps.append(.readMemberFiles { $0.cluster?.status.observed?.apiHealthy == true })
    }
    return workflow
  }

  func claim(_ missing: [MissingMachines], in state: DecisionState) -> Act { hosts.claim(missing, in: state) }
  func release(_ machine: Machine, in state: DecisionState) { hosts.release(machine, in: state) }
  func standing(of machine: Machine, in state: DecisionState) -> MachineStanding {
    hosts.standing(of: machine, in: state)
  }
  func request(in state: DecisionState) -> ObservationRequest? { hosts.request(in: state) }
  func placement(about subject: Machine, orItself: Bool, in state: DecisionState) -> TaskPlacement? {
    hosts.placement(about: subject, orItself: orItself, in: state)
  }
  func distribution(for profile: Profile?) -> (any Distribution)? { hosts.distribution(for: profile) }
  func backup(in state: DecisionState) -> TaskRequest? { hosts.backup(in: state) }

  func reconcile(_ state: DecisionState) {
    if isWatched, !state.clusterDeleted { followVersions(state) }
    hosts.reconcile(state)
  }

  /// Its people upgrade a watched cluster, and a backup must name the version that it is of.
  private func followVersions(_ state: DecisionState) {
    guard let observed = state.cluster?.status.observed, state.operation?.spec.verb != .manageCluster else { return }
    for machine in state.orderedMachines {
      let node = observed.nodes.first { $0.name == machine.spec.nodeName }
      let kubelet = node.flatMap { KubernetesVersion(release: $0.kubeletVersion) } ?? machine.status.kubeletVersion
      let components =
        machine.isControlPlane ? state.probe(of: machine)?.version ?? machine.status.componentVersion : kubelet
      guard (kubelet, components) != (machine.status.kubeletVersion, machine.status.componentVersion) else { continue }
      state.updateMachine(machine.uid) {
        $0.status.kubeletVersion = kubelet
        $0.status.componentVersion = components
      }
    }
    guard let version = state.orderedMachines.filter(\.isControlPlane).compactMap(\.status.componentVersion).min()
    else {
      return
    }
    state.updateCluster {
      $0.spec.kubernetesVersion = version
      $0.status.kubernetesVersion = version
    }
  }
}
