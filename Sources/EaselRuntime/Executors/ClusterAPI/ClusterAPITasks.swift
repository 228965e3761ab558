import EaselClusterAPI
import EaselEngine
import EaselKube
import EaselManagement
import EaselModel
import EaselPlans

/// The tasks of clusters in controller mode: all are done through API servers, and can be done twice.
extension SiteTask {
  static let clusterAPI: [SiteTask] = [
    .checkAccount,
    .checkDeletion,
    .updateCredentials,
    .protectControlPlane,
    .settleMove,
    .applyObjects,
    .deleteMachine,
    .installNetwork,
    .installProviders,
    .pivot,
    .releaseResources,
    .pivotBack,
    .installAddOns,
    .deleteObjects,
    .takeInventory,
    .deliverAgent,
    .saveSnapshot,
    .saveObjects,
    .reclaimMachines,
    .restoreSnapshot,
    .upgradeProviders,
    .cordon,
    .uncordon,
    .drain,
  ]

  /// A task through API servers. While they do not answer, it is tried again, until its time is over.
  static func controller<Input>(
    _ task: TaskDefinition<Input, NoResult>,
    _ perform: @escaping @Sendable (ControllerCluster, SiteTaskRun, Input) async throws -> Void
  ) -> SiteTask {
    finding(task) { cluster, run, input in
      try await perform(cluster, run, input)
      return NoResult()
    }
  }

  /// The same for a task with a result.
  static func finding<Input, Output>(
    _ task: TaskDefinition<Input, Output>,
    _ perform: @escaping @Sendable (ControllerCluster, SiteTaskRun, Input) async throws -> Output
  ) -> SiteTask {
    SiteTask(task) { run, input in
      guard case .kubernetes(let target) = run.task.spec.target else {
        throw EaselError(.failed, .taskInputInvalid, "the task names no cluster")
      }
      let end = ContinuousClock.now + .seconds(run.task.spec.timeLimitSeconds)
      while true {
        do {
          return try await perform(try ControllerCluster(target.uid, in: run.store), run, input)
        } catch let error as EaselError where error.isPassing {
          run.log("\(error.code): \(error.message)")
          guard ContinuousClock.now < end else { throw DurableTask.Failure(error, isRetryable: true) }
          run.show("trying again: \(error.message)")
          try await Task.sleep(for: .seconds(5))
        }
      }
    }
  }

  // MARK: Machines

  private static let applyObjects = controller(.applyObjects) { cluster, run, input in
    let objects = try cluster.objects()
    if try await cluster.requireObject(objects) == nil, input.definition == nil { return }
    let definition = try input.definition.map {
      (try JSON(parsing: Array($0.utf8)).array ?? []).map { KubeObject($0) }
    }
    let holdsPools = input.holdsPools == true
    if cluster.cluster.status.adopted != nil {
      return try await objects.change(definition ?? [], holdingPools: holdsPools)
    }
    // The identity among them names the Secret.
    let secret = try cluster.withEncryptionKey(in: run.store).secrets(cluster.blueprint())
    guard let definition else { return try await objects.update(secret) }
    if try await cluster.isAppliedByAgent(run) { return run.log("the cluster's agent has applied the definition") }
    let blueprint = try await cluster.pinnedBlueprint(renews: false)
    guard try await announce(blueprint, to: cluster, run) else { return }
    // The engine does not know a pinned thumbprint.
    let current = blueprint.accountObjects.map { KubeObject($0) }
    try await objects.apply(
      secret + definition.map { object in current.first { $0.description == object.description } ?? object },
      holdingPools: holdsPools)
    if !holdsPools, cluster.cluster.status.pivotedAt != nil { try await objects.applyAutoscaler(of: blueprint) }
  }

