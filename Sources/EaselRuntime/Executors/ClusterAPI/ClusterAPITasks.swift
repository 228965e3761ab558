import EaselClusterAPI
import EaselKube
import EaselManagement
import EaselModel
import EaselPlans

/// The tasks of clusters in controller mode: all are done through API servers, and can be done twice.
extension SiteTask {
  static let clusterAPI: [SiteTask] = [
    .checkAccount,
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
        throw EaselError(.failed, "TaskInputInvalid", "the task names no cluster")
      }
      let end = ContinuousClock.now + .seconds(run.task.spec.timeLimitSeconds)
      while true {
        do {
          return try await perform(try ControllerCluster(target.uid, in: run.store), run, input)
        } catch let error as EaselError where error.isPassing {
          run.log("\(error.code): \(error.message)")
          guard ContinuousClock.now < end else { throw DurableTask.Failure(error, isRetryable: true) }
          run.show("waiting for the API server: \(error.message)")
          try await Task.sleep(for: .seconds(5))
        }
      }
    }
  }

  // MARK: Machines

  private static let applyObjects = controller(.applyObjects) { cluster, _, input in
    let objects = try cluster.objects()
    if try await objects.object() == nil {
      // Applying it would create all machines again.
      guard cluster.cluster.status.initializedAt == nil else {
        throw DurableTask.Failure(
          code: "ClusterMissing", message: "the Cluster \(cluster.cluster.name) is not where the site has seen it last",
          retryable: true)
      }
      if input.definition == nil { return }
    }
    let definition = try input.definition.map {
      (try JSON(parsing: Array($0.utf8)).array ?? []).map { KubeObject($0) }
    }
    if cluster.cluster.status.adopted != nil { return try await objects.change(definition ?? []) }
    // The identity among them names the Secret.
    let secret = try cluster.credentialsSecret(try cluster.blueprint())
    guard let definition else { return try await objects.update([secret].compactMap(\.self)) }
    try await objects.apply([secret].compactMap(\.self) + definition)
  }

  private static let deleteObjects = controller(.deleteObjects) { cluster, run, _ in
    let objects = try cluster.objects()
    try await objects.delete(within: run.task.spec.timeLimitSeconds) { run.show($0) }
    // What else others have made for it is theirs.
    if cluster.cluster.status.adopted != nil { return }
    let blueprint = try cluster.blueprint()
    let secret = try cluster.credentialsSecret(blueprint)
    try await objects.deleteOthers([secret].compactMap(\.self) + blueprint.identities.map { KubeObject($0) })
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

  private static let takeInventory = controller(.takeInventory) { cluster, _, _ in
    let home = try await ManagementCluster(try cluster.management(), name: cluster.cluster.name)
    let left = try await home.leftovers(of: cluster.cluster.name, in: cluster.namespace)
    guard left.isEmpty else {
      throw DurableTask.Failure(
        code: "StillThere", message: "the management cluster still has \(left.prefix(5).joined(separator: ", "))",
        retryable: true)
    }
  }

  // MARK: The pivot

  private static let installProviders = controller(.installProviders) { cluster, run, _ in
    var copy = ProviderCopy(from: try KubeClient(cluster.management()), to: try KubeClient(cluster.own()))
    copy.report = { run.show($0) }
    let environment = try cluster.blueprint().environment
    let variables = environment.providerVariables(
      cluster.account?.spec.values ?? [:], cluster.credentials.mapValues(\.text))
    try await copy.install(for: environment, accountVariables: variables)
  }

  private static let pivot = controller(.pivot) { cluster, run, _ in
    try await move(cluster, run, from: try cluster.management(), to: try cluster.own())
  }

  private static let pivotBack = controller(.pivotBack) { cluster, run, _ in
    try await move(cluster, run, from: try cluster.own(), to: try cluster.management())
  }

  private static func move(
    _ cluster: ControllerCluster, _ run: SiteTaskRun, from: Access, to: Access
  ) async throws {
    func name(_ access: Access) -> String { access.server }
    async let source = ManagementCluster(from, name: name(from))
    async let target = ManagementCluster(to, name: name(to))
    var move = try await ClusterMove(
      cluster.cluster.name, in: cluster.namespace, from: source, to: target)
    move.report = { run.show($0) }
    try await move.run()
  }

  // MARK: The account

  private static let checkAccount = controller(.checkAccount) { cluster, run, _ in
    let environment = try cluster.blueprint().environment
    let (values, credentials) = (cluster.account?.spec.values ?? [:], cluster.credentials)
    let permissions = try await onOwnThread { try environment.check(environment.inquiry(values, credentials)) }
    // What simulates policies does not know all of their conditions: the provider's own attempt decides.
    if case .missing(let names) = permissions, !names.isEmpty {
      run.log("the account seems to lack permissions: \(names.joined(separator: ", "))")
    }
    let kind = environment.infrastructureKind
    let management = try await ManagementCluster(try cluster.management(), name: "the management cluster")
    try management.requireProvider(of: KubeKind(kind.apiVersion, kind.name))
  }
}

extension SiteTaskRun {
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
