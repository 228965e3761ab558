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
    let completions: [Kind: Completes] = [.machine: .machines, .host: .hosts, .backup: .backups]
    var options: [OptionDefinition] = command.arguments.map {
      .value($0.name, $0.kind.rawValue.uppercased(), $0.help, completes: completions[$0.kind] ?? .nothing)
    }
    if command.choosesItems {
      options.append(
        .value(
          "item", "ITEM", "Only this file or object, such as n1:/etc/containerd/config.toml or coredns", repeats: true))
    }
    if command.verb == .repairCluster {
      options.append(.flag("force", "With --item: restore it although that can lose data, which the plan describes"))
    }
    let subject =
      command.subject == .cluster
      ? ArgumentDefinition(name: "CLUSTER", help: "The cluster's name", completes: .clusters) : machineName
    self.init(
      name: name, aliases: aliases[name] ?? [], summary: command.summary, arguments: [subject],
      options: options + (command.verb.isSchedulable ? [scheduleOption] : []) + changeOptions,
      formats: OutputFormat.all
    ) { try start(command, $0) }
  }
}

private func start(_ command: WorkflowCommand, _ invocation: Invocation) throws {
  let (site, name) = (try invocation.snapshot, invocation.arguments[0])
  let subject = command.subject == .cluster ? nil : try machine(named: name, in: site)
  var arguments = ItemChoice(names: invocation.values["item"] ?? [], isForced: invocation.has("force")).arguments
  for argument in command.arguments { arguments[argument.name] = invocation.value(argument.name) }
  try invocation.perform(
    .run(
      command.verb, cluster: subject?.spec.cluster.name ?? site.require(Cluster.self, name).name,
      machine: subject?.name,
      arguments: arguments),
    asks: command.confirmation != .none)
}
