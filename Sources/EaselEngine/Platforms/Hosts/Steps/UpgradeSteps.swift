internal import EaselModel
internal import EaselPlans

/// The steps of an upgrade: save, stage everywhere, control planes one by one, workers in waves.
extension WorkflowStep {
  static let backupEtcd = WorkflowStep(
    "backup-etcd", "Back up etcd",
    items: { state in
      state.recorded("backup-etcd").isEmpty && state.outdated.isEmpty ? [] : Item.cluster(state)
    }, expected: { !$0.outdated.isEmpty },
    [
      Stage(
        name: "backup", title: "saving etcd and the keys",
        skip: .stage("there is no new snapshot to restore"),
        isDone: { state, _ in !state.isUpgradeBackupDue },
        gate: { state, _ in BackupSchedule.waitForPrevious(in: state) },
        act: { state, item in state.speaker() == nil ? .done : state.takeBackup(for: item) })
    ])

  static let stageContent = WorkflowStep(
    "stage-content", "Stage binaries and images", items: { $0.upgraded("stage-content") },
    lane: { state, _ in .parallel(state) }, expected: { !$0.outdated.isEmpty },
    [
      // In each upgrade anew: only the host can tell whether it has these very files, and what it has is not brought again.
      Stage(
        name: "stage", title: "staging",
        skip: .item("the host stays at its version and is skipped in this upgrade"),
        isDone: { state, item in
          state.succeeded(item: item.name, stage: "stage") || state[item].map(state.isUpgraded) ?? true
        },
        gate: { state, item in state.hostGate(item, needsOperator: true) },
        act: { state, item in state.onOwnHost(.stage, item) })
    ])

  static let upgradeControlPlanes = WorkflowStep(
    "upgrade-control-planes", "Upgrade control planes, one by one",
    items: { state in state.upgraded("upgrade-control-planes").filter { state[$0]?.isControlPlane == true } },
    expected: { $0.outdated.contains(where: \.isControlPlane) }, Stage.upgrade(of: .controlPlane, skip: .no)
  ).disruptive(minutes: 10)

  static let upgradeWorkers = WorkflowStep(
    "upgrade-workers", "Upgrade workers in waves",
    items: { state in
      // One that was left out at staging is left out here.
      state.upgraded("upgrade-workers").filter { item in
        state[item].map { !$0.isControlPlane && state.isStaged($0) } ?? false
      }
    },
    lane: { state, item in
      let pool = state[item].flatMap { state.pool(of: $0) }
      return Lane(name: pool?.name ?? "", limit: max(1, pool?.rollout.maxUnavailable ?? 1))
    }, expected: { state in state.outdated.contains { !$0.isControlPlane } },
    Stage.upgrade(of: .worker, skip: .item("the worker stays at its version, within the allowed skew"))
  ).disruptive(minutes: 10)

  /// What Easel cordoned is uncordoned on every way out; what an operator cordoned stays.
  static let restoreCordons = WorkflowStep(
    "restore-cordons", "Uncordon what Easel cordoned",
    items: { state in
      let known = state.recorded("restore-cordons")
      return state.joinedMachines.filter {
        $0.status.phase != .deleting && ($0.status.cordonedByEasel || known.contains($0.name))
      }.map { Item.machine($0) }
    }, lane: { state, _ in .parallel(state) }, expected: { _ in false },
    [
      Stage(
        name: "restore-cordon", title: "uncordoning",
        skip: .item("the node stays cordoned until you uncordon it"),
        isDone: { state, item in
          !state.rules.restoresCordons || state[item].map { !$0.status.cordonedByEasel } ?? true
        },
        act: { state, item in state.fromSpeaker(.uncordon, item) },
        onSkip: { state, item in
          guard let machine = state[item], machine.status.cordonedByEasel else { return }
          state.updateMachine(machine.uid) {
            $0.status.cordonedByEasel = false; $0.status.drained = false
          }
          state.event(
            .warning, "LeftCordoned", "\(machine.name) stays cordoned, as requested",
            about: ObjectReference(machine))
        })
    ])
}

extension Stage {
  /// In the order that kubeadm asks for, until the node is Ready again.
  fileprivate static func upgrade(of role: Machine.Role, skip: Skip) -> [Stage] {
    let stages: [TaskVerb: Stage] = [
      .upgradeComponents: .components(skip: skip), .cordon: .cordon, .drain: .drainForUpgrade,
      .upgradeKubelet: .kubelet, .uncordon: .uncordon,
    ]
    return KubeadmDistribution().upgradeOrder(of: role).compactMap { stages[$0] } + [.nodeReady]
  }

  static func components(skip: Skip) -> Stage {
    Stage(
      name: "components", title: "upgrading its components", skip: skip,
      isDone: { state, item in
        state[item].map { $0.status.componentVersion == state.version || !state.isStaged($0) } ?? true
      },
      gate: { state, item in
        guard let machine = state[item] else { return nil }
        if let block = state.hostGate(item, needsOperator: !machine.isControlPlane) { return block }
        return machine.isControlPlane ? state.mayRestart(machine) : nil
      },
      act: { state, item in
        guard let machine = state[item] else { return .done }
        let first = state.standingControlPlanes.allSatisfy { $0.status.componentVersion != state.version }
        return state.request(
          .upgradeComponents,
          ComponentsInput(fromVersion: machine.status.componentVersion, isFirst: machine.isControlPlane && first),
          on: machine)
      })
  }

