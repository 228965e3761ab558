import EaselClusterAPI
import EaselEngine
import EaselKube
import EaselManagement
import EaselModel
import EaselPlans

extension SiteTask {
  static let updateCredentials = finding(.updateCredentials) { cluster, run, _ in
    let objects = try cluster.objects()
    guard let object = try await cluster.requireObject(objects) else { return CredentialsResult(outdated: []) }
    // Any will do to finish a deletion.
    if object.metadata.deletionTimestamp == .null, let expiry = try await cluster.ask({ try $0.environment.expiry($1) })
    {
      throw expiry
    }
    let blueprint = try await cluster.pinnedBlueprint()
    let environment = blueprint.environment
    try await objects.updateAccount(blueprint, secret: try cluster.credentialsSecret(blueprint))
    var outdated = try await objects.propagateThumbprint(in: environment) { run.show($0) }
    if blueprint.machinesKeepCredentials {
      outdated += try await objects.machines(createdBefore: cluster.account?.spec.updatedAt ?? .zero)
    }
    let isRunning = cluster.cluster.status.initializedAt != nil && object.metadata.deletionTimestamp == .null
    let own = isRunning ? try KubeClient(cluster.own()) : nil
    // The cluster does not depend on its management cluster, so it gets them also while that is down.
    var failure: (any Error)?
    do { try await updateManagement(of: cluster, environment, own: own, run) } catch { failure = error }
    if let own {
      if let resource = try await AppliedDefinition.resource(of: blueprint.name, in: own),
        var applied = try AppliedDefinition(of: resource)
      {
        applied.account = blueprint.account
        try await applied.write(to: resource, withSpec: false, in: own)
      }
      let consumers = CredentialConsumers(in: own) { run.show($0) }
      try await consumers.setProviderVariables(cluster.providerVariables(of: environment), of: environment)
      // A restored cluster has no worker yet for their pods.
      try await consumers.update(
        cluster.configuration(of: cluster.profile(in: run.store)?.layers ?? [], blueprint),
        waits: run.operation()?.spec.verb != .restoreCluster)
    }
    if let failure { throw failure }
    return CredentialsResult(outdated: outdated)
  }

  /// A provider with one account for all clusters gets the new credentials if it has this account's.
  private static func updateManagement(
    of cluster: ControllerCluster, _ environment: Environment, own: KubeClient?, _ run: SiteTaskRun
  ) async throws {
    let variables = cluster.providerVariables(of: environment)
    guard !variables.isEmpty, let access = try? cluster.management() else { return }
    let provider = CredentialConsumers(in: try KubeClient(access)) { run.show($0) }
    guard let found = try await provider.providerVariables(variables.keys, of: environment) else { return }
    let old = try await own.map { CredentialConsumers(in: $0) { _ in } }?.providerVariables(
      variables.keys, of: environment)
    let isOnlyAccount =
      try run.store.read { try $0.objects(Account.self) }.count { $0.spec.environment == environment.name } == 1
    let isSameServer = environment.isSameServer(
      environment.account(ofProviderVariables: found).values, as: cluster.account?.spec.values ?? [:])
    guard [old, variables].contains(found) || isOnlyAccount && isSameServer else { return }
    try await provider.setProviderVariables(variables, of: environment)
  }
}

extension ControllerCluster {
  func providerVariables(of environment: Environment) -> [String: String] {
    environment.providerVariables(account?.spec.values ?? [:], credentials.mapValues(\.text))
  }

  /// Where the provider needs a thumbprint and the account has none: with that of the certificate, once an authority has vouched for it.
  ///
  /// - Parameter renews: false keeps the one that the cluster has.
  func pinnedBlueprint(renews: Bool = true) async throws -> Blueprint {
    var blueprint = try blueprint()
    guard blueprint.lacksThumbprint else { return blueprint }
    if !renews, let known = try await objects().thumbprint(in: blueprint.environment) {
      blueprint.pin(thumbprint: known)
    } else if renews || cluster.status.initializedAt == nil {
      blueprint.pin(
        thumbprint: try await ask { blueprint, _ in try blueprint.environment.verifiedThumbprint(blueprint.values) })
    }
    return blueprint
  }
}
