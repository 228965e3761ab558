internal import EaselModel
internal import EaselPlans

extension WorkflowStep {
  /// The last step of each change that can affect workloads.
  static let checkWorkloads = checking(isRequired: true, maySpreadDNS: true)
  /// The same for a change that promises to restart no pod.
  static let checkWithoutRestart = checking(isRequired: true, maySpreadDNS: false)
  /// The same for a change of add-ons, where they promise something that can be checked.
  static let checkPromises = checkWorkloads.renamed(checkWorkloads.name) { state in
    state.addOns.contains { $0.promises?.isEmpty == false }
  }
  /// The same for an operation that only asks.
  static let checkOnce = checking(isRequired: false, maySpreadDNS: false)

  /// In a repair whose purpose it is that the check moves a pod of CoreDNS.
  static let confirmSpread = WorkflowStep(
    "confirm-spread", "Check that CoreDNS runs on two nodes", items: { $0.isSpreadingDNS ? Item.cluster($0) : [] },
    expected: { $0.isSpreadingDNS },
    [
      .observed("confirm-spread", "checking the pods of CoreDNS") { _, _, observed in
        observed.isInspected == true ? observed.defects(.onOneNode).first?.sentence : "the pods were not observed"
      }
    ])

  /// Seconds in which a failed check is repeated: CoreDNS and kube-proxy may still be starting.
  private static let settleSeconds = 180.0
  private static let pauseSeconds = 5.0

  private static func checking(isRequired: Bool, maySpreadDNS: Bool) -> WorkflowStep {
    let name = "check-workloads"
    let stage = Stage(
      name: name, title: "running the test pods", skip: .stage("the operation ends although pods may not work"),
      isDone: { state, item in
        // What an automatic repair leaves for the next one may fail the check, or make it impossible.
        let leavesFaults = state.isAutomatic && state.repair?.untouched != nil
        guard let check = state.checks(item, stage: name).last else {
          return leavesFaults && !state.hasOpenTask(item, name) && state.checkRequest(isRequired: isRequired) == nil
        }
        return check.problems.isEmpty || !isRequired || state.joinedMachines.contains(where: state.isSkipped)
          || leavesFaults
      },
      act: { state, item in
        let retriedAt = state.lastRetry ?? .zero
        let checks = state.checks(item, stage: name).filter { $0.checkedAt > retriedAt }
        if let first = checks.first, let last = checks.last, let failure = last.problems.first {
          guard last.checkedAt.seconds(since: first.checkedAt) < settleSeconds else {
            let advice = "for its cause: easel diagnose \(item.name)"
            return .blocked(Block("CheckFailed", "\(failure); \(advice)", needsOperator: true))
          }
          let next = last.checkedAt.adding(seconds: pauseSeconds * Double(checks.count))
          guard state.now >= next else {
            state.lookAgain(at: next)
            return .blocked(.waiting("checking again soon: \(failure)"))
          }
        }
        let spreadsDNS = maySpreadDNS && checks.isEmpty && (!state.isAutomatic || state.isSpreadingDNS)
        // Nobody could tell an automatic repair to go on without an add-on that it has not changed.
        let coversPromises = state.changesAddOns || !state.isAutomatic
        if let request = state.checkRequest(
          isRequired: isRequired, spreadsDNS: spreadsDNS, coversPromises: coversPromises)
        {
          return .task(request)
        }
        let since = max(retriedAt, state.lastEnd())
        state.recheck()
        let message = "no control plane serves, or no node can start a pod; for its cause: easel diagnose \(item.name)"
        return .blocked(
          state.now.seconds(since: since) < state.rules.patience
            ? .waiting(message) : Block("CheckImpossible", message, needsOperator: true))
      })
    let title = "Check pods, Services and DNS" + (maySpreadDNS ? ", and spread DNS if needed" : "")
    return WorkflowStep(name, title, items: { $0.isChecked ? Item.cluster($0) : [] }, expected: \.isChecked, [stage])
  }
}

extension DecisionState {
  /// Whether operations test the cluster with pods. A cluster of older agents cannot be checked; its diagnosis says so.
  var isChecked: Bool {
    cluster?.spec.runsCheckPods != false
      && (standingControlPlanes.isEmpty || standingControlPlanes.contains(where: canInspect))
  }

  /// When the operator last said to retry anything of the running operation.
  var lastRetry: Timestamp? {
    operation?.spec.controls.compactMap { control -> Timestamp? in
      if case .retry(_, _, let at) = control { at } else { nil }
    }.max()
  }

  var isSpreadingDNS: Bool { repair?[.spreadDNS].isEmpty == false }

  /// The results of the running operation's checks, oldest first.
  fileprivate func checks(_ item: Item, stage: String) -> [ClusterCheck] {
    attempts(item: item.name, stage: stage).compactMap { task in
      var check = TaskDefinition.checkCluster.result(of: task)?.check
      check?.checkedAt = task.status.finishedAt ?? .zero
      return check
    }
  }
}
