import EaselModel
import EaselSiteAPI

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
        .flag("local", "Read it from this machine, which is one of its control planes"),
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
  name: "forget", summary: "Forget a cluster that was adopted, here or by another site, or that no host runs any more",
  subcommands: [
    CommandDefinition(
      name: "cluster", summary: "Remove the cluster and its hosts from this site; nothing in them changes",
      arguments: [ArgumentDefinition(name: "NAME", help: "The cluster's name", completes: .clusters)],
      options: changeOptions, formats: OutputFormat.all
    ) { invocation in
      try invocation.perform(.forgetCluster(name: invocation.arguments[0]), typedName: invocation.arguments[0])
    }
  ])

private func adoptCluster(_ invocation: Invocation) throws {
  let site = try invocation.snapshot
  guard site.site.spec.simulation == nil else {
    throw EaselError(
      .refused, .simulatedSite,
      "the hosts of a simulated site exist only in its own database and cannot be adopted",
      advice: "to adopt clusters of real hosts, use a site that is not simulated")
  }
  if invocation.has("management") || invocation.has("kubeconfig") { return try adoptObjects(invocation) }
  try adoptThroughHosts(invocation, in: site)
}

private func adoptHost(_ invocation: Invocation) throws {
  let (name, address) = (invocation.arguments[0], invocation.value("address"))
  guard try invocation.snapshot.hosts.first(named: name) != nil || invocation.has("local") || address != nil else {
    throw invocation.usage("easel adopt host needs --address IP for a host that this site does not know")
  }
  let isLocal = invocation.has("local")
  let spec =
    try isLocal
    ? Host.Spec(transport: .local, address: address ?? "") : sshSpec(name, address: address ?? "", invocation)
  let survey = try invocation.site.send(
    SurveyHost(name: name, spec: spec, verifiesKey: isLocal || !invocation.has("dry-run")))
  Terminal.err("\(name): \(survey.owner.adoptionText), under epoch \(survey.owner.epoch)")
  try invocation.perform(
    .adoptHost(name: name, spec: survey.spec, labels: try pairs(invocation, "label"), ownerEpoch: survey.owner.epoch))
}
