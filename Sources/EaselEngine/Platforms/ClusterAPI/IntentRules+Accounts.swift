internal import EaselClusterAPI
internal import EaselModel

/// Intents about accounts, and management clusters.
extension IntentRules {
  var isSimulated: Bool { site.site.spec.simulation != nil }

  /// The same name again gives it other credentials, which its clusters get too.
  func addAccount(_ name: String, _ spec: Account.Spec, uid: UID) throws -> Admitted {
    let environment = try Environment.named(spec.environment)
    try requireLabel(name, "an account")
    if !isSimulated, let sealed {
      try throwAll(
        (environment.credentials?.keys ?? []).filter { !sealed.contains($0) }.map { key in
          EaselError(
            .refused, .missingCredentials, "an account in \(environment.title) needs \(key)",
            advice: "give the environment's own file with --from-file FILE")
        })
    }
    let known = site.accounts.first(named: name)
    if let known, known.spec.environment != spec.environment {
      throw EaselError(
        .conflict, .accountExists, "account \"\(name)\" already exists, in \(known.spec.environment)",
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
        + (users.isEmpty
          ? "" : "; keep the old credentials valid until CredentialsUpdated is true for \(list(users.map(\.name)))"))
    admitted.writes = [Record(account)]
    for var cluster in users where cluster.status.adopted == nil {
      AccountCredentials.markPending(&cluster, at: now)
      admitted.writes.append(Record(cluster))
    }
    // Such as a session token, which the new ones lack.
    if sealed?.isEmpty == false { admitted.forgottenSecrets = [ObjectReference(account).secret("")] }
    return admitted
  }

  func removeAccount(_ name: String) throws -> Admitted {
    let account = try account(name)
    let users = site.clusters(with: account)
    guard users.isEmpty else {
      throw EaselError(
        .refused, .accountInUse, "account \(name) is in use by \(list(users.map(\.name)))",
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
      .refused, .invalidName, "\"\(name)\" is not the name of \(what): \(problem)",
      advice: "use lower-case letters, digits and \"-\"", field: "metadata.name")
  }

  // MARK: Management clusters

  /// The same name again gives it another kubeconfig.
  func addManagement(_ name: String, _ spec: Management.Spec, uid: UID) throws -> Admitted {
    guard !isSimulated else {
      throw EaselError(
        .refused, .simulated, "a simulated site has no management clusters",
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
        .refused, .managementInUse, "\(name) still manages the machines of \(list(clusters.map(\.name)))",
        advice: clusters.contains { $0.status.adopted != nil }
          ? "delete them, or forget those that were adopted: \(easel: "forget cluster NAME")"
          : "delete these clusters first")
    }
    var admitted = nothing(ObjectReference(management), "remove", "management cluster \(name) was removed")
    admitted.deletes = [(.management, management.uid)]
    admitted.forgottenSecrets = [ObjectReference(management).secret("")]
    return admitted
  }

  private func management(_ name: String) throws -> Management {
    if let management = site.managements.first(named: name) { return management }
    throw EaselError(
      .notFound, .unknownManagement, "there is no management cluster \"\(name)\"",
      advice: site.managements.isEmpty
        ? "add one with: \(easel: "management init NAME --kubeconfig FILE")"
        : "there are: \(list(site.managements.names))",
      field: "spec.infrastructure.management")
  }

  /// The management cluster for a new cluster: the only one where none is named.
  func settleManagement(_ name: String?, for environment: Environment) throws -> String? {
    if isSimulated { return nil }
    if let name { return try management(name).name }
    let all = site.managements.names
    if all.count == 1 { return all[0] }
    let command = "management init NAME --environment \(environment.name)"
    let adding: Advice? = site.freeHosts.first.map {
      "make one on a free host: \(easel: "\(command) --host \($0.name)"); or use --kubeconfig FILE"
    }
    throw EaselError(
      .refused, .missingValue, "a cluster in controller mode needs a management cluster",
      advice: all.isEmpty
        ? adding ?? "add one with: \(easel: "\(command) --kubeconfig FILE")"
        : "name one of \(list(all)) with --management", field: "spec.infrastructure.management")
  }

  func account(_ name: String) throws -> Account {
    if let account = site.accounts.first(named: name) { return account }
    throw EaselError(
      .notFound, .unknownAccount, "there is no account \"\(name)\"",
      advice: site.accounts.isEmpty
        ? "add one with: \(easel: "account add NAME --environment ENVIRONMENT")"
        : "there are: \(list(site.accounts.names))")
  }
}
