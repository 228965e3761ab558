internal import EaselModel
internal import EaselPlans

/// Hosts that the site reaches by itself, on which a distribution lays Kubernetes. All that knows a machine's host, its address and
/// its part of the pod network is in this folder.
struct HostPlatform: Platform {
  var admission: any PlatformAdmission { HostAdmission() }
  var workflows: [Workflow] { Workflow.all }
  var abort: Workflow { .abort }

  func claim(_ missing: [MissingMachines], in state: DecisionState) -> Act {
    HostChoice(state: state, missing: missing).claim()
  }

  func release(_ machine: Machine, in state: DecisionState) {
    if let host = machine.host { state.release(host) }
  }

  func standing(of machine: Machine, in state: DecisionState) -> MachineStanding {
    guard let host = state.host(of: machine) else {
      return MachineStanding(isReachable: false, trouble: "host does not respond")
    }
    var standing = MachineStanding(isReachable: host.takesChanges)
    standing.isAway = host.status.absence?.covers(state.now) ?? false
    standing.isStopped = state.probe(of: machine)?.hasStoppedService ?? false
    standing.since = host.status.conditions["Reachable"]?.since
    if host.belongsToAnotherSite { standing.otherOwner = host.status.conditions[Host.owned]?.message ?? "" }
    if machine.status.conditions["HostOwned"]?.status == .no {
      standing.trouble = "host was reinstalled"
    } else if standing.otherOwner != nil {
      standing.trouble = "host belongs to another site"
    } else if !standing.isReachable || standing.isAway {
      standing.trouble =
        switch host.status.absence?.reason {
        case "ShutDown", "ShuttingDown": "host was shut down on request"
        case "Rebooting": "host is rebooting on request"
        case "Starting": "host has just started"
        default: "host does not respond"
        }
    } else if standing.isStopped {
      standing.trouble = "\(state.probe(of: machine)?.stoppedUnit ?? "") does not run"
    }
    return standing
  }

  /// Workers and pods are left out while an ordinary operation runs, which polls often. A repair must see its defects end.
  func request(in state: DecisionState) -> ObservationRequest? {
    let members = state.joinedMachines.filter { !$0.status.leftEtcd }
    let planes = members.filter(\.isControlPlane)
    guard let cluster = state.cluster, let first = planes.first, let context = state.context(on: first) else {
      return nil
    }
    let isRequested = cluster.status.pollRequestedAt != nil
    let awaitsDefects = state.repair?.items != nil || state.isSpreadingDNS
    let isQuiet = isRequested || state.operation?.status.phase.isMoving != true || awaitsDefects
    let workers = isQuiet || state.repair != nil ? members.filter { !$0.isControlPlane } : []
    // A host that is known to be down would delay every poll.
    let asksAll = isRequested || !planes.contains { state.host(of: $0)?.status.phase == .ready }
    let targets = (planes + workers).compactMap { machine in
      state.host(of: machine).map { host in
        let isAsked = host.status.phase != .notReady || isRequested || asksAll && machine.isControlPlane
        var target = PollRequest.Target(
          host: host.uid, member: state.member(machine), failure: isAsked ? nil : "\(host.name) does not respond")
        target.canInspect = state.canInspect(machine) || cluster.isWatched
        target.marks = isQuiet && !cluster.isWatched ? state.marks(of: machine) : nil
        target.comparesItems = host.comparesItems(in: state.site)
        if isQuiet, host.handlesVolumes(in: state.site) {
          target.volumePaths = cluster.volumes.filter { $0.node == machine.spec.nodeName }.compactMap(\.path)
        }
        return target
      }
    }
    var request = PollRequest(
      context: context, targets: targets, hasAgent: cluster.status.agent != nil, includesPods: isQuiet)
    request.volumes = cluster.status.observed?.volumes
    return .cluster(request)
  }

  /// On a healthy control plane, another one than the subject where there is one.
  func placement(about subject: Machine, orItself: Bool, in state: DecisionState) -> TaskPlacement? {
    let speaker = state.speaker(except: subject.uid) ?? (orItself ? state.speaker() : nil)
    return speaker.flatMap { state.placement(on: $0, about: subject) }
  }

  /// A cluster with an unknown distribution is refused when it is defined.
  func distribution(for profile: Profile?) -> (any Distribution)? {
    profile.flatMap { try? Distributions.named($0.spec.distribution) } ?? KubeadmDistribution()
  }

  func backup(in state: DecisionState) -> TaskRequest? {
    guard state.cluster?.status.observed?.hasQuorum != false else { return nil }
    let machine = BackupSchedule.fallback(in: state) ?? state.backupSource(after: nil)
    return machine.flatMap { state.backupRequest(on: $0) }
  }

  func reconcile(_ state: DecisionState) {
    guard state.cluster != nil else { return HostFence.reconcile(state) }
    guard !state.clusterDeleted else { return }
    HostHealth.endStarts(state)
    HostHealth.pollDoubtfulHosts(state)
    CheckSchedule.reconcile(state)
    if state.cluster?.isWatched == false { VolumeSchedule.reconcile(state) }
  }
}

extension DecisionState {
  func host(of machine: Machine) -> Host? { machine.host.flatMap { hosts[$0.uid] } }

  var distribution: (any Distribution)? { platform.distribution(for: before.profile) }
}
