internal import EaselModel
internal import EaselPlans

/// The steps that send hosts down: reboot and power off, of members and of free hosts, and the reset of a free host.
extension WorkflowStep {
  static let rebootMachines = WorkflowStep(
    "reboot-machines", "Reboot machines, one by one", items: subject,
    [.cordonBefore, .drainBefore, .reboot, .nodeBack, .uncordon]
  ).disruptive(minutes: 15)

  static let shutDownMachines = WorkflowStep(
    "shut-down-machines", "Shut down machines, one by one", items: subject,
    [.cordonBefore, .drainBefore, .powerOff, .off, .leaveCordoned])

  static let powerOnMachines = WorkflowStep(
    "power-on-machines", "Power on machines", items: subject, lane: { state, _ in .parallel(state) },
    [.powerOn, .nodeBack])

  static let powerOnHost = WorkflowStep("power-on-host", "Power on the host", items: target, [.powerOn, .hostBack])

  static let rebootHost = WorkflowStep("reboot-host", "Reboot the host", items: target, [.reboot, .hostBack])
  static let shutDownHost = WorkflowStep("shut-down-host", "Shut down the host", items: target, [.powerOff, .off])

  static let resetFreeHost = WorkflowStep(
    "reset-host", "Remove what a cluster left", items: target,
    [
      Stage(
        name: "reset", title: "resetting the host",
        isDone: { state, item in state.succeeded(item: item.name, stage: "reset") },
        gate: { state, item in state.mustAnswer(item, "reset") },
        act: { state, item in
          guard let host = state.host(of: item) else { return .done }
          return .task(
            TaskRequest(.reset, on: .freeHost(host)))
        }),
      Stage(
        name: "clean", title: "checking that the host is clean",
        skip: .stage("leftovers on the host are found when a cluster is created on it"),
        isDone: { state, item in
          guard let host = state.host(of: item) else { return true }
          return host.status.leftover == nil && host.status.lastSeen ?? .zero > state.lastEnd()
        },
        act: { state, item in
          guard let host = state.host(of: item) else { return .done }
          state.look(at: host)
          guard host.status.leftover != nil, host.status.lastSeen ?? .zero > state.lastEnd() else {
            return .blocked(.waiting("checking the host"))
          }
          return .blocked(
            Block(
              "StillHeld", "\(host.name) still reports that it is a member of a cluster: see the log of its reset",
              needsOperator: true))
        }),
    ])
}

extension Stage {
  /// Only what is not cordoned already is cordoned, so that only that is undone.
  static let cordonBefore = Stage(
    name: "cordon", title: "cordoning", skip: .stage("new pods may be scheduled on it until it shuts down"),
    isDone: { state, item in
      guard let machine = state[item], !state.wentDown(item), !state.isOnlyNode(machine) else { return true }
      return state.succeeded(item: item.name, stage: "cordon") && machine.status.cordonedByEasel
        || state.attempts(item: item.name, stage: "cordon").isEmpty && state.cordonedByOthers(machine)
    },
    gate: { state, item in
      // Nothing is moved off a machine that may not go down.
      if let block = state.mayGoDown(item) { return block }
      return state.looksForCordon(item)
    },
    act: { state, item in state.cordonAsOurs(item) })

  static let drainBefore = Stage(
    name: "drain", title: "draining", skip: .stage("its pods are not evicted first; they stop with the host"),
    isDone: { state, item in
      guard let machine = state[item], !state.wentDown(item) else { return true }
      return machine.status.drained || state.isOnlyNode(machine)
    },
    act: { state, item in
      state[item].map(state.drain) ?? .done
    })

  static let reboot = Stage(
    name: "reboot", title: "rebooting", isDone: { state, item in state.wentDown(item) },
    gate: { state, item in state.mayGoDown(item) }, act: { state, item in state.sendDown(.reboot, item) })

  static let powerOff = Stage(
    name: "power-off", title: "powering off", isDone: { state, item in state.wentDown(item) },
    gate: { state, item in state.mayGoDown(item) }, act: { state, item in state.sendDown(.powerOff, item) })

  static let powerOn = Stage(
    name: "power-on", title: "powering on",
    isDone: { state, item in
      // A host may be seen before it has said that it is on: what was asked of it is not left open.
      state.host(of: item)?.status.phase == .ready
        && state.attempts(item: item.name, stage: "power-on").allSatisfy(\.status.state.isFinal)
    },
    act: { state, item in state.powerOn(item) })

  /// A free host is back when it is seen in another boot.
  static let hostBack = Stage(
    name: "back", title: "waiting for the host",
    isDone: { state, item in state.isBack(item) },
    act: { state, item in .blocked(state.waitForHost(item)) })

  /// A member is back when its node is Ready from the new boot, and its etcd member votes again.
  static let nodeBack = Stage(
    name: "back", title: "waiting for the node",
    skip: .stage("the operation continues although the node is not Ready; the cluster's conditions still show it"),
    sticky: true,
    isDone: { state, item in
      guard let machine = state[item] else { return true }
      return state.isBack(item) && state.seenSinceBack(item) && state.whatIsMissing(machine) == nil
    },
    act: { state, item in
      guard let machine = state[item] else { return .done }
      guard state.isBack(item) else { return .blocked(state.waitForHost(item)) }
      guard state.observation(after: state.backSince(item)) != nil else {
        return .blocked(.waiting("checking the node"))
      }
      return .blocked(
        state.waitFor(
          "NodeNotReady", state.whatIsMissing(machine) ?? "checking the node", since: state.backSince(item)))
    })

  /// The host is off when it is silent; from then on its silence is what was asked for.
  static let off = Stage(
    name: "off", title: "waiting until it is off",
    isDone: { state, item in
      state.host(of: item)?.status.absence?.isOff ?? false || state.isBack(item)
    },
    act: { state, item in
      guard let host = state.host(of: item), let absence = host.status.absence else { return .done }
      if host.status.phase != .ready {
        state.noteOff(host, absence)
        return .done
      }
      let sent = state.attempts(item: item.name, stage: "power-off").last?.status.finishedAt ?? absence.since
      state.look(at: host)
      if state.now.seconds(since: sent) < state.rules.bootPatience {
        return .blocked(.waiting("waiting for it to shut down"))
      }
      return .blocked(
        Block(
          "StillUp", "host \(host.name) still responds although it was powered off: check its console",
          needsOperator: true))
    })

  /// What we cordoned becomes the operator's: the host comes back when somebody powers it on, which may be in a year.
  static let leaveCordoned = Stage(
    name: "leave-cordoned", title: "leaving the node cordoned",
    isDone: { state, item in state[item].map { !$0.status.cordonedByEasel } ?? true },
    act: { state, item in
      guard let machine = state[item] else { return .done }
      state.updateMachine(machine.uid) { $0.status.cordonedByEasel = false }
      state.event(
        "LeftCordoned",
        "\(machine.name) stays cordoned: uncordon it once its host is powered on again", about: machine)
      return .done
    })
}
