import EaselLocalServices
import EaselModel
import EaselRuntime

private let reachOptions: [OptionDefinition] = [
  .value("port", "PORT", "The ssh port", short: "p"),
  .value("ssh-config", "FILE", "An ssh_config file instead of your own", completes: .files),
]

let adoptCommand = CommandDefinition(
  name: "adopt", summary: "Adopt a cluster or a host from another site, or from one that is lost",
  subcommands: [
    CommandDefinition(
      name: "cluster", aliases: ["clusters", "cl"], summary: "Adopt a cluster with its hosts, without changing them",
      discussion:
        "The cluster's definition is read from the cluster itself, through one of its control-plane hosts. A majority of the\n"
        + "control planes must respond; other hosts are adopted when they come back. From then on the former owner is\n"
        + "refused, and shows who adopted the cluster.\n\n"
        + "With --management or --kubeconfig, the cluster is one that Cluster API manages and Easel did not create. Easel then changes\n"
        + "its versions and sizes, and leaves everything else as it is; --dry-run lists that.",
      arguments: [ArgumentDefinition(name: "NAME", help: "The cluster's name", completes: .clusters)],
      options: [
        .value(
          "via", "HOST[=ADDRESS]", "A control-plane host to read from, with its address if this site does not know it",
          repeats: true),
        .value(
          "user", "[HOST=]USER",
          "The user to log in as with --via, or on one member (default: the former owner's)",
          short: "u", repeats: true),
        .value("address", "HOST=ADDRESS", "Another address for a member than the former owner's", repeats: true),
        .value(
          "host-key", "[HOST=]SHA256:...", "A host's key, if it is not in known_hosts", repeats: true),
      ] + reachOptions + objectOptions + changeOptions, formats: OutputFormat.all, run: adoptCluster),
    CommandDefinition(
      name: "host", aliases: ["hosts"], summary: "Adopt a single host",
      arguments: [ArgumentDefinition(name: "NAME", help: "The host's name in this site", completes: .hosts)],
      options: [
        .value("address", "IP", "The address at which other cluster members reach it"),
        .flag("local", "This machine, without ssh"),
        .value("user", "USER", "The user to log in as (default: from your ssh configuration)", short: "u"),
        .value("ssh-host", "HOST", "The host name for ssh, if it is not the address"),
        .value("host-key", "SHA256:...", "The host's key, if it is not in known_hosts"),
        .value("label", "KEY=VALUE", "A label of the host", short: "l", repeats: true),
      ] + reachOptions + changeOptions, formats: OutputFormat.all, run: adoptHost),
  ])

let forgetCommand = CommandDefinition(
  name: "forget", summary: "Forget a cluster that this site has adopted, or that another site has",
  subcommands: [
    CommandDefinition(
      name: "cluster", summary: "Remove the cluster and its hosts from this site; nothing in them changes",
      arguments: [ArgumentDefinition(name: "NAME", help: "The cluster's name", completes: .clusters)],
      options: changeOptions, formats: OutputFormat.all
    ) { invocation in
      try Change(invocation, typedName: invocation.arguments[0]).perform(
        .forgetCluster(name: invocation.arguments[0]))
    }
  ])

private func adoptCluster(_ invocation: Invocation) throws {
  let change = try Change(invocation)
  let site = try change.gate.snapshot()
  let name = invocation.arguments[0]
  guard site.site.spec.simulation == nil else {
    throw EaselError(
      .refused, "SimulatedSite",
      "the hosts of a simulated site exist only in its own database and cannot be adopted",
      advice: "to adopt clusters of real hosts, use a site that is not simulated")
  }
  if invocation.has("management") || invocation.has("kubeconfig") { return try adoptObjects(invocation, change) }
  let survey = try ClusterSurvey(invocation, site: site).run()
  guard survey.adoption.cluster.name == name else {
    throw EaselError(
      .notFound, "OtherCluster",
      "the hosts given with --via belong to cluster \(survey.adoption.cluster.name), not \(name)",
      advice: "use: easel adopt cluster \(survey.adoption.cluster.name)")
  }
  Terminal.write(survey.text(ourSite: site.site) + "\n", to: OutputFormat(invocation).isForPrograms ? 2 : 1)
  try change.perform(.adoptCluster(survey.adoption))
}

private func adoptHost(_ invocation: Invocation) throws {
  let change = try Change(invocation)
  let site = try change.gate.snapshot()
  let name = invocation.arguments[0]
  let known = site.hosts.first { $0.name == name }
  var spec: Host.Spec
  if let known {
    spec = known.spec
  } else if invocation.has("local") {
    spec = Host.Spec(transport: .local, address: invocation.value("address") ?? Installation.address() ?? "127.0.0.1")
  } else {
    guard let address = invocation.value("address") else {
      throw invocation.usage("easel adopt host needs --address IP for a host that this site does not know")
    }
    spec = Host.Spec(transport: .ssh, address: address)
    spec.sshHost = invocation.value("ssh-host")
    spec.port = try invocation.integer("port", in: 1...65_535)
    spec.user = invocation.value("user")
    spec.sshConfig = invocation.value("ssh-config").map(absolutePath)
    spec.hostKey = invocation.value("host-key")
    spec.privilege = spec.user == nil || spec.user == "root" ? .root : .sudo
    if !invocation.has("dry-run") { spec.hostKey = try confirmedKey(of: spec, name: name, invocation) }
  }
  let host = Host(
    metadata: Metadata(name: name, uid: known?.uid ?? "new", createdAt: .wallClock()), spec: spec)
  let seen = try HostLook.at(host, invocation)
  guard let owner = seen.owner, owner.site != site.site.uid else {
    throw EaselError(
      .refused, "NotOwned", "\(name) has no other owner", advice: "add it with: easel host add \(name)")
  }
  if let member = seen.member {
    throw EaselError(
      .refused, "HostInUse", "\(name) is a member of a cluster (uid \(member)) of another site",
      advice: "adopt the cluster with its hosts: easel adopt cluster NAME --via \(name)=\(spec.address)")
  }
  Terminal.err("\(name): \(owner.adoptionText), under epoch \(owner.epoch)")
  try change.perform(
    .adoptHost(name: name, spec: spec, labels: try pairs(invocation, "label"), ownerEpoch: owner.epoch))
}

func absolutePath(_ path: String) -> String { path.hasPrefix("/") ? path : currentDirectory() + "/" + path }
