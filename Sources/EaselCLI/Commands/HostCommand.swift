import EaselFiles
import EaselModel
import EaselSiteAPI

private let hostName = ArgumentDefinition(
  name: "NAME", help: "The host's name", completes: .hosts, field: FormField("Host", example: "node1"))

let hostCommand = CommandDefinition(
  name: "host", summary: "Add, list, reboot and remove hosts, and read their logs",
  subcommands: [
    CommandDefinition(
      name: "add", summary: "Add hosts: install the agent and read the inventory",
      discussion:
        "Easel uses your own ssh, with your configuration, agent and keys: a name from ~/.ssh/config is enough. An unknown\n"
        + "host key is shown, and stored only after you confirm it; without a terminal, give it with\n"
        + "--host-key. Adding the first host creates the site.",
      arguments: [
        ArgumentDefinition(
          name: "NAME", help: "The host's name, for ssh and in the site", repeats: true,
          field: FormField("Hosts", example: "node1"))
      ],
      options: [
        .value(
          "address", "IP", "The address at which other cluster members reach the host (default: what ssh does)",
          field: FormField("Address", example: "192.168.1.21")),
        .flag("local", "This machine, without ssh", field: FormField("This machine")),
        .value(
          "ssh-host", "HOST", "The host name for ssh, if it is neither the name nor the address",
          field: FormField("Name for SSH", example: "node1.example.com")),
        .value("port", "PORT", "The ssh port", short: "p", field: FormField("SSH port", example: "2222", empty: "22")),
        .value(
          "user", "USER", "The user to log in as (default: from your ssh configuration)", short: "u",
          field: FormField("User", example: "ubuntu")),
        .value(
          "ssh-config", "FILE", "An ssh_config file instead of your own", completes: .files,
          field: FormField("SSH configuration", example: "/etc/easel/ssh_config")),
        .value(
          "host-key", "SHA256:...", "The host's key, if it is not in known_hosts; once for each host", repeats: true,
          field: FormField("Host key", example: "SHA256:nThbg6kXUpJWGl7E1IGOCspRomTxdCARLviKw6E5SY8")),
        .flag(
          "site-key", "Also install the site's own key, to start the agent: protect it like root's key",
          field: FormField("Install the site's key")),
        .flag(
          "install-packages", "Also install what the host lacks for Kubernetes, with its own package manager",
          field: FormField("Install missing packages")),
        .flag(
          "ask-sudo-password", "Ask for each host's sudo password; it is never stored",
          field: FormField("Sudo needs a password")),
        .flag("sudo-password-stdin", "Read the sudo password from standard input, a line for each host"),
        .value(
          "label", "KEY=VALUE", "A label of the host", short: "l", repeats: true,
          field: FormField("Labels", example: "region=south", source: .labels)),
      ] + changeOptions, formats: OutputFormat.all, run: addHosts),
    hostSetCommand, hostKeyCommand, hostUpgradeCommand, installPackagesCommand,
    CommandDefinition(name: "list", aliases: ["ls"], summary: "List hosts", formats: OutputFormat.all) { invocation in
      let snapshot = try invocation.snapshot
      try printObjects(
        Kind.host.objects(in: snapshot), type: .host, single: false, in: snapshot, format: invocation.format)
    },
    CommandDefinition(
      name: "remove", aliases: ["rm", "delete"], summary: "Remove a free host from the site and uninstall the agent",
      arguments: [hostName],
      options: [.flag("force", "Also if the host cannot be reached", field: FormField("Even if unreachable"))]
        + changeOptions,
      formats: OutputFormat.all,
      run: removeHost),
    CommandDefinition(
      name: "trust", summary: "Confirm a host's new key after it was reinstalled",
      discussion: "The key that the host presents is compared with --host-key, or shown for you to confirm.",
      arguments: [hostName],
      options: [
        .value(
          "host-key", "SHA256:...", "The key as read on the host itself",
          field: FormField("Host key", example: "SHA256:nThbg6kXUpJWGl7E1IGOCspRomTxdCARLviKw6E5SY8"))
      ] + changeOptions,
      formats: OutputFormat.all,
      run: trustHost),
    CommandDefinition(
      name: "maintenance",
      summary: "Turn maintenance on or off: the host gets no new machine, and its cluster no automatic repair",
      arguments: [
        hostName,
        ArgumentDefinition(
          name: "STATE", help: "on or off", completes: .choices(["on", "off"]), field: FormField("Maintenance")),
      ], options: changeOptions, formats: OutputFormat.all
    ) { invocation in
      guard ["on", "off"].contains(invocation.arguments[1]) else {
        throw invocation.usage("maintenance must be on or off, not \"\(invocation.arguments[1])\"")
      }
      let on = invocation.arguments[1] == "on"
      try invocation.perform(.setMaintenance(host: invocation.arguments[0], on: on), asks: false)
    },
    CommandDefinition(
      name: "logs", summary: "Show the log of a systemd unit on a host",
      arguments: [
        hostName,
        ArgumentDefinition(
          name: "UNIT", help: "For example kubelet, containerd or easel-agent",
          field: FormField("Unit", example: "kubelet", source: .words(["kubelet", "containerd", "easel-agent"]))),
      ],
      options: [
        .flag("follow", "Follow the log until Ctrl-C", short: "f"),
        .value(
          "tail", "N", "Only the last N lines",
          field: FormField("Last lines", example: "100", help: "How many lines are shown")),
      ]
    ) { invocation in
      try printUnitLog(host: invocation.arguments[0], unit: invocation.arguments[1], invocation)
    },
    CommandDefinition(
      name: "units", summary: "List the systemd units of a host with their state", arguments: [hostName],
      formats: OutputFormat.structures, run: listUnits),
    CommandDefinition(
      name: "reboot", summary: "Reboot hosts, one after another",
      discussion:
        "A cluster member is first cordoned and drained, if the others keep the etcd quorum. The operation waits until its node is Ready\n"
        + "after the boot, and uncordons it if Easel cordoned it. Give members of one cluster, or one free host.",
      arguments: [hostNames], options: changeOptions, formats: OutputFormat.all
    ) { try actOnHosts(.reboot, $0) },
    CommandDefinition(
      name: "shutdown", aliases: ["shut-down", "poweroff"], summary: "Shut down hosts, one after another",
      discussion:
        "A cluster member is first cordoned and drained, if the others keep the etcd quorum. The host stays off until it is powered on;\n"
        + "its node stays cordoned until easel uncordon MACHINE. The site does not report it as failed.",
      arguments: [hostNames], options: changeOptions, formats: OutputFormat.all
    ) { try actOnHosts(.shutDown, $0) },
    CommandDefinition(
      name: "power-off", summary: "Cut the power of simulated hosts, to practise repairs",
      discussion:
        "Nothing is drained, and the site reports a failure. To turn a host off in order, use: easel host shutdown",
      arguments: [hostNames], options: changeOptions, formats: OutputFormat.all
    ) { invocation in
      try invocation.perform(invocation.arguments.map { .host(.powerOff, names: [$0]) }, asks: false)
    },
    CommandDefinition(
      name: "power-on", summary: "Power on simulated hosts that are off",
      discussion:
        "Power on real hosts with their power button or management controller; Easel cannot.",
      arguments: [hostNames], options: changeOptions, formats: OutputFormat.all
    ) { invocation in
      let site = try invocation.snapshot
      // Those that were shut down in order return in one operation of their cluster.
      let (shutDown, failed) = (
        invocation.arguments.filter { site.hosts.first(named: $0)?.status.absence != nil },
        invocation.arguments.filter { site.hosts.first(named: $0)?.status.absence == nil }
      )
      try invocation.perform(
        (failed.map { [$0] } + (shutDown.isEmpty ? [] : [shutDown])).map { .host(.powerOn, names: $0) }
      )
    },
    CommandDefinition(
      name: "reset", summary: "Remove everything that a cluster left on a free host",
      discussion:
        "For a host that is free in this site but has leftovers: of a cluster of another site, or of a failed installation.\n"
        + "All Kubernetes data on it is lost. Members of this site's clusters are refused: remove the machine instead.",
      arguments: [hostName],
      options: [
        .flag(
          "factory", "Of a box: erase all its data and settings, and remove it from the site",
          field: FormField("To the factory state"))
      ]
        + changeOptions,
      formats: OutputFormat.all
    ) { invocation in
      let name = invocation.arguments[0]
      try invocation.perform(.host(invocation.has("factory") ? .factoryReset : .reset, names: [name]), typedName: name)
    },
  ] + inviteCommands)

