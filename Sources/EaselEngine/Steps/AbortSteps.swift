package import EaselModel
internal import EaselPlans

extension Operation {
  /// Its workflow's own steps, without those that an abort has recorded behind them.
  package var ownSteps: ArraySlice<Step> { status.steps.prefix { $0.name != WorkflowStep.finishRunning.name } }

  /// The steps of its abort; none before that has begun.
  package var abortSteps: ArraySlice<Step> { status.steps.dropFirst(ownSteps.count) }
}

/// The steps of an abort, recorded behind those of the operation.
extension WorkflowStep {
  static let finishRunning = {
    var step = WorkflowStep(
      "finish-running", "Wait for running tasks",
      items: { state in
        // Once they have ended, the abort's own tasks are none of its business.
        let isOver = state.operation?.status.steps.first { $0.name == "finish-running" }?.state == .done
        let open = isOver ? [] : Set(state.openTasks.map(\.spec.item))
        return open.union(state.recorded("finish-running")).sorted(by: NaturalOrder.precedes).map {
          Item(name: $0, machine: state.machine(named: $0)?.uid)
        }
      }, lane: { _, _ in .unlimited },
      [
        Stage(
          name: "finish", title: "waiting for its task to finish",
          skip: .stage("the task is ignored; it may still finish on its host"),
          sticky: true,
          isDone: { state, item in !state.waitsFor(item) },
          act: { state, item in
            guard let task = state.openTasks.first(where: { $0.spec.item == item.name }) else { return .done }
            if task.spec.verb.type.isCancellable {
              Attempts(state: state).cancel(task)
              return .done
            }
            if let target = task.spec.target.host, let host = state.hosts[target.uid],
              host.status.phase != .ready
            {
              return .blocked(
                Block(
                  "HostUnreachable",
                  "\(target.name) does not respond; the result of \(task.spec.step) is unknown",
                  needsOperator: true))
            }
            return .blocked(.waiting("waiting for \(task.spec.step) to finish"))
          },
          onSkip: { state, item in
            for task in state.openTasks where task.spec.item == item.name {
              Attempts(state: state).cancel(task)
            }
          })
      ])
    step.isKept = true
    return step
  }()

  static let settleSpec = WorkflowStep(
    "settle-spec", "Update the spec to the current state", items: { Item.cluster($0) },
    [
      Stage(
        name: "settle", title: "updating the spec to the current state",
        isDone: { state, _ in state.clusterDeleted || state.isSettled },
        act: { state, _ in
          state.settleSpec()
          return .done
        })
    ])
}

extension DecisionState {
  var isAborting: Bool { operation?.abortedAt != nil }

  func waitsFor(_ item: Item) -> Bool {
    openTasks.contains { $0.spec.item == item.name }
  }

  /// What stands, as a spec: the joined machines and the lowest version among them.
  private func standingSpec() -> Cluster.Spec? {
    guard let cluster else { return nil }
    var spec = cluster.spec
    let standing = joinedMachines.filter { !$0.leavesForGood }
    spec.controlPlane.replicas = standing.count(where: \.isControlPlane)
    for index in spec.pools.indices {
      spec.pools[index].replicas = standing.count { $0.spec.pool == spec.pools[index].name && !$0.isControlPlane }
    }
    for pool in operation?.spec.before?.pools ?? [] where !spec.pools.contains(where: { $0.name == pool.name }) {
      let count = standing.count { $0.spec.pool == pool.name }
      if count > 0 {
        var kept = pool
        kept.replicas = count
        spec.pools.append(kept)
      }
    }
    let versions = standing.filter(\.isControlPlane).compactMap(\.status.componentVersion)
    if let lowest = versions.min() { spec.kubernetesVersion = lowest }
    spec.image = settledImage(of: standing, at: spec.kubernetesVersion)
    // The cluster's agent keeps what it was given last.
    if let before = operation?.spec.before, !succeeded(item: cluster.name, stage: "install-agent") {
      (spec.profile, spec.addOnProfiles, spec.variables) = (before.profile, before.addOnProfiles, before.variables)
    }
    // Settings stand only when every member has them.
    if let before = operation?.spec.before, standing.contains(where: { !missingParts(of: $0).isEmpty }) {
      spec.takeNodeSettings(of: before)
      // An API server may have written encrypted Secrets already.
      if standing.contains(where: { $0.status.settings?[NodeSettings.Part.encryption.rawValue] != nil }) {
        spec.settings.encryptSecrets = true
      }
    }
    return spec
  }

  var isSettled: Bool {
    guard let cluster, cluster.status.initializedAt != nil else { return cluster == nil }
    let leaving = machines.values.contains { $0.status.phase == .deleting && !$0.leavesForGood }
    return cluster.spec == standingSpec() && !leaving
  }

  func settleSpec() {
    guard let cluster else { return }
    if cluster.status.initializedAt == nil {
      if machines.isEmpty { forgetCluster() }
      return
    }
    for machine in machines.values where machine.status.phase == .deleting && !machine.leavesForGood {
      updateMachine(machine.uid) { $0.status.phase = .running }
    }
    guard let spec = standingSpec(), spec != cluster.spec else { return }
    updateCluster {
      $0.spec = spec
      $0.metadata.generation += 1
    }
    event(
      .normal, "SpecSettled", "the spec of \(cluster.name) now matches its state: \(standing())",
      about: ObjectReference(cluster))
  }

  /// For people: what stands of the cluster.
  func standing() -> String {
    guard let cluster, cluster.status.initializedAt != nil, !clusterDeleted else { return "nothing" }
    let planes = joinedMachines.count(where: \.isControlPlane)
    let workers = joinedMachines.count - planes
    let version = cluster.spec.kubernetesVersion
    let others = joinedMachines.filter { $0.differs(from: version) }.map { "\($0.name) at \($0.versionWords)" }
    return "\(planes) control plane\(planes == 1 ? "" : "s"), \(workers) worker\(workers == 1 ? "" : "s") at \(version)"
      + (others.isEmpty ? "" : ", except \(others.joined(separator: ", "))")
  }
}

extension Machine {
  /// It never joined, or is past the point from which it could just stay.
  var leavesForGood: Bool {
    status.joinedAt == nil || status.nodeDeleted || status.hostReset || isControlPlane && status.leftEtcd
  }
}
