internal import EaselClusterAPI
internal import EaselModel
internal import EaselPlans

extension WorkflowStep {
  static let checkAccount = task(
    "Check the account",
    .task(.checkAccount, "checking the account", skip: .stage("machines may be created and paid for that never work")))

  /// Before new machines are made from other values or another image.
  static let checkChange = checkAccount.only { state in
    guard let cluster = state.cluster, cluster.status.adopted == nil, let old = state.operation?.spec.before else {
      return false
    }
    return old.kubernetesVersion != cluster.spec.kubernetesVersion
      || old.infrastructure?.values != cluster.spec.infrastructure?.values || state.needsSpareMachine
  }

  static let createFirstObjects = task(
    "Create the cluster with one control plane",
    .apply("create-first-objects", "applying the definition of the first control plane", once: true) {
      try $0.objects(firstControlPlaneOnly: true)
    })

  static let firstControlPlane = WorkflowStep(
    "first-control-plane", "Wait for the first control plane", items: { Item.cluster($0) },
    [
      Stage(
        name: "first-control-plane", title: "waiting for the first control plane",
        isDone: { state, _ in state.hasFirstControlPlane },
        act: { state, _ in
          let seen = state.cluster?.status.observed
          let machine = seen?.machines?.first { $0.role == .controlPlane }?.words
          return state.waitForMachines(machine ?? seen?.message.withCure ?? "waiting for its machine")
        })
    ])

  static let installNetwork = task(
    "Install the network layer", .task(.installNetwork, "installing the network layer", input: \.agentInput))

  static let installProviders = task(
    "Install Cluster API in the cluster", .task(.installProviders, "installing Cluster API"))

  static let pivot = task(
    "Pivot: the cluster takes over its machines", .task(.pivot, "moving the Cluster API objects into the cluster"))

  static let deliverAgent = task(
    "Start the cluster's agent",
    .task(
      .deliverAgent, "starting the cluster's agent", input: \.agentInput,
      skip: .stage("nothing repairs the add-ons and no backup is taken until: easel upgrade agent CLUSTER")))

  /// Not in a creation that an earlier release has brought further.
  static let deliverFirstAgent = deliverAgent.only {
    $0.hasAttempted(.deliverAgent) || $0.attempts(item: $0.cluster?.name ?? "", stage: "hand-over").isEmpty
  }

  static let handOver = task(
    "Hand over the full definition",
    .apply("hand-over", "applying the definition", holdsPools: \.mustHoldPools) { try $0.objects() })

  static let handOverPools = task(
    "Hand over the worker pools", .apply("hand-over-pools", "applying the definition of the pools") { try $0.objects() }
  ).only { $0.holdsPools && $0.cluster?.isPaused != true }

  /// The firewall follows the profile's ports.
  static let handOverChangedValues = handOver.only {
    $0.operation?.spec.before?.infrastructure != $0.cluster?.spec.infrastructure
  }

  static let deleteMachine = WorkflowStep(
    "delete-machine", "Delete the machine",
    // It stays an item when it is gone.
    items: { $0.operation?.spec.subject.map { [Item(name: $0.name)] } ?? [] },
    [.task(.deleteMachine, "waiting until the machine is drained and deleted")])

  static let readMachines = WorkflowStep(
    "read-machines", "Read its machines", items: { Item.cluster($0) },
    [
      Stage(
        name: "read-machines", title: "reading the machines",
        isDone: { state, _ in
          state.observation(after: state.operation?.spec.requestedAt ?? .zero)?.machines != nil
        },
        act: { state, _ in
          state.waitForMachines(state.cluster?.status.observed?.message ?? "reading the machines")
        })
    ])

  static let fullControlPlane = ready("full-control-plane", "Wait for the full control plane", .controlPlane)
  static let workerPools = ready("worker-pools", "Wait for the worker pools", .worker)

  static let installLayers = task(
    "Install add-ons", .task(.installAddOns, "waiting for the add-ons", input: \.agentInput)
  ).only { !$0.addOns.isEmpty }

