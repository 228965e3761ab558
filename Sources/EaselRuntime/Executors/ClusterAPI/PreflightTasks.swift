import EaselClusterAPI
import EaselEngine
import EaselContent
import EaselKube
import EaselManagement
import EaselModel
import EaselPlans
import EaselProcess

/// The checks before anything is created or destroyed.
extension SiteTask {
  static let checkAccount = controller(.checkAccount) { cluster, run, _ in
    try await cluster.preflight(replacing: run.operation()?.spec.before) { run.log($0) }
    let blueprint = try cluster.blueprint()
    let profile = try cluster.profile(in: run.store)
    _ = try cluster.configuration(of: profile?.layers ?? [], blueprint)
    // Admission knows only what the site has observed.
    if let old = try run.operation()?.spec.before, old.kubernetesVersion.minor != blueprint.spec.kubernetesVersion.minor
    {
      try await blueprint.requireSupport(by: KubeClient(cluster.own()).controllers())
    }
    let isRestore = try run.operation()?.spec.verb == .restoreCluster
    guard cluster.cluster.status.initializedAt == nil || isRestore else { return }
    if isRestore { _ = try await (HostShell(cluster, run), cluster.restoreTool(run)) }
    let management = try await ManagementCluster(try cluster.management(), name: "the management cluster")
    try management.requireProvider(of: blueprint.environment)
    try await cluster.requireWorkingProviders(on: management)
    // Both are needed only once the first machine runs.
    _ = try await run.components(of: ProviderCopy.uncopyable(blueprint.releases, on: management.client))
    if profile?.hasCharts == true { _ = try await helm(run) }
  }

  static let checkDeletion = controller(.checkDeletion) { cluster, _, _ in
    if cluster.cluster.status.adopted == nil {
      _ = try await cluster.ask { try $0.environment.check($1) }
    }
    guard cluster.cluster.status.pivotedAt != nil else {
      return try await cluster.requireWorkingProviders(
        on: ManagementCluster(try cluster.management(), name: "the management cluster"))
    }
    do { _ = try await KubeClient(cluster.own()).get(.namespace, "kube-system") } catch let error as EaselError
      where error.isPassing
    {
      let hasCopy = cluster.cluster.status.adopted == nil
      throw DurableTask.Failure(
        code: error.code, message: error.message + (hasCopy ? "; if the cluster is gone for good, skip this step" : ""),
        retryable: true)
    }
    let move = try await cluster.move(isBack: true)
    try await cluster.requireWorkingProviders(on: move.target)
    if let refusal = try await move.plan().refusal { throw refusal }
  }
}

extension ControllerCluster {
  /// Sends requests to the environment with the account's credentials.
  func ask<Answer: Sendable>(seconds: Int = 120, _ request: @escaping @Sendable (Blueprint, Inquiry) throws -> Answer)
    async throws
    -> Answer
  {
    let blueprint = try blueprint()
    return try await onOwnThread {
      try request(blueprint, blueprint.environment.inquiry(blueprint.values, credentials, seconds: seconds))
    }
  }

  /// For a cluster that need not exist, nor have a management cluster.
  package static func preflight(_ cluster: Cluster, in store: any SiteStore, log: (String) -> Void) async throws {
    let planned = try store.read { try ControllerCluster(cluster, in: $0) }
    if let error = EaselError.all(try planned.blueprint().problems(replacing: nil)) { throw error }
    try await planned.preflight(log: log)
  }

  /// - Throws: all that the environment lacks for the cluster's machines.
  func preflight(replacing old: Cluster.Spec? = nil, log: (String) -> Void) async throws {
    let (problems, unchecked) = try await ask { blueprint, api in
      let preflight = try Preflight(blueprint, api, replacing: old)
      return (preflight.problems, preflight.unchecked)
    }
    for subject in unchecked { log("not checked: \(subject)") }
    if let error = EaselError.all(problems) { throw error }
  }

  /// Also that a provider with one account for all clusters can act for this cluster's.
  fileprivate func requireWorkingProviders(on management: ManagementCluster) async throws {
    let blueprint = try? blueprint()
    try await management.requireAvailable(blueprint?.releases.map(\.name))
    guard let environment = blueprint?.environment else { return }
    let own = providerVariables(of: environment)
    let provider = CredentialConsumers(in: management.client) { _ in }
    guard let found = try await provider.providerVariables(own.keys, of: environment), found != own else { return }
    func refusal(_ reason: String) -> EaselError {
      EaselError(
        .refused, .otherAccount,
        "the provider on the management cluster has one account for all clusters, and \(reason)",
        advice:
          "give it this one: \(easel: "management init \(managementName) --kubeconfig FILE --environment \(environment.name) --account \(account?.name ?? "")")"
      )
    }
    let other = environment.account(ofProviderVariables: found)
    guard environment.isSameServer(other.values, as: account?.spec.values ?? [:]) else {
      throw refusal("that is of another server")
    }
    do {
      _ = try await ask { blueprint, _ in
        try environment.check(environment.inquiry(blueprint.values, other.credentials.mapValues { Secret($0) }))
      }
    } catch let error as EaselError where !error.isPassing { throw refusal(error.message) }
  }
}
