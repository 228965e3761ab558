internal import EaselClusterAPI
internal import EaselModel

/// Where the machines of a cluster in controller mode are to be.
extension IntentRules {
  private static let valuesPath = "spec.infrastructure.values"

  /// Checks it, and fills in the defaults: later builds may have others.
  func settleInfrastructure(_ spec: inout Cluster.Spec, of name: String, insteadOf old: Cluster.Spec?) throws {
    guard var infrastructure = spec.infrastructure else { return }
    let environment = try Environment.named(infrastructure.environment)
    let account = try account(infrastructure.account)
    guard account.spec.environment == environment.name else {
      throw EaselError(
        .refused, .wrongEnvironment,
        "account \(account.name) is in \(account.spec.environment), not in \(environment.name)",
        advice: "use an account in \(environment.name)", field: "spec.infrastructure.account")
    }
    var reference = spec.profile
    let profile = site.profiles.settle(&reference)
    environment.takeImage(of: profile?.spec.machineLayer, into: &infrastructure)
    spec.infrastructure = infrastructure
    if infrastructure.values != old?.infrastructure?.values || spec.pools.map(\.name) != old?.pools.map(\.name) {
      infrastructure.values = try values(of: spec, in: environment, insteadOf: old)
      // A simulated site has filled in the region only now.
      environment.takeImage(of: profile?.spec.machineLayer, into: &infrastructure)
    }
    if old == nil {
      spec.applySchedulingDefault()
      infrastructure.management = try settleManagement(infrastructure.management, for: environment)
      infrastructure.revision = Blueprint.latestRevision
    }
    if spec.kubernetesVersion != old?.kubernetesVersion { infrastructure.machineRevision = Blueprint.latestRevision }
    if let profile {
      let networks = profile.spec.layers.filter { $0.kind == .network }
      infrastructure.networkPorts =
        networks.isEmpty || networks.contains { $0.ports == nil } ? nil : networks.flatMap { $0.ports ?? [] }
      // Cluster API connects no pods, and the built-in network needs the site's own hosts.
      if old == nil, networks.isEmpty, !isSimulated {
        throw EaselError(
          .refused, .noNetworkLayer, "the profile \(profile.name) has no layer that connects pods in controller mode",
          advice: "choose a profile with a layer of the kind network", field: "spec.profile")
      }
    }
    spec.infrastructure = infrastructure
    try throwAll(try Blueprint(name: name, spec: spec, account: account.spec).problems(replacing: old))
    if old == nil { try requireFreeAddress(infrastructure, of: name) }
  }

  private func values(of spec: Cluster.Spec, in environment: Environment, insteadOf old: Cluster.Spec?) throws
    -> [String: String]
  {
    let (pools, known) = (spec.pools.map(\.name), old?.infrastructure?.values)
    let removed = (old?.pools ?? []).map(\.name).filter { !pools.contains($0) }
    var given = (spec.infrastructure?.values ?? [:]).filter { key, _ in !removed.contains { key.hasPrefix("\($0).") } }
    let permanent = environment.fields.filter(\.isPermanent).map(\.name)
    // The default can have been another one when the cluster was created.
    for name in permanent where given[name] == nil { given[name] = known?[name] }
    let values = try Field.settle(
      given, environment.fields, of: environment, at: Self.valuesPath, pools: pools, isSimulated: isSimulated)
    try throwAll(
      permanent.filter { known != nil && known?[$0] != values[$0] }.map { name in
        EaselError(
          .refused, .permanent, "\(name) cannot be changed after creation",
          advice: "restore \"\(known?[name] ?? "")\"", field: "\(Self.valuesPath).\(name)")
      })
    return values
  }

  /// A simulated site gives all clusters the same example.
  private func requireFreeAddress(_ infrastructure: Cluster.Infrastructure, of name: String) throws {
    let field = "controlPlaneAddress"
    guard !isSimulated, let address = infrastructure.values[field] else { return }
    let cluster = site.clusters.first {
      $0.name != name && [$0.spec.infrastructure?.values[field], $0.spec.controlPlane.virtualIP].contains(address)
    }
    let host = site.hosts.first { $0.spec.address == address }
    guard let owner = cluster.map({ "cluster \($0.name)" }) ?? host.map({ "host \($0.name)" }) else { return }
    throw EaselError(
      .refused, .addressInUse, "\(address) is the address of \(owner)", advice: "choose a free one",
      field: "\(Self.valuesPath).\(field)")
  }
}
