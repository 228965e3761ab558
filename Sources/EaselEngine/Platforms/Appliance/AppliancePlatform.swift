internal import EaselModel
internal import EaselPlans

/// Boxes: hosts whose system, with Kubernetes in it, is one image that is replaced whole. All else is as on other hosts.
struct AppliancePlatform: Platform {
  private let hosts = HostPlatform()

  var admission: any PlatformAdmission { ApplianceAdmission() }
  var workflows: [Workflow] { Self.workflows }
  var abort: Workflow { hosts.abort }

  private static let workflows = Workflow.all.map { workflow in
    var workflow = workflow
    workflow.steps = workflow.steps.flatMap { step -> [WorkflowStep] in
      switch step.name {
      case WorkflowStep.preflight.name: [.updateNewBoxes, step]
      case WorkflowStep.stageContent.name: [.stageImage, step.renamed(step.name, when: \.isRollout)]
      case WorkflowStep.upgradeControlPlanes.name: [.rollOutControlPlanes]
      case WorkflowStep.upgradeWorkers.name: [.rollOutWorkers]
      case "initialize-from-snapshot": [step.afterImageUpdate]
      default: [step]
      }
    }
    if [.upgradeCluster, .changeCluster].contains(workflow.verb) { workflow.permanent = pointsOfNoReturn }
    return workflow
  }

  @Sendable private static func pointsOfNoReturn(_ operation: Operation, _ cluster: Cluster?, _: SiteSnapshot)
    -> [String]
  {
    guard let spec = cluster?.spec, let before = operation.spec.before, let image = spec.image,
      operation.spec.verb == .upgradeCluster || before.image != image
    else { return [] }
    let blessed =
      "a box falls back automatically until it has blessed \(image); after that it takes only higher versions"
    guard before.kubernetesVersion != spec.kubernetesVersion else { return [blessed] }
    return [
      "Kubernetes and etcd cannot go back to \(before.kubernetesVersion) once the components of the first control plane "
        + "are upgraded, which is before its reboot; a box that falls back after that runs its old kubelet",
      blessed,
    ]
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
    announceReboots(state)
    hosts.reconcile(state)
  }

  /// The silence of a box that boots an image is no incident.
  private func announceReboots(_ state: DecisionState) {
    for task in state.openTasks where task.spec.verb == .bootImage {
      let until = task.metadata.createdAt.adding(seconds: state.rules.bootPatience)
      guard let boot = (task.input as? BootImageInput)?.bootID,
        let host = task.spec.target.host.flatMap({ state.hosts[$0.uid] }),
        host.status.bootID == boot, state.now < until, host.status.absence?.isStarting ?? true
      else { continue }
      let absence = Host.Absence(
        reason: "Rebooting", actor: state.operation?.spec.actor ?? "", since: state.now, bootID: boot, until: until)
      state.updateHost(host.uid) { $0.status.absence = absence }
    }
  }
}

extension DecisionState {
  /// The image that an abort leaves in the spec: the lowest that a member runs, unless the control plane has left its Kubernetes.
  func settledImage(of members: [Machine], at version: KubernetesVersion) -> OSImage.Reference? {
    guard let desired = cluster?.spec.image else { return nil }
    let running = members.compactMap { host(of: $0)?.appliance }
    guard let lowest = running.min(by: { $0.image.version < $1.image.version }), lowest.kubernetesVersion == version
    else { return desired }
    // A profile that stays keeps its os layer.
    return before.profile?.spec.osImage != nil ? operation?.spec.before?.image ?? desired : lowest.image
  }
}