  /// Only what is not cordoned already is cordoned, so that only that is undone.
  static let cordon = Stage(
    name: "cordon", title: "cordoning",
    isDone: { state, item in
      guard let machine = state[item], !state.isUpgraded(machine), state.isStaged(machine) else { return true }
      if state.isOnlyNode(machine) { return true }
      return state.succeeded(item: item.name, stage: "cordon") && machine.status.cordonedByEasel
        || state.attempts(item: item.name, stage: "cordon").isEmpty && state.cordonedByOthers(machine)
    },
    gate: { state, item in
      return state.looksForCordon(item)
    },
    act: { state, item in state.cordonAsOurs(item) })

  static let drainForUpgrade = Stage(
    name: "drain", title: "draining",
    skip: .stage("its pods are not evicted first; they restart with the node"),
    isDone: { state, item in
      guard let machine = state[item], !state.isUpgraded(machine), state.isStaged(machine) else { return true }
      return machine.status.drained || state.isOnlyNode(machine)
    },
    act: { state, item in
      state[item].map(state.drain) ?? .done
    })

  static let kubelet = Stage(
    name: "kubelet", title: "upgrading the kubelet",
    isDone: { state, item in state[item].map { state.isUpgraded($0) || !state.isStaged($0) } ?? true },
    gate: { state, item in state.hostGate(item) },
    act: { state, item in
      state[item].map { state.request(.upgradeKubelet, KubeletInput(fromVersion: $0.status.kubeletVersion), on: $0) }
        ?? .done
    })

  static let uncordon = Stage(
    name: "uncordon", title: "uncordoning",
    isDone: { state, item in state[item].map { !$0.status.cordonedByEasel } ?? true },
    act: { state, item in state.fromSpeaker(.uncordon, item) })

  /// A machine is done when the cluster says that its node is Ready at the new version.
  static let nodeReady = Stage(
    name: "node-ready", title: "waiting for the node", sticky: true,
    isDone: { state, item in
      guard let machine = state[item], state.isStaged(machine) else { return true }
      guard let at = state.cluster?.status.observedAt, at > state.lastEnd(where: { $0.spec.item == item.name }) else {
        return false
      }
      return state.cluster?.status.observed?.apiHealthy == true
        && state.cluster?.status.observed?.nodes.contains { $0.name == machine.spec.nodeName && $0.ready } == true
    },
    act: { state, item in
      guard let machine = state[item] else { return .done }
      let upgraded = state.lastEnd { $0.spec.item == item.name }
      guard state.observation(after: upgraded) != nil else { return .blocked(.waiting("checking the node")) }
      return .blocked(
        state.waitFor(
          "NodeNotReady", "node \(machine.spec.nodeName) is not Ready after its upgrade", since: upgraded))
    })
}

extension DecisionState {
  var version: KubernetesVersion? { cluster?.spec.kubernetesVersion }

  var isUpgradeBackupDue: Bool { !outdated.isEmpty && !succeeded(item: cluster?.name ?? "", stage: "backup") }

  func isUpgraded(_ machine: Machine) -> Bool { machine.status.kubeletVersion == version }

  /// A worker that was left out at staging is left out of the rest.
  func isStaged(_ machine: Machine) -> Bool { machine.status.preparedVersion == version || isUpgraded(machine) }

  /// Joined machines that do not run the spec's version yet. One that an aborted upgrade took further keeps its version.
  var outdated: [Machine] {
    joinedMachines.filter {
      $0.status.phase != .deleting && (!isUpgraded($0) || $0.status.componentVersion != version)
        && version.flatMap($0.version(above:)) == nil
    }
  }

  func upgraded(_ step: String) -> [Item] {
    let known = recorded(step)
    let late = Set(outdated.map(\.uid))
    return joinedMachines.filter {
      $0.status.phase != .deleting && (known.contains($0.name) || late.contains($0.uid))
    }.map { Item.machine($0) }
  }

  func cordonedByOthers(_ machine: Machine) -> Bool {
    !machine.status.cordonedByEasel
      && cluster?.status.observed?.nodes.contains { $0.name == machine.spec.nodeName && $0.cordoned } == true
      && cluster?.status.observedAt ?? .zero > lastEnd { $0.spec.item == machine.name }
  }

  /// The quorum test before a member is taken down for a moment.
  func mayRestart(_ machine: Machine) -> Block? {
    guard rules.testsQuorum else { return nil }
    let (seen, block) = membersNow()
    guard let seen else { return block }
    guard let objection = Quorum.objectionToRestarting(machine.spec.nodeName, seen.etcd) else { return nil }
    return waitFor("QuorumAtRisk", "quorum would be at risk: \(objection)")
  }
}

extension DecisionState {
  /// Why a cordon waits: nobody has looked at the node since the item's last task, so it is not known whose cordon is on it.
  func looksForCordon(_ item: Item) -> Block? {
    guard observation(after: lastEnd { $0.spec.item == item.name }) != nil else {
      return .waiting("checking whether the node is cordoned")
    }
    return nil
  }

  /// Cordons the item's node. Recorded before it is done: whatever becomes of the task, the cordon is ours to undo.
  func cordonAsOurs(_ item: Item) -> Act {
    guard let machine = self[item] else { return .done }
    updateMachine(machine.uid) { $0.status.cordonedByEasel = true }
    return request(.cordon, about: machine)
  }
}
