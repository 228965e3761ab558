import EaselEngine
import EaselModel
import EaselSiteAPI

extension [CommandDefinition] {
  /// Adds the command of each workflow that declares one: below a verb of the same name, or else as a new verb. A command that is
  /// written out by hand takes precedence.
  func addingWorkflowCommands(before anchor: String) -> [CommandDefinition] {
    var verbs = self
    for command in WorkflowCommand.all {
      let definition = CommandDefinition(command)
      if let index = verbs.firstIndex(where: { $0.name == command.path[0] }) {
        if !verbs[index].subcommands.contains(where: { $0.name == definition.name }) {
          verbs[index].subcommands.append(definition)
        }
        continue
      }
      var verb =
        command.path.count == 1
        ? definition : CommandDefinition(name: command.path[0], summary: command.summary, subcommands: [definition])
      verb.group = verbs.first { $0.name == anchor }?.group ?? verb.group
      verbs.insert(verb, at: verbs.firstIndex { $0.name == anchor } ?? verbs.endIndex)
    }
    return verbs
  }
}

extension CommandDefinition {
  fileprivate init(_ command: WorkflowCommand) {
    let name = command.path.last ?? ""
    let aliases = ["machine": machineWords, "cluster": ["clusters", "cl"]]
    let completions: [Kind: Completes] = [
      .machine: .machines, .host: .hosts, .backup: .backups, .volumeBackup: .volumeBackups,
    ]
    let examples: [Kind: String] = [
      .machine: "edge-cp-1", .host: "node6", .backup: "edge-backup-3", .volumeBackup: "edge-shop-database-3",
    ]
    var options: [OptionDefinition] = command.arguments.map {
      .value(
        $0.name, $0.kind == .volumeBackup ? "BACKUP" : $0.kind.rawValue.uppercased(), $0.help,
        completes: completions[$0.kind] ?? .nothing, field: FormField($0.label, example: examples[$0.kind] ?? ""))
    }
    options += command.flags.map { .flag($0.name, $0.help, field: FormField($0.label)) }
    if command.choosesItems {
      options.append(
        .value(
          "item", "ITEM", "Only this file or object, such as n1:/etc/containerd/config.toml or coredns", repeats: true,
          field: FormField("Only these items", example: "coredns")))
    }
    if command.verb == .repairCluster {
      options.append(
        .flag(
          "force", "With --item: restore it although that can lose data, which the plan describes",
          field: FormField("Even if data can be lost")))
    }
    let subject =
      switch command.subject {
      case .cluster:
        ArgumentDefinition(
          name: "CLUSTER", help: "The cluster's name", completes: .clusters,
          field: FormField("Cluster", example: "edge"))
      case .machine, .node: machineName
      case .volume:
        ArgumentDefinition(
          name: "VOLUME", help: "CLUSTER/NAMESPACE/CLAIM", completes: .volumes,
          field: FormField(
            "Volume", example: "edge/shop/database",
            help: "The cluster, the namespace and the claim. Its present data is kept beside the restored one"))
      }
    self.init(
      name: name, aliases: aliases[name] ?? [], summary: command.summary, arguments: [subject],
      options: options + (command.verb.isSchedulable ? [scheduleOption] : []) + changeOptions,
      formats: OutputFormat.all
    ) { try start(command, $0) }
  }
}

private func start(_ command: WorkflowCommand, _ invocation: Invocation) throws {
  let (site, name) = (try invocation.snapshot, invocation.arguments[0])
  let cluster: String
  var subject: String?
  switch command.subject {
  case .cluster: cluster = try site.require(Cluster.self, name).name
  case .machine, .node:
    let machine = try machine(named: name, in: site)
    cluster = machine.spec.cluster.name
    subject = machine.name
  case .volume:
    // On a site with one cluster, its name can be left out.
    let isShort = name.count { $0 == "/" } == 1 && site.clusters.count == 1
    subject = isShort ? site.clusters.first.map { "\($0.name)/\(name)" } : name
    guard let parts = subject?.split(separator: "/"), parts.count == 3 else {
      throw invocation.usage("name the volume as CLUSTER/NAMESPACE/CLAIM; easel get volumes lists them")
    }
    cluster = try site.require(Cluster.self, String(parts[0])).name
  }
  var arguments = ItemChoice(names: invocation.values["item"] ?? [], isForced: invocation.has("force")).arguments
  for argument in command.arguments { arguments[argument.name] = invocation.value(argument.name) }
  for flag in command.flags where invocation.has(flag.name) { arguments[flag.name] = "true" }
  try invocation.perform(
    .run(command.verb, cluster: cluster, machine: subject, arguments: arguments),
    asks: command.confirmation != .none)
}
