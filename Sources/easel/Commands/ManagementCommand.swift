import EaselClusterAPI
import EaselContent
import EaselKube
import EaselSite
import EaselModel
import EaselRuntime

private let managementName = ArgumentDefinition(
  name: "NAME", help: "The management cluster's name on this site", completes: .managements)

let ipamOption = OptionDefinition.flag("ipam", "Also the provider of static addresses, for vSphere without DHCP")

let managementCommand = CommandDefinition(
  name: "management", summary: "Add and remove management clusters, where Cluster API creates machines",
  subcommands: [
    CommandDefinition(
      name: "init", summary: "Use a cluster to create others",
      discussion:
        "With --environment, cert-manager, Cluster API and the environment's provider are installed first if the cluster lacks them,\n"
        + "from the site's content. Without a network, bring them with: easel content pull --provider ENVIRONMENT. With --from, they are\n"
        + "copied from another management cluster: the same versions and settings, without credentials (except those of MAAS).\n\n"
        + "The kubeconfig is stored encrypted. Run the command again to replace it, or to resume an interrupted installation.",
      arguments: [managementName],
      options: [
        .value("kubeconfig", "FILE", "The cluster's kubeconfig (default: kubectl's)", completes: .files),
        .value("context", "NAME", "A context of the kubeconfig (default: its current one)"),
        .value("from", "KUBECONFIG", "Install what the management cluster of this kubeconfig has", completes: .files),
        .value("host", "HOST", "Create the cluster first, on this free host", completes: .hosts),
        environmentOption, ipamOption,
        .value(
          "account", "NAME", "For MAAS, whose provider has one account for all clusters: give it this one",
          completes: .accounts),
        .value(
          "image-registry", "REGISTRY",
          "Take the images from here, such as harbor.example/k8s; their paths stay the same"),
      ] + changeOptions, formats: OutputFormat.all, run: initialize),
    CommandDefinition(
      name: "get", aliases: ["list", "ls"], summary: "List the management clusters", formats: OutputFormat.all
    ) { invocation in
      let snapshot = try SiteOpening.open(invocation, startsEngine: false).snapshot()
      if snapshot.managements.isEmpty, !OutputFormat(invocation).isForPrograms {
        return Terminal.out(
          "There are no management clusters. Add one with: \(Hints.program) management init NAME --kubeconfig FILE")
      }
      try printObjects(
        Array(snapshot.managements), type: .management, single: false, in: snapshot, format: OutputFormat(invocation))
    },
    CommandDefinition(
      name: "remove", aliases: ["rm", "delete"],
      summary: "Remove a management cluster from the site; it is not changed",
      arguments: [managementName], options: changeOptions, formats: OutputFormat.all
    ) { try Change($0).perform(.removeManagement(name: $0.arguments[0])) },
  ])

private func initialize(_ invocation: Invocation) throws {
  let name = invocation.arguments[0]
  let environment = try invocation.value("environment").map(Environment.named)
  for option in ["from", "image-registry", "host", "ipam", "account"] where environment == nil && invocation.has(option)
  {
    throw invocation.usage("--\(option) needs --environment NAME, to choose the provider")
  }
  let releases = (environment?.releases ?? []) + (invocation.has("ipam") ? [.ipam] : [])
  guard let host = invocation.value("host") else {
    let target = try ManagementTarget(kubeconfig: invocation.value("kubeconfig"), context: invocation.value("context"))
    return try addManagement(
      name, target, for: environment, with: releases, invocation, SiteOpening.openOrMake(invocation))
  }
  if invocation.has("kubeconfig") || invocation.has("context") {
    throw invocation.usage("--host creates a cluster, and takes no kubeconfig")
  }
  let gate = try SiteOpening.open(invocation)
  guard let target = try managementTarget(name, on: host, with: releases, invocation, gate) else { return }
  try addManagement(name, target, for: environment, with: releases, invocation, gate)
}

func addManagement(
  _ name: String, _ target: ManagementTarget, for environment: Environment?, with releases: [ProviderRelease],
  _ invocation: Invocation, _ gate: LocalSite
) throws {
  // What is only planned cannot be checked.
  if let environment, try !provide(releases, for: environment, in: target, invocation, gate) { return }
  try target.verify(name: name, for: environment)
  var change = try Change(invocation, gate: gate)
  change.secrets = ["management/\(name)": ["kubeconfig": target.kubeconfig]]
  try change.perform(.addManagement(name: name, spec: Management.Spec(server: target.server)), asks: false)
}

/// Installs what a management cluster for an environment needs, from another one or from the site's content.
///
/// - Returns: false for a dry run in which something would have been installed.
private func provide(
  _ releases: [ProviderRelease], for environment: Environment, in target: ManagementTarget, _ invocation: Invocation,
  _ gate: LocalSite
) throws -> Bool {
  guard let file = invocation.value("from") else {
    let installation = try ProviderInstallation(
      environment, releases: releases, account: invocation.value("account"), on: target, from: gate
    ) { Terminal.err($0) }
    guard installation.missing.isEmpty else { return try install(installation, on: target.server, invocation) }
    Terminal.err("\(target.server) already has Cluster API and its provider for \(environment.title)")
    if invocation.has("account"), !invocation.has("dry-run") { try installation.updateAccount() }
    return true
  }
  if invocation.has("image-registry") { throw invocation.usage("--image-registry does not apply to --from") }
  let source = try Access(Kubeconfig(files: [file]))
  if invocation.has("dry-run") {
    Terminal.out("install in \(target.server) the providers of \(source.server)")
    return false
  }
  try target.copyProviders(for: environment, releases: releases, from: source) { Terminal.err($0) }
  return true
}

/// Prints the plan of an installation, asks, and runs it.
///
/// - Returns: false for a dry run.
private func install(_ installation: ProviderInstallation, on server: String, _ invocation: Invocation) throws -> Bool {
  func list(_ releases: [ProviderRelease]) -> String { releases.map(\.title).joined(separator: ", ") }
  var plan = "install in \(server): \(list(installation.missing))\n"
  if let pull = installation.download {
    plan += "download first from \(pull.hosts.joined(separator: ", ")): \(list(pull.providers))\n"
  }
  Terminal.write(plan, to: OutputFormat(invocation).isForPrograms ? 2 : 1)
  if invocation.has("dry-run") { return false }
  if !invocation.has("yes") { try confirm("Continue?") }
  if var pull = installation.download {
    _ = try showing(pull.progress) { tick in
      pull.tick = tick
      return try pull.run(to: installation.folder)
    }
  }
  try installation.install(imageRegistry: invocation.value("image-registry"))
  return true
}
