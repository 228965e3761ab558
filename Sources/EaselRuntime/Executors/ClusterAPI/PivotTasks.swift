import EaselClusterAPI
import EaselEngine
import EaselKube
import EaselManagement
import EaselModel
import EaselPlans

extension SiteTask {
  static let installProviders = controller(.installProviders) { cluster, run, _ in
    let (blueprint, source) = (try cluster.blueprint(), try KubeClient(cluster.management()))
    var copy = ProviderCopy(from: source, to: try KubeClient(cluster.own()))
    copy.report = { run.show($0) }
    copy.substitutes = try await run.components(of: ProviderCopy.uncopyable(blueprint.releases, on: source))
    try await copy.install(
      for: blueprint.environment, releases: blueprint.releases,
      accountVariables: cluster.providerVariables(of: blueprint.environment))
  }

  static let upgradeProviders = controller(.upgradeProviders) { cluster, run, _ in
    let (blueprint, client) = (try cluster.blueprint(), try KubeClient(cluster.own()))
    let releases = blueprint.providerUpgrades(from: try await client.controllers()).map(\.to)
    try await ProviderSetup(client) { run.show($0) }.upgrade(
      run.components(of: releases, variables: cluster.providerVariables(of: blueprint.environment)))
  }

  static let pivot = controller(.pivot) { cluster, run, _ in
    try await cluster.move(isBack: false) { run.show($0) }.pivot()
    try await cluster.removeCredentialsFromManagement()
  }

  static let pivotBack = controller(.pivotBack) { cluster, run, _ in
    try await cluster.move(isBack: true) { run.show($0) }.pivot()
  }

  static let settleMove = finding(.settleMove) { cluster, run, _ in
    let isBack = try run.operation()?.spec.verb == .deleteCluster
    let hasMoved: Bool
    do { hasMoved = try await cluster.move(isBack: isBack) { run.show($0) }.settle() } catch let error as EaselError {
      let source = try KubeClient(isBack ? cluster.own() : cluster.management())
      guard try await ManagedCluster(cluster.cluster.name, in: cluster.namespace, on: source).resumeWithoutTarget()
      else { throw error }
      run.log("resumed without the other side: \(error.message)")
      hasMoved = false
    }
    if hasMoved, !isBack { try await cluster.removeCredentialsFromManagement() }
    return MoveResult(isPivoted: hasMoved != isBack)
  }
}

extension ControllerCluster {
  func move(isBack: Bool, report: @escaping @Sendable (String) -> Void = { _ in }) async throws -> ClusterMove {
    let (from, to) = isBack ? (try own(), try management()) : (try management(), try own())
    async let source = ManagementCluster(from, name: from.server)
    async let target = ManagementCluster(to, name: to.server)
    var move = try await ClusterMove(cluster.name, in: namespace, from: source, to: target)
    move.report = report
    return move
  }

  /// What was applied beside the Cluster, and does not go with it.
  func companions() throws -> [KubeObject] {
    // What others have made for it is theirs.
    if cluster.status.adopted != nil { return [] }
    let blueprint = try blueprint()
    return try secrets(blueprint) + blueprint.identities.map { KubeObject($0) }
  }

  /// A move leaves identities outside the cluster's namespace on the source, as others could use them. Easel's are one cluster's own.
  fileprivate func removeCredentialsFromManagement() async throws {
    try await ManagedCluster(cluster.name, in: namespace, on: KubeClient(management()))
      .deleteOthers(companions().filter { $0.namespace != namespace })
  }
}