  /// Writes the definition into the EaselCluster, from which the cluster's agent continues.
  ///
  /// - Returns: false if an abort leaves the cluster as its agent has changed it.
  private static func announce(_ blueprint: Blueprint, to cluster: ControllerCluster, _ run: SiteTaskRun) async throws
    -> Bool
  {
    guard cluster.cluster.status.pivotedAt != nil, case let own = try KubeClient(cluster.own()),
      let resource = try await AppliedDefinition.resource(of: blueprint.name, in: own)
    else { return true }
    let operation = try run.operation()
    if let applied = try? AppliedDefinition(of: resource), applied.isFromAgent, operation?.spec.verb != .createCluster,
      ![blueprint.spec, operation?.spec.before].contains(where: {
        $0 != nil && $0?.withMachines(of: .init(applied.spec)) == $0
      })
    {
      if operation?.abortedAt != nil { return false }
      throw EaselError(
        .conflict, .changedInCluster,
        "its sizes or its version were changed in the cluster itself, which this would undo",
        advice: "abort this operation, wait until the site shows them, and repeat the change")
    }
    var applied = AppliedDefinition(blueprint)
    // Not every operation hands over the pools.
    applied.hasPendingPools = (try? AppliedDefinition(of: resource))?.hasPendingPools
    try await applied.write(to: resource, withSpec: true, in: own)
    return true
  }

  private static let protectControlPlane = controller(.protectControlPlane) { cluster, _, _ in
    try await cluster.objects().stopReplacing(controlPlane: cluster.blueprint().controlPlaneName)
  }

  private static let deleteObjects = controller(.deleteObjects) { cluster, run, _ in
    let objects = try cluster.objects()
    try await objects.delete(within: run.task.spec.timeLimitSeconds) { run.show($0) }
    try await objects.deleteOthers(cluster.companions())
  }

  private static let deleteMachine = controller(.deleteMachine) { cluster, run, _ in
    let objects = try cluster.objects()
    let seen = try await objects.observe(own: KubeClient(cluster.own()))
    // What the site knew when it was asked may be old. A machine that is being deleted already is only waited for.
    let machine = seen.machines?.first { $0.name == run.task.spec.item }
    if let machine, machine.phase != .deleting, let objection = seen.objection(toReplacing: machine.name) {
      throw objection
    }
    try await objects.delete(machine: run.task.spec.item, within: run.task.spec.timeLimitSeconds) { run.show($0) }
  }

  private static let releaseResources = finding(.releaseResources) { cluster, run, _ in
    let resources = PaidResources(of: try KubeClient(cluster.own()))
    let kept = try await resources.delete(within: run.task.spec.timeLimitSeconds) { run.show($0) }
    return ReleaseResult(kept: kept.isEmpty ? nil : kept.joined(separator: ", "))
  }

  private static let takeInventory = finding(.takeInventory) { cluster, _, _ in
    func requireNone(_ left: [String], in place: String) throws {
      guard !left.isEmpty else { return }
      throw DurableTask.Failure(
        code: "StillThere", message: "\(place) still has \(left.prefix(5).joined(separator: ", "))", retryable: true)
    }
    let home = try await ManagementCluster(try cluster.management(), name: cluster.cluster.name)
    let objects = try await home.leftovers(of: cluster.cluster.name, in: cluster.namespace)
    try requireNone(objects.left, in: "the management cluster")
    let blueprint = try? cluster.blueprint()
    let (title, kept) = (blueprint?.environment.title ?? "the environment", objects.kept + (blueprint?.kept ?? []))
    var result = InventoryResult(checked: "the Cluster and its Machines in the management cluster")
    result.kept = kept.isEmpty ? nil : kept.joined(separator: ", ")
    result.unchecked = "what \(title) itself still has"
    guard let leftovers = blueprint?.environment.leftovers else { return result }
    do {
      try requireNone(await cluster.ask { try leftovers.find(of: $0, $1) }, in: title)
      result.checked?.append(", or of its \(leftovers.subject) in \(title)")
      result.unchecked = nil
    } catch let error as EaselError { result.unchecked = "its \(leftovers.subject): \(error.message)" }
    return result
  }
}

extension SiteTaskRun {
  func operation() throws -> Operation? {
    try task.spec.operation.flatMap { reference in try store.read { try $0.object(Operation.self, uid: reference.uid) }
    }
  }

  /// Shows what the task does now, and adds it to its log.
  func show(_ line: String) {
    log(line)
    show(DurableTask.Progress(step: 1, count: 1, title: task.title, line: line))
  }
}

extension DurableTask.Failure {
  init(_ error: EaselError, isRetryable: Bool) {
    self.init(error)
    retryable = isRetryable
  }
}