  static let installChangedLayers = installLayers.only { state in
    let images = [state.operation?.spec.before, state.cluster?.spec].map { $0?.infrastructure?.values["agentImage"] }
    // It also brings this release's agent. An earlier one would leave the settings out of the objects that it applies.
    let hasOtherSettings = state.operation?.spec.before?.settings != state.cluster?.spec.settings
    return state.changesAddOns || !state.addOns.isEmpty && (images[0] != images[1] || hasOtherSettings)
  }

  private static func ready(_ name: String, _ title: String, _ role: Machine.Role) -> WorkflowStep {
    WorkflowStep(
      // While it is paused, none of them changes.
      name, title, items: { $0.cluster?.isPaused == true ? [] : Item.cluster($0) },
      [
        Stage(
          name: name, title: "waiting for the machines",
          isDone: { state, _ in
            state.cluster?.status.observedAt ?? .zero > state.lastEnd() && state.whatIsMissing(role) == nil
          },
          act: { state, _ in
            guard state.observation(after: state.lastEnd()) != nil else {
              return .blocked(.waiting("checking the cluster"))
            }
            guard let missing = state.whatIsMissing(role) else { return .done }
            return state.waitForMachines(missing)
          })
      ])
  }

  // MARK: The end of a cluster

  static let checkDeletion = task(
    "Check that the deletion can finish",
    .task(
      .checkDeletion, "checking the account and the management cluster",
      skip: .stage(
        "volumes may be deleted although the machines cannot be; of a cluster that is down, the machines go and the volumes stay"
      ))
  ).only { state in
    // Not in a deletion that an earlier release has begun.
    state.hasAttempted(.checkDeletion)
      || ![.pivotBack, .releaseResources, .applyObjects].contains(where: state.hasAttempted)
  }

  static let releaseResources = task(
    "Delete load balancers and volumes",
    .task(
      .releaseResources, "deleting load balancers and volumes",
      skip: .stage("what pods have asked the environment for stays there and costs money"))
  ).only { $0.cluster?.status.initializedAt != nil && !$0.isGivenUp }

  static let pivotBack = task(
    "Pivot back: the management cluster takes over the machines",
    .task(
      .pivotBack, "moving the Cluster API objects out of the cluster",
      skip: .stage("the machines are deleted by the site's copy of the objects; newer ones stay in the environment"))
  ).only { !$0.isGivenUp && ($0.cluster?.status.pivotedAt != nil || !$0.recorded("pivot-back").isEmpty) }

  /// Without a pivot back.
  static let deleteByCopy = task(
    "Delete the machines by the site's copy of the objects",
    .task(
      .reclaimMachines, "deleting the machines",
      skip: .stage("the machines stay in the environment, where you must delete them"))
  ).only { state in
    state.isGivenUp
      || state.cluster?.status.adopted == nil && state.cluster?.status.pivotedAt != nil && state.hasSkipped(.pivotBack)
  }

  static let deleteObjects = WorkflowStep(
    "delete-objects", "Delete the machines and everything that belongs to them", items: { Item.cluster($0) },
    [
      // Without it, a cluster that is somewhere else would look deleted.
      .task(
        .applyObjects, "looking for the cluster's objects", input: { _ in ApplyInput(definition: nil) },
        skip: .stage("the machines may stay in the environment, where you must delete them")),
      .task(
        .deleteObjects, "waiting for the environment to delete the machines",
        skip: .stage("the machines stay in the environment, where you must delete them")),
    ])

  static let takeInventory = task(
    "Check what is left",
    .task(
      .takeInventory, "checking what is left", skip: .stage("what is left stays in the environment and may cost money"))
  )

  // MARK: Aborting

  static let settleMove = task(
    "End the interrupted move",
    .task(
      .settleMove, "resuming the cluster on one side",
      skip: .stage("the cluster stays paused until you finish the move by hand"))
  ).only {
    $0.hasAttempted(.settleMove) || $0.hasUnfinished($0.operation?.spec.verb == .deleteCluster ? .pivotBack : .pivot)
  }