private let hostNames = ArgumentDefinition(
  name: "NAME", help: "The hosts' names", repeats: true, completes: .hosts, field: FormField("Hosts", example: "node1"))

private func actOnHosts(_ action: HostAction, _ invocation: Invocation) throws {
  let typedName = action == .shutDown && invocation.arguments.count == 1 ? invocation.arguments[0] : nil
  try invocation.perform(.host(action, names: invocation.arguments), typedName: typedName)
}

private func listUnits(_ invocation: Invocation) throws {
  let units = try invocation.site.send(ListUnits(host: invocation.arguments[0]))
  if invocation.format.isStructured { return try printValue(ItemList(items: units), format: invocation.format) }
  var table = Table(["UNIT", "STATE", "DETAIL", "SINCE", "WHAT"])
  for unit in units {
    table.rows.append([unit.shortName, unit.state, unit.detail, unit.since?.description ?? "-", unit.title])
  }
  Terminal.out(table: table)
}

private func addHosts(_ invocation: Invocation) throws {
  let names = invocation.arguments
  let labels = try pairs(invocation, "label")
  if names.count > 1, let option = ["address", "ssh-host", "local"].first(where: invocation.has) {
    throw invocation.usage("--\(option) applies to one host, but \(names.count) were given")
  }
  let snapshot = try Terminal.embedded != nil || invocation.site.connect().hasSite ? invocation.snapshot : nil
  if let snapshot, snapshot.site.spec.simulation != nil {
    let intents = names.enumerated().map { index, name in
      let usual = Host.simulated(snapshot.hosts.count + index + 1).spec.address
      let spec = Host.Spec(transport: .simulated, address: invocation.value("address") ?? usual)
      return Intent.addHost(name: name, spec: spec, labels: labels)
    }
    return try invocation.perform(intents)
  }
  var specs = try names.map { try hostSpec($0, invocation) }
  // What is wrong anyway is said before a host is asked for anything, and nothing of it gets to ssh.
  let problems = zip(names, specs).flatMap { name, spec in
    HostValidation.check(name: name, spec: spec).filter { !spec.address.isEmpty || $0.field != "spec.address" }
  }
  if let all = EaselError.all(problems + LabelValidation.check(labels)) { throw all }
  if let name = names.first(where: { snapshot?.hosts.first(named: $0) != nil }) {
    throw EaselError(
      .conflict, .hostExists, "host \(name) already exists", advice: "choose another name, or remove it first")
  }
  try invocation.createSiteIfMissing()
  if specs[0].transport == .local || !invocation.has("dry-run") {
    specs = try invocation.site.send(ResolveHosts(names: names, specs: specs, fingerprints: invocation.all("host-key")))
    if specs[0].transport == .ssh, !invocation.has("site-key"), !invocation.has("yes"), Terminal.canAsk,
      isYes(Terminal.ask(siteKeyQuestion(names, user: specs[0].user)))
    {
      for index in specs.indices { specs[index].siteKey = true }
    }
  }
  let hosts = zip(names, specs)
  if invocation.has("install-packages"), invocation.has("dry-run") || !invocation.has("yes") {
    invocation.say("After this plan, the packages that each host lacks are installed with its package manager.\n")
  }
  // The hosts are touched only once all was answered.
  try invocation.perform(
    hosts.map { .addHost(name: $0, spec: $1, labels: labels) },
    first: {
      for (name, spec) in hosts where spec.privilege == .sudoPassword {
        try installWithPassword(name, spec, invocation)
      }
    })
  try reportNeeds(ofNewHosts: names, invocation)
}

