internal import EaselModel
internal import EaselTerminal

/// All verbs of the command line; those for the selected object or the current tab come first.
struct CommandListScreen: ListScreen {
  typealias Row = Command
  var title: String { tr("All commands") }
  let tab: RootTab
  var keyMap: KeyMap { Self.keys }
  var list = ObjectList<Command>(
    [
      ListColumn(Column("command", tr("COMMAND"), min: 20, ideal: 22)) { TableCell($0.name) },
      ListColumn(Column("summary", tr("WHAT IT DOES"), min: 16, ideal: 60, flex: 1)) { TableCell($0.summary) },
    ], empty: tr("There are no commands here."), identity: \.name)
  private let object: Subject?

  static let keys = KeyMap(
    "verbs",
    [Binding("open", [.enter], tr("Open its form"), hint: tr("open"), group: tr("Commands"))]
      + ObjectList<Command>.bindings)

  init(about subject: Subject?, on tab: RootTab, _ surroundings: Surroundings) {
    object = subject
    self.tab = tab
    let all = surroundings.environment.commandLine?.commands ?? []
    let own = all.filter { command in
      subject.map { command.parameters.first?.objects == $0.kind } == true || tab.rawValue.hasPrefix(command.path[0])
        || tab == .settings && command.path[0] == "site"
    }
    list.update(own + all.filter { command in !own.contains { $0.path == command.path } })
  }

  var footnote: String? { list.selected?.summary }
  static func rows(_ site: SiteView) -> [Command] { [] }
  mutating func refresh(_ surroundings: Surroundings) {}

  func open(_ command: Command, _ surroundings: Surroundings) -> [Request] {
    var call = CommandCall(command)
    if let subject = object, let first = command.parameters.first, first.objects == subject.kind {
      call.values[first.name] = [subject.name]
    }
    return [.replace(CommandScreen(call))]
  }
}