  /// After a pivot back, for a deletion that has come no further.
  static let pivotAgain = pivot.only { state in
    state.operation?.spec.verb == .deleteCluster && state.cluster?.status.pivotedAt == nil && !state.isUnfinished
      && state.hasAttempted(.pivotBack)
  }

  /// The deletion of load balancers and volumes stops the cluster's agent.
  static let restoreAddOns = installLayers.only { state in
    !state.isUnfinished && state.hasAttempted(.releaseResources)
  }

  static let restoreDefinition = WorkflowStep(
    "restore-definition", "Return to the definition from before", items: { Item.cluster($0) },
    [
      Stage(
        name: "restore", title: "restoring the definition",
        isDone: { state, _ in state.definitionBefore == state.cluster?.spec },
        act: { state, _ in
          guard let spec = state.definitionBefore else { return .done }
          state.updateCluster {
            $0.spec = spec
            $0.metadata.generation += 1
          }
          return .done
        }), .apply("hand-over", "applying the definition", holdsPools: { !$0.hasChangedPools }) { try $0.objects() },
    ]
  ).only { !$0.isUnfinished && $0.operation?.spec.verb != .deleteCluster && $0.changesObjects }

  static let deleteUnfinished = deleteObjects.only { $0.isUnfinished && $0.mayHaveObjects }
  static let takeInventoryOfUnfinished = takeInventory.only { $0.isUnfinished && $0.mayHaveObjects }
  static let forgetUnfinished = forgetCluster.only(\.isUnfinished)

  // MARK: Forms of steps

  static func task(_ title: String, _ stage: Stage) -> WorkflowStep {
    WorkflowStep(stage.name, title, items: { Item.cluster($0) }, [stage])
  }

  func only(_ condition: @escaping @Sendable (DecisionState) -> Bool) -> WorkflowStep {
    let items = items
    return WorkflowStep(
      name, title, items: { condition($0) ? items($0) : [] }, lane: lane, expected: condition, stages)
  }
}

extension Stage {
  /// A task about the cluster, through an API.
  static func task<Input>(
    _ task: TaskDefinition<Input, some TaskData>, _ title: String, input: @escaping @Sendable (DecisionState) -> Input,
    skip: Skip = .no
  ) -> Stage {
    Stage(
      name: task.verb.rawValue, title: title, skip: skip,
      isDone: { state, item in state.succeeded(item: item.name, stage: task.verb.rawValue) },
      gate: { state, item in [.pivot, .pivotBack].contains(task.verb) ? AccountCredentials.gate(state, item) : nil },
      act: { state, _ in state.cluster.map { .task(TaskRequest(task, input(state), on: .api(of: $0))) } ?? .done })
  }

  static func task(_ task: TaskDefinition<NoInput, some TaskData>, _ title: String, skip: Skip = .no)
    -> Stage
  {
    .task(task, title, input: { _ in NoInput() }, skip: skip)
  }

  /// Applies objects, and does so again when they have changed since.
  ///
  /// - Parameter once: not again: what followed has grown since.
  fileprivate static func apply(
    _ name: String, _ title: String, once: Bool = false,
    holdsPools: @escaping @Sendable (DecisionState) -> Bool = { _ in false },
    objects: @escaping @Sendable (DecisionState) throws -> String
  ) -> Stage {
    Stage(
      name: name, title: title,
      isDone: { state, item in
        let last = state.attempts(item: item.name, stage: name).last { $0.status.state == .succeeded }
        return last != nil
          && (once || (try? last.map(TaskDefinition.applyObjects.input))?.definition == (try? objects(state)))
      },
      act: { state, _ in
        guard let cluster = state.cluster else { return .done }
        do {
          let input = ApplyInput(definition: try objects(state), holdsPools: holdsPools(state))
          return .task(TaskRequest(.applyObjects, input, on: .api(of: cluster)))
        } catch {
          return .blocked(Block("NoDefinition", "\(error)", needsOperator: true))
        }
      })
  }
}