/// The definition of a host as far as the command line says it; without an address the host is asked for it.
private func hostSpec(_ name: String, _ invocation: Invocation) throws -> Host.Spec {
  let address = invocation.value("address")
  if invocation.has("local") { return Host.Spec(transport: .local, address: address ?? "") }
  if address == nil, invocation.has("dry-run") {
    throw invocation.usage("--dry-run logs in to no host, so it needs --address IP")
  }
  var spec = try sshSpec(name, address: address ?? "", invocation)
  spec.siteKey = invocation.has("site-key") ? true : nil
  if invocation.has("ask-sudo-password") || invocation.has("sudo-password-stdin") { spec.privilege = .sudoPassword }
  return spec
}

/// Parses the ssh options of a new host.
func sshSpec(_ name: String, address: String, _ invocation: Invocation) throws -> Host.Spec {
  let port = try invocation.integer("port", in: 1...65_535)
  var spec = HostAddress(name: name, address: address, user: invocation.value("user"), port: port).spec
  if let sshHost = invocation.value("ssh-host") { spec.sshHost = sshHost }
  spec.sshConfig = invocation.value("ssh-config").map(OperatorFile.absolute)
  spec.hostKey = invocation.all("host-key").first
  return spec
}

func removeHost(_ invocation: Invocation) throws {
  try invocation.perform(.removeHost(name: invocation.named(Host.self).name, force: invocation.has("force")))
}

private func trustHost(_ invocation: Invocation) throws {
  let host = try invocation.named(Host.self)
  var key = invocation.value("host-key")
  if host.spec.transport == .ssh, !invocation.has("dry-run") {
    key = try invocation.site.send(ConfirmHostKey(host: host.name, fingerprint: key))
  }
  try invocation.perform(.setHostKey(host: host.name, key: key ?? host.spec.hostKey ?? ""), asks: false)
}

/// For a host whose sudo asks: installs the agent now, while somebody who knows the password is here. It is sent to sudo's standard
/// input and kept nowhere.
private func installWithPassword(_ name: String, _ spec: Host.Spec, _ invocation: Invocation) throws {
  let typed: String?
  if invocation.has("sudo-password-stdin") {
    typed = readLine(strippingNewline: true)
  } else {
    guard Terminal.canAsk else {
      throw EaselError(
        .usage, .noTerminal, "there is no terminal to ask for the sudo password",
        advice: "give it on standard input with --sudo-password-stdin")
    }
    typed = Terminal.askSecret("sudo password on \(name): ")
  }
  guard let typed, !typed.isEmpty else {
    throw EaselError(.usage, .noPassword, "no sudo password was given for \(name)")
  }
  try invocation.site.send(InstallAgent(name: name, spec: spec, sudoPassword: SentSecret(Secret(typed))))
  Terminal.err(
    "From now on \(spec.user ?? "the login user") can run easel-agent, and nothing else, with sudo on \(name) without a password."
  )
}
