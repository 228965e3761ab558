internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// The actions that workflows declare for the page of a cluster.
enum WorkflowActions {
  struct Entry {
    let verb: Operation.Verb
    let binding: Binding
  }

  static let all: [Entry] = WorkflowCommand.all.compactMap { command in
    guard command.subject == .cluster, let action = command.action else { return nil }
    // The word "upgrade" alone is the upgrade of Kubernetes, and "renew" is for certificates.
    let words = command.path[0] == "upgrade" || command.verb == .renewKeys ? command.path : [command.path[0]]
    let id = ActionID(rawValue: "cluster.\(words.joined(separator: "-"))")
    return Entry(
      verb: command.verb,
      binding: Binding(
        id, action.key.map { [.character($0)] } ?? [], translated(action.label), group: tr("Cluster"), changes: true))
  }

  static func verb(of action: ActionID) -> Operation.Verb? { all.first { $0.binding.action == action }?.verb }

  /// Why a cluster lacks a workflow.
  static func limit(of cluster: Cluster) -> String {
    cluster.isWatched ? tr("only watched") : tr("not in \(Words.word(cluster.spec.mode)) mode")
  }

  /// Opens the workflow's form, or at once its plan if there is nothing to choose.
  ///
  /// - Parameter given: arguments that are not asked for.
  static func open(
    _ verb: Operation.Verb, on cluster: Cluster, machine: String? = nil, given: [String: String] = [:],
    preface: [[Span]] = [], _ site: SiteView
  ) -> [Request] {
    guard let command = WorkflowCommand.of(verb), let (title, confirm) = words(of: verb, on: machine ?? cluster.name),
      WorkflowIndex.has(verb, for: cluster)
    else {
      return [.say(limit(of: cluster), isProblem: true)]
    }
    if command.choosesItems, let screen = DifferencesScreen(verb, on: cluster, title: title, confirm: confirm) {
      return [.open(screen)]
    }

    // In controller mode, no machine can be chosen.
    let arguments = command.arguments.filter { cluster.spec.has(.hosts) || $0.kind == .backup }
    let fields =
      arguments.filter { given[$0.name] == nil }.compactMap { field($0, cluster, site) }
      + command.flags.filter { $0.applies(cluster) }.map(field)
    let screen = WorkflowScreen(title: title, form: Form(fields)) {
      arguments in
      PlanScreen(
        .run(verb, cluster: cluster.name, machine: machine, arguments: given.merging(arguments) { $1 }), title: title,
        confirm: confirm, tab: .clusters, preface: preface)
    }
    return [screen.form.fields.isEmpty ? .open(screen.plan([:])) : .open(screen)]
  }

  /// The title of a workflow's plan, and its button.
  static func words(of verb: Operation.Verb, on subject: String) -> (title: String, confirm: String)? {
    WorkflowCommand.of(verb)?.action.map {
      (translated($0.title).replacing("{1}", with: subject), translated($0.confirm))
    }
  }

  private static func field(_ argument: WorkflowArgument, _ cluster: Cluster, _ site: SiteView) -> Field? {
    let names = argument.choices(cluster, site.snapshot).map(\.name).sorted(by: NaturalOrder.precedes)
    guard names.count > 1 else { return nil }
    let options = [Option(WorkflowScreen.unset, tr("automatic"))] + names.map { Option($0, $0) }
    return Field(
      argument.name, translated(argument.label), .choice(Choice(options, chosen: [WorkflowScreen.unset])),
      help: translated(argument.help) + ".")
  }

  private static func field(_ flag: WorkflowFlag) -> Field {
    let options = [Option(WorkflowScreen.unset, tr("no")), Option("true", tr("yes"))]
    return Field(
      flag.name, translated(flag.label), .choice(Choice(options, chosen: [WorkflowScreen.unset])),
      help: translated(flag.help) + ".")
  }

  private static func translated(_ text: String) -> String { tr(Phrase(stringLiteral: text)) }
}
