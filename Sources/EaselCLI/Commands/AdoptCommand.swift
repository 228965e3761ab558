import EaselModel
import EaselSiteAPI

private let reachOptions: [OptionDefinition] = [
  .value("port", "PORT", "The ssh port", short: "p", field: FormField("SSH port", example: "2222", empty: "22")),
  .value(
    "ssh-config", "FILE", "An ssh_config file instead of your own", completes: .files,
    field: FormField("SSH configuration", example: "/etc/easel/ssh_config")),
]

let adoptCommand = CommandDefinition(
  name: "adopt", summary: "Adopt a cluster that kubeadm has made, or a cluster or host of another site",
  subcommands: [
    CommandDefinition(
      name: "cluster", aliases: ["clusters", "cl"], summary: "Adopt a cluster with its hosts, without changing them",
      discussion:
        "A cluster that someone has made with kubeadm is only watched: Easel installs its agent on each node's host, and changes\n"
        + "nothing of Kubernetes. Repeat the command after nodes have joined or left. With --manage, Easel then keeps its settings,\n"
        + "and can upgrade, scale and repair it. See docs/guides/adopt.md.\n\n"
        + "Of a cluster that another site manages, the definition is read from the cluster itself. A majority of the control planes\n"
        + "must respond; other hosts are adopted when they come back. From then on the former owner is refused, and shows who\n"
        + "adopted the cluster.\n\n"
        + "With --management or --kubeconfig, the cluster is one that Cluster API manages and Easel did not create. Easel then changes\n"
        + "its versions and sizes, and leaves everything else as it is; --dry-run lists that.",
      arguments: [
        ArgumentDefinition(
          name: "NAME", help: "The cluster's name", completes: .clusters,
          field: FormField(
            "Name of the cluster", example: "legacy", source: .words([]),
            help: "What Easel calls it. For a cluster of kubeadm, choose any name; one of another site keeps its own"))
      ],
      options: [
        .value(
          "via", "HOST[=ADDRESS]",
          "A control-plane host to read from: a name that ssh or this site knows, or one with its address",
          repeats: true,
          field: FormField(
            "A control plane", example: "192.168.1.21",
            help: "The address of one control plane, or a name that your ssh knows. Easel finds the other nodes there")),
        .value(
          "user", "[HOST=]USER",
          "The user to log in as, or on one member (default: the former owner's, or your ssh configuration's)",
          short: "u", repeats: true,
          field: FormField(
            "Log in as", example: "ubuntu", empty: "as ssh does",
            help: "Root, or a user with sudo, for whom your SSH key works. For a single node, write node2=admin")),
        .flag(
          "local", "Read it from this machine, which is one of its control planes", field: FormField("This machine")),
        .value(
          "address", "HOST=ADDRESS", "Where ssh reaches a member, if not at its known address", repeats: true,
          field: FormField("Other addresses", example: "node2=192.168.1.22")),
        .value(
          "host-key", "[HOST=]SHA256:...", "A host's key, if it is not in known_hosts", repeats: true,
          field: FormField("Host key", example: "SHA256:nThbg6kXUpJWGl7E1IGOCspRomTxdCARLviKw6E5SY8")),
        .flag(
          "manage", "Of a cluster that kubeadm has made: manage it, instead of only watching",
          field: FormField("Manage it")),
        .value(
          "patches", "DIR", "With --manage: where its hosts have kubeadm's patches, if Easel does not find them",
          field: FormField("Folder of patches", example: "/etc/kubernetes/patches")),
        .value(
          "check-pods", "ON", "Of such a cluster: off starts no test pod in it", choices: ["on", "off"],
          field: FormField(
            "Test pods", standard: "on",
            help: "The health check starts small pods to test the network and DNS. Without them it only reads")),
        .flag(
          "site-key",
          "Of such a cluster: also install the site's own key, so that it is watched while nobody is logged in",
          field: FormField("Install the site's key")),
      ] + reachOptions + objectOptions + changeOptions, formats: OutputFormat.all, run: adoptCluster),
    CommandDefinition(
      name: "host", aliases: ["hosts"], summary: "Adopt a single host",
      arguments: [
        ArgumentDefinition(
          name: "NAME", help: "The host's name in this site", completes: .hosts,
          field: FormField("Host", example: "node1", source: .words([])))
      ],
      options: [
        .value(
          "address", "IP", "The address at which other cluster members reach it",
          field: FormField("Address", example: "192.168.1.21")),
        .flag("local", "This machine, without ssh", field: FormField("This machine")),
        .value(
          "user", "USER", "The user to log in as (default: from your ssh configuration)", short: "u",
          field: FormField("Log in as", example: "ubuntu")),
        .value(
          "ssh-host", "HOST", "The host name for ssh, if it is not the address",
          field: FormField("Name for SSH", example: "node1.example.com")),
        .value(
          "host-key", "SHA256:...", "The host's key, if it is not in known_hosts",
          field: FormField("Host key", example: "SHA256:nThbg6kXUpJWGl7E1IGOCspRomTxdCARLviKw6E5SY8")),
        .value(
          "label", "KEY=VALUE", "A label of the host", short: "l", repeats: true,
          field: FormField("Labels", example: "region=south", source: .labels)),
      ] + reachOptions + changeOptions, formats: OutputFormat.all, run: adoptHost),
  ])

let forgetCommand = CommandDefinition(
  name: "forget",
  summary: "Forget a cluster that Easel did not create, that another site has adopted, or that no host runs any more",
  subcommands: [
    CommandDefinition(
      name: "cluster", summary: "Remove the cluster and its hosts from this site; it keeps running",
      discussion:
        "From the hosts of a cluster that kubeadm has made, Easel also uninstalls its agent. See docs/guides/adopt.md.",
      arguments: [
        ArgumentDefinition(
          name: "NAME", help: "The cluster's name", completes: .clusters, field: FormField("Cluster", example: "edge"))
      ],
      options: changeOptions, formats: OutputFormat.all
    ) { invocation in
      try invocation.perform(.forgetCluster(name: invocation.arguments[0]), typedName: invocation.arguments[0])
    }
  ])

private func adoptCluster(_ invocation: Invocation) throws {
  if invocation.has("via") || invocation.has("local") { try invocation.createSiteIfMissing() }
  let site = try invocation.snapshot
  guard invocation.has("management") || invocation.has("kubeconfig") else {
    invocation.warnOfIgnored(objectOptions.map(\.name), "without --management or --kubeconfig")
    return try adoptThroughHosts(invocation, in: site)
  }
  guard site.site.spec.simulation == nil else {
    throw EaselError(
      .refused, .simulatedSite, "a simulated site cannot adopt a cluster of Cluster API",
      advice: "use a site that is not simulated, or practise on a simulated kubeadm cluster with --via and any name")
  }
  let usedOptions = (objectOptions + changeOptions).map(\.name)
  invocation.warnOfIgnored(
    invocation.command.options.map(\.name).filter { !usedOptions.contains($0) }, "on a cluster of Cluster API")
  try adoptObjects(invocation)
}

private func adoptHost(_ invocation: Invocation) throws {
  let (name, address) = (invocation.arguments[0], invocation.value("address"))
  if try invocation.snapshot.hosts.first(named: name) != nil {
    let options = ["address", "local", "user", "ssh-host", "host-key", "label"] + reachOptions.map(\.name)
    invocation.warnOfIgnored(options, "on a host that this site knows")
  } else if !invocation.has("local"), address == nil {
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
