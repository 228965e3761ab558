internal import EaselModel
internal import EaselPlans

/// The conditions that say whether workloads can use a cluster, and whether it is as Easel made it.
extension ClusterHealth {
  static let working = "Working"
  static let intact = "Intact"
  static let restartable = "Restartable"
  static let observed = "Observed"
  static let endpointReachable = "EndpointReachable"
  /// The reason of `Intact` for edits by hand, which do not change the phase.
  static let changed = "Changed"
  /// The reason of `Working` while the API server's timeouts hide whether it works.
  static let slow = "APIServerSlow"

  func workloads(_ conditions: inout [Condition], _ observed: ClusterObservation?) {
    guard let observed, let cluster = state.cluster else { return }
    func message(_ defects: [ClusterObservation.Defect]) -> String {
      (defects.first?.sentence ?? "") + (defects.count > 1 ? "; and \(defects.count - 1) more" : "")
    }
    let unobserved = gap(in: observed)
    if let unobserved {
      conditions.set(Self.observed, .unknown, reason: "NotObserved", message: unobserved, at: state.now)
    } else {
      conditions.report(Self.observed, problem: nil, isObserved: !observed.isBlind, at: state.now)
    }
    let isComplete = !observed.isBlind && unobserved == nil
    let obstacles = observed.obstaclesToRestart.filter { $0.kind == .unusable || $0.isEssential }
    if obstacles.isEmpty, let untried = observed.untriedFiles.first {
      conditions.set(Self.restartable, .unknown, reason: "Untried", message: untried.sentence, at: state.now)
    } else if obstacles.isEmpty, let gap = observed.probes?.lazy.compactMap(\.gapInRestart).first {
      conditions.set(Self.restartable, .unknown, reason: "NotObserved", message: gap, at: state.now)
    } else {
      conditions.report(
        Self.restartable, problem: obstacles.isEmpty ? nil : ("WouldNotStart", message(obstacles)),
        isObserved: isComplete, at: state.now)
    }
    let endpoints = observed.apiHealthy ? observed.defects(.deadEndpoint) : []
    conditions.report(
      Self.endpointReachable, problem: endpoints.isEmpty ? nil : ("EndpointDown", message(endpoints)),
      isObserved: isComplete && observed.apiHealthy, at: state.now)
    let missing = observed.defects(.missing, .lost, .etcdDataMissing, .networkSetting, .keysDiffer)
    let changed = observed.defects(.changed, .nodeMark, .duplicateManifest)
    conditions.report(
      Self.intact,
      problem: !missing.isEmpty
        ? ("Missing", message(missing)) : changed.isEmpty ? nil : (Self.changed, message(changed)),
      isObserved: isComplete, at: state.now)

    let slow = SlowResponses(cluster, observed)
    let blocking = observed.defects?.filter { $0.kind.stopsPods && $0 != slow.write } ?? []
    if let first = blocking.first {
      let causeFirst = observed.defects(.deadWebhook) + blocking
      return conditions.set(Self.working, .no, reason: first.kind.rawValue, message: message(causeFirst), at: state.now)
    }
    if observed.apiHealthy, let full = observed.nodes.first(where: { $0.diskPressure == true }) {
      let message = "the kubelet on \(full.name) lacks disk space and starts no pods"
      return conditions.set(Self.working, .no, reason: "DiskPressure", message: message, at: state.now)
    }
    if let write = slow.write {
      return conditions.set(Self.working, .unknown, reason: Self.slow, message: write.sentence, at: state.now)
    }
    guard let check = cluster.status.check else {
      return conditions.report(Self.working, problem: nil, isObserved: false, at: state.now)
    }
    let isOld =
      state.site.spec.simulation == nil && state.now.seconds(since: check.checkedAt) > ClusterCheck.staleSeconds
    if !observed.apiHealthy || isOld {
      conditions.set(
        Self.working, .unknown, reason: "NotChecked", message: "last checked at \(check.checkedAt)", at: state.now)
    } else if let timeout = slow.check {
      conditions.set(
        Self.working, .unknown, reason: Self.slow, message: "\(timeout) (at \(check.checkedAt))", at: state.now)
    } else if let failure = check.problems.first {
      conditions.set(
        Self.working, .no, reason: "CheckFailed", message: "\(failure) (at \(check.checkedAt))", at: state.now)
    } else if let refusal = check.refusal {
      conditions.set(Self.working, .unknown, reason: "CheckRefused", message: refusal, at: state.now)
    } else {
      conditions.set(
        Self.working, .yes, reason: "Checked", message: "test pods passed at \(check.checkedAt)", at: state.now)
    }
  }

  /// Why the poll lacks a part, although its host responds.
  private func gap(in observed: ClusterObservation) -> String? {
    if let error = observed.inspectionError { return "the cluster's objects were not observed: \(error)" }
    let failed = observed.probes?.lazy.filter { $0.error != nil }.first { probe in
      state.joinedMachines.contains { $0.spec.nodeName == probe.node && standing($0).isReachable && !isAway($0) }
    }
    let silent = observed.probes?.lazy.compactMap { probe in
      probe.silentService.map { "\($0) does not respond on \(probe.node)" }
    }
    return failed?.error ?? silent?.first
  }
}
