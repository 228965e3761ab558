internal import EaselClusterAPI
internal import EaselModel

/// Intents about accounts, and what clusters in controller mode need.
extension IntentRules {
  private var isSimulated: Bool { site.site.spec.simulation != nil }

  /// The same name again gives it other credentials, which its clusters get too.
  func addAccount(_ name: String, _ spec: Account.Spec, uid: UID) throws -> Admitted {
    let environment = try Environment.named(spec.environment)
    try requireLabel(name, "an account")
    if !isSimulated, let sealed {
      try throwAll(
        (environment.credentials?.keys ?? []).filter { !sealed.contains($0) }.map { key in
          EaselError(
            .refused, "MissingCredentials", "an account in \(environment.title) needs \(key)",
            advice: "give the environment's own file with --from-file FILE")
        })
    }
    let known = site.accounts.first(named: name)
    if let known, known.spec.environment != spec.environment {
      throw EaselError(
        .conflict, "AccountExists", "account \"\(name)\" already exists, in \(known.spec.environment)",
        advice: "choose another name")
    }
    var spec = spec
    spec.values = try Field.settle(
      spec.values, environment.accountFields, of: environment, at: "spec.values", isSimulated: isSimulated)
    if known != nil { spec.updatedAt = now }
    var account = known ?? Account(metadata: Metadata(name: name, uid: uid, createdAt: now), spec: spec)
    account.spec = spec
    let users = site.clusters(with: account)
    var admitted = nothing(
      ObjectReference(account), known == nil ? "add" : "update",
      "account \(name) in \(environment.title) was \(known == nil ? "added" : "updated")"
        + (isSimulated ? " (simulated: without credentials)" : "")
        + (users.isEmpty ? "" : "; the new credentials reach \(list(users.map(\.name))) within a minute"))
    admitted.writes = [Record(account)]
    return admitted
  }

  func removeAccount(_ name: String) throws -> Admitted {
    let account = try account(name)
    let users = site.clusters(with: account)
    guard users.isEmpty else {
      throw EaselError(
        .refused, "AccountInUse", "account \(name) is in use by \(list(users.map(\.name)))",
        advice: "delete the clusters first")
    }
    var admitted = nothing(ObjectReference(account), "remove", "account \(name) was removed")
    admitted.deletes = [(.account, account.uid)]
    admitted.forgottenSecrets = [ObjectReference(account).secret("")]
    return admitted
  }

  private func requireLabel(_ name: String, _ what: String) throws {
    guard let problem = Syntax.labelProblem(name) else { return }
    throw EaselError(
      .refused, "InvalidName", "\"\(name)\" is not the name of \(what): \(problem)",
      advice: "use lower-case letters, digits and \"-\"", field: "metadata.name")
  }

  // MARK: Management clusters

  /// The same name again gives it another kubeconfig.
  func addManagement(_ name: String, _ spec: Management.Spec, uid: UID) throws -> Admitted {
    guard !isSimulated else {
      throw EaselError(
        .refused, "Simulated", "a simulated site has no management clusters",
        advice: "create clusters in controller mode without one")
    }
    try requireLabel(name, "a management cluster")
    let known = site.managements.first(named: name)
    var management = known ?? Management(metadata: Metadata(name: name, uid: uid, createdAt: now), spec: spec)
    management.spec = spec
    var admitted = nothing(
      ObjectReference(management), known == nil ? "add" : "update",
      "management cluster \(name) was \(known == nil ? "added" : "updated")")
    admitted.writes = [Record(management)]
    return admitted
  }

  func removeManagement(_ name: String) throws -> Admitted {
    let management = try management(name)
    let clusters = site.clusters(on: management)
    guard clusters.isEmpty else {
      throw EaselError(
        .refused, "ManagementInUse", "\(name) still manages the machines of \(list(clusters.map(\.name)))",
        advice: clusters.contains { $0.status.adopted != nil }
          ? "delete them, or forget those that were adopted: easel forget cluster NAME" : "delete these clusters first")
    }
    var admitted = nothing(ObjectReference(management), "remove", "management cluster \(name) was removed")
    admitted.deletes = [(.management, management.uid)]
    admitted.forgottenSecrets = [ObjectReference(management).secret("")]
    return admitted
  }

  private func management(_ name: String) throws -> Management {
    if let management = site.managements.first(named: name) { return management }
    throw EaselError(
      .notFound, "UnknownManagement", "there is no management cluster \"\(name)\"",
      advice: site.managements.isEmpty
        ? "add one with: easel management init NAME --kubeconfig FILE" : "there are: \(list(site.managements.names))",
      field: "spec.infrastructure.management")
  }

  /// The management cluster for a new cluster: the only one where none is named.
  private func settleManagement(_ name: String?) throws -> String? {
    if isSimulated { return nil }
    if let name { return try management(name).name }
    let all = site.managements.names
    if all.count == 1 { return all[0] }
    throw EaselError(
      .refused, "MissingValue", "a cluster in controller mode needs a management cluster",
      advice: all.isEmpty
        ? "add one with: easel management init NAME --kubeconfig FILE"
        : "name one of \(list(all)) with --management", field: "spec.infrastructure.management")
  }

  /// Cluster API connects no pods, and the built-in network needs the site's own hosts.
  private func requireNetworkLayer(_ spec: Cluster.Spec) throws {
    guard !isSimulated, let profile = site.profiles.first(spec.profile), profile.spec.networkLayer == nil else {
      return
    }
    throw EaselError(
      .refused, "NoNetworkLayer", "the profile \(profile.name) has no layer that connects pods in controller mode",
      advice: "choose a profile with a layer of the kind network", field: "spec.profile")
  }

  private func account(_ name: String) throws -> Account {
    if let account = site.accounts.first(named: name) { return account }
    throw EaselError(
      .notFound, "UnknownAccount", "there is no account \"\(name)\"",
      advice: site.accounts.isEmpty
        ? "add one with: easel account add NAME --environment ENVIRONMENT" : "there are: \(list(site.accounts.names))")
  }

  /// Checks where a cluster's machines are to be, and fills in the defaults: later builds may have others.
  func settleInfrastructure(_ spec: inout Cluster.Spec, insteadOf old: Cluster.Spec? = nil) throws {
    guard let infrastructure = spec.infrastructure else { return }
    let environment = try Environment.named(infrastructure.environment)
    let account = try account(infrastructure.account)
    guard account.spec.environment == environment.name else {
      throw EaselError(
        .refused, "WrongEnvironment",
        "account \(account.name) is in \(account.spec.environment), not in \(environment.name)",
        advice: "use an account in \(environment.name)", field: "spec.infrastructure.account")
    }
    let path = "spec.infrastructure.values"
    let values = try Field.settle(
      infrastructure.values, environment.fields, of: environment, at: path, isSimulated: isSimulated)
    spec.infrastructure?.values = values
    if old == nil {
      spec.infrastructure?.management = try settleManagement(infrastructure.management)
      try requireNetworkLayer(spec)
    }
    guard let known = old?.infrastructure?.values else { return }
    try throwAll(
      environment.fields.filter { $0.isPermanent && known[$0.name] != values[$0.name] }.map { field in
        EaselError(
          .refused, "Permanent", "\(field.name) cannot be changed after creation",
          advice: "restore \"\(known[field.name] ?? "")\"", field: "\(path).\(field.name)")
      })
  }
}
