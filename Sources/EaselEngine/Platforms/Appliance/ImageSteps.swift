internal import EaselModel
internal import EaselPlans

/// The steps that bring an image to boxes: stage it everywhere while the old one runs, then one reboot for each node.
extension WorkflowStep {
  /// A box from an older stick gets the cluster's image before it joins.
  static let updateNewBoxes = WorkflowStep(
    "update-new-boxes", "Update new boxes to the cluster's image",
    items: { state in
      let recorded = state.recorded("update-new-boxes")
      return state.newcomers("update-new-boxes").filter { recorded.contains($0.name) || !state.runsImage($0) }
    }, lane: { state, _ in .parallel(state) }, expected: { _ in false }, [.stageImage(skip: .no), .bootImage])

  /// The same step for a box that may first need the cluster's image.
  var afterImageUpdate: WorkflowStep {
    WorkflowStep(name, title, items: items, lane: lane, expected: isExpected, Self.updateNewBoxes.stages + stages)
  }

  static let stageImage = WorkflowStep(
    "stage-image", "Stage the system image", items: { $0.rolledOut("stage-image") },
    lane: { state, _ in .parallel(state) }, expected: { !$0.rolledOut("stage-image").isEmpty },
    [.stageImage(skip: .item("the box keeps its image and is skipped in this upgrade"))])

  static let rollOutControlPlanes = rollOut(
    "roll-out-control-planes", "Update control planes, one by one", of: .controlPlane, like: upgradeControlPlanes)

  static let rollOutWorkers = rollOut("roll-out-workers", "Update workers in waves", of: .worker, like: upgradeWorkers)

  /// The components come first, as a kubelet must not be newer than its API server.
  private static func rollOut(_ name: String, _ title: String, of role: Machine.Role, like other: WorkflowStep)
    -> WorkflowStep
  {
    WorkflowStep(
      name, title,
      items: { state in
        state.rolledOut(name).filter { item in
          state[item].map { $0.spec.role == role && state.isStaged($0) && state.hasStagedImage(item) } ?? false
        }
      }, lane: other.lane, expected: { state in state.rolledOut(name).contains { state[$0]?.spec.role == role } },
      [
        .components(skip: .no), Stage.cordonBefore.beforeBoot, Stage.drainBefore.beforeBoot, .bootImage, .kubelet,
        .nodeReported, .uncordon,
      ]
    ).disruptive(minutes: 20)
  }
}

extension Stage {
  /// The name by which `waitForHost` finds the task.
  fileprivate static let bootName = "reboot"

  fileprivate static func stageImage(skip: Skip) -> Stage {
    Stage(
      name: "stage-image", title: "staging the image", skip: skip,
      isDone: { state, item in state.hasStagedImage(item) && !state.hasOpenTask(item, "stage-image") },
      gate: { state, item in state.hostGate(item, needsOperator: true) },
      act: { state, item in
        guard let machine = state[item], let image = state.cluster?.spec.image else { return .done }
        return state.request(.stageImage, StageImageInput(image: image), on: machine)
      })
  }

  fileprivate static let bootImage = Stage(
    name: bootName, title: "booting the new image", isDone: { state, item in state.hasBootedImage(item) },
    gate: { state, item in
      // A trial that has begun is only followed to its end.
      let hasBegun = state.attempts(item: item.name, stage: bootName).last?.status.failure?.retryable == true
      return state[item]?.status.joinedAt == nil || hasBegun ? state.hostGate(item) : state.mayGoDown(item)
    },
    act: { state, item in
      guard let machine = state[item], let image = state.cluster?.spec.image, let operation = state.operation,
        let boot = state.host(of: machine)?.status.bootID
      else { return .blocked(.waiting("checking the host first")) }
      // A fallback is not retryable, so only `easel retry` starts a task with the next number.
      let fallbacks = state.attempts(item: item.name, stage: bootName).count {
        $0.status.failure?.code == BootImageInput.fellBack
      }
      let input = BootImageInput(image: image, trial: "\(operation.uid.derived("trial-\(fallbacks)"))", bootID: boot)
      return state.request(.bootImage, input, on: machine)
    })

  /// The box has judged itself; the next one starts only when the cluster agrees.
  fileprivate static let nodeReported = Stage(
    name: "back", title: "waiting for the node", skip: Stage.nodeBack.skip, sticky: true,
    isDone: { state, item in
      guard let machine = state[item] else { return true }
      return state.cluster?.status.observedAt ?? .zero > state.bootEnd(item) && state.whatIsMissing(machine) == nil
    },
    act: { state, item in
      guard let machine = state[item], state.observation(after: state.bootEnd(item)) != nil else {
        return .blocked(.waiting("checking the node"))
      }
      if let host = state.host(of: machine) { state.look(at: host) }
      return .blocked(
        state.waitFor("NodeNotReady", state.whatIsMissing(machine) ?? "checking the node", since: state.bootEnd(item)))
    })

  /// The same stage, left out for a box that needs no reboot.
  fileprivate var beforeBoot: Stage {
    Stage(
      name: name, title: title, skip: skip,
      isDone: { $0.hasBootedImage($1) && !$0.hasOpenTask($1, name) || isDone($0, $1) },
      gate: gate, act: act)
  }
}

extension DecisionState {
  /// Whether someone has asked for the image: no other operation tries again what a box has fallen back from.
  var isRollout: Bool {
    operation.map { $0.spec.verb == .upgradeCluster || $0.spec.before?.image != cluster?.spec.image } ?? false
  }

  fileprivate func runsImage(_ item: Item) -> Bool {
    guard let image = cluster?.spec.image, let host = host(of: item) else { return true }
    return host.runs(image)
  }

  fileprivate func hasStagedImage(_ item: Item) -> Bool {
    runsImage(item) || succeeded(item: item.name, stage: "stage-image")
  }

  fileprivate func hasBootedImage(_ item: Item) -> Bool {
    succeeded(item: item.name, stage: Stage.bootName) || runsImage(item) && !hasOpenTask(item, Stage.bootName)
  }

  fileprivate func bootEnd(_ item: Item) -> Timestamp {
    attempts(item: item.name, stage: Stage.bootName).last?.status.finishedAt ?? operation?.spec.requestedAt ?? .zero
  }

  /// The members that lack the image or its Kubernetes, and those that the step has been about.
  fileprivate func rolledOut(_ step: String) -> [Item] {
    guard isRollout else { return [] }
    let (recorded, outdated) = (recorded(step), Set(outdated.map(\.uid)))
    return joinedMachines.filter {
      $0.status.phase != .deleting
        && (recorded.contains($0.name) || outdated.contains($0.uid) || !runsImage(.machine($0)))
    }.map { Item.machine($0) }
  }
}
