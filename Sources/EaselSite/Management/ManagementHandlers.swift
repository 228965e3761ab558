import EaselClusterAPI
import EaselContent
import EaselKube
import EaselManagement
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSiteAPI

extension PrepareManagement: HandledRequest {
  func handle(_ call: Call) throws -> String? {
    let access = try Access(kubeconfig: kubeconfig.secret.text, name: "the kubeconfig")
    let environment = try environment.map(Environment.named)
    if let environment {
      let releases = environment.releases + (ipam ? [.ipam] : [])
      if let source = try source.map({ try Access(kubeconfig: $0.secret.text, name: "the kubeconfig") }) {
        if isDryRun { return "install in \(access.server) the providers of \(source.server)" }
        try blocking {
          var copy = try ProviderCopy(from: KubeClient(source), to: KubeClient(access))
          copy.report = call.say
          try await copy.install(for: environment, releases: releases)
        }
        try call.audit("install-providers", detail: "in \(access.server), from \(source.server)")
      } else if let plan = try install(releases, for: environment, in: access, call) {
        return plan
      }
    }
    try blocking {
      let management = try await ManagementCluster(access, name: name)
      if let environment { try management.requireProvider(of: environment) }
    }
    return nil
  }

  /// Installs from the site's content what the cluster lacks, or returns the plan for that.
  private func install(_ releases: [ProviderRelease], for environment: Environment, in access: Access, _ call: Call)
    throws -> String?
  {
    let (site, setup) = (try call.snapshot.site, ProviderSetup(try KubeClient(access), report: call.say))
    let missing = try blocking { try await setup.missing(of: releases) }
    let variables = try accountVariables(of: environment, call)
    guard !missing.isEmpty else {
      call.say("\(access.server) already has Cluster API and its provider for \(environment.title)")
      guard let account, !isDryRun else { return nil }
      let consumers = CredentialConsumers(in: try KubeClient(access), report: call.say)
      try blocking { try await consumers.setProviderVariables(variables, of: environment) }
      try call.audit("install-providers", detail: "gave \(access.server) the account \(account)")
      return nil
    }
    // clusterctl takes variables from the environment, too.
    func value(_ name: String) -> String? { ProcessEnvironment.current()[name] ?? variables[name] }
    if missing.contains(where: { $0 == environment.releases.last }),
      let variable = environment.accountVariables.first(where: { value($0) == nil })
    {
      throw EaselError(
        .usage, .missingVariables,
        "the provider for \(environment.title) has one account for all clusters, and needs \(variable)",
        advice:
          "first: \(easel: "account add NAME --environment \(environment.name)"); with several accounts, add --account NAME here"
      )
    }
    func list(_ releases: [ProviderRelease]) -> String { releases.map(\.title).joined(separator: ", ") }
    let download = try call.directory.download(of: missing, for: site, environment: environment.name)
    guard isConfirmed, !isDryRun else {
      return "install in \(access.server): \(list(missing))"
        + (download.map { "\ndownload first from \($0.hosts.joined(separator: ", ")): \(list($0.providers))" } ?? "")
    }
    let folder = call.directory.contentFolder(of: site)
    _ = try download?.run(to: folder, observer: call.observer)
    let components = try missing.map { release in
      var components = try ContentDirectory(path: folder).components(of: release, value: value)
      if let imageRegistry { components.useImages(from: imageRegistry) }
      return components
    }
    try blocking { try await setup.install(components) }
    try call.audit("install-providers", detail: "in \(access.server): \(list(missing))")
    return nil
  }

  /// The provider's variables, as the named or the only account has them.
  private func accountVariables(of environment: Environment, _ call: Call) throws -> [String: String] {
    let (snapshot, name) = (try call.snapshot, account)
    let named = name.flatMap { snapshot.accounts.first(named: $0) }
    if let name, named?.spec.environment != environment.name {
      throw EaselError(
        .notFound, .unknownAccount, "there is no account \"\(name)\" in \(environment.title)",
        advice: "see: \(easel: "get accounts")")
    }
    guard let account = named ?? (try? ClusterDefaults.account(in: environment.name, of: snapshot)) else { return [:] }
    let secrets = try call.store.read { try $0.secrets(of: ObjectReference(account)) }
    return environment.providerVariables(account.spec.values, secrets.mapValues(\.text))
  }
}

extension ListProviderImages: HandledRequest {
  func handle(_ call: Call) throws -> [String] {
    guard let content = try? ContentDirectory(path: call.contentFolder()) else { return [] }
    let releases = try Environment.named(environment).releases + (ipam ? [.ipam] : [])
    let images = try releases.filter(content.has).flatMap { try content.components(of: $0) { _ in "" }.images }
    return Set(try images.map { try ImageReference($0).description }).intersection(content.present.flatMap(\.images))
      .sorted()
  }
}
