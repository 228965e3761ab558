internal import EaselModel
internal import EaselTerminal

extension ConsoleApp {
  /// Runs the selected completion of the command line.
  mutating func go(_ destination: Destination) -> [ConsoleEffect] {
    let surroundings = surroundings
    let number = stack[stack.count - 1].number
    if destination.changes, environment.isReadOnly {
      note = (tr("this console is read-only"), true)
      return []
    }
    switch destination.action {
    case .cluster(let action, let name) where refuses(action, on: name.map { Subject(kind: .cluster, name: $0) }):
      return []
    case .host(let action, let name) where refuses(action, on: Subject(kind: .host, name: name)),
      .operation(let action, let name, _) where refuses(action, on: Subject(kind: .operation, name: name)):
      return []
    case .open(let screen): return open(screen())
    case .command(let call): return open(CommandScreen(call))
    case .root(let tab): return root(tab)
    case .cluster(let action, let name):
      return run(
        ClusterActions.requests(action, cluster: name.flatMap { feed?.view.cluster($0) }, surroundings), from: number)
    case .host(let action, let name):
      return run(
        HostActions.requests(action, hosts: [feed?.view.host(name)].compactMap { $0 }, surroundings), from: number)
    case .operation(let action, let name, let item):
      guard let operation = feed?.view.operation(name) else { return [] }
      let step = operation.status.steps.first { step in
        step.state == .stopped && step.items.contains { $0.name == item && $0.state == .stopped }
      }
      return run(
        OperationActions.requests(action, operation: operation, line: step.map { ($0.name, item) }, surroundings),
        from: number)
    case .settings(let change, let said):
      var settings = environment.settings
      change(&settings)
      note = (said, false)
      return take(settings)
    case .ask(let verb):
      ask(for: verb)
      return verb == "apply" ? open(ApplyScreen()) : []
    case .save(let path): return save(to: path)
    case .filter(let text):
      if !top.narrow(text) { note = (tr("this page is not a list: there is nothing to filter"), true) }
      return []
    case .sort(let column, let ascending):
      guard let columns = top.sort(by: column, ascending: ascending) else { return [] }
      let names = columns.joined(separator: ", ")
      note = (
        columns.isEmpty
          ? tr("this page is not a list: there is nothing to sort")
          : tr("there is no column \(column); the columns are \(names)"), true
      )
      return []
    case .global(let action): return global(action) ?? []
    }
  }

  /// Prompts for the object of a verb, or explains why there is none.
  private mutating func ask(for verb: String) {
    var screen = top
    switch verb {
    case "save": prompt.begin(verb + " ", wanted: tr("enter a file name, or . to choose a folder or a stick"))
    case "filter":
      guard screen.narrow("") else {
        note = (tr("this page is not a list: there is nothing to filter"), true)
        return
      }
      prompt.begin(verb + " ", wanted: tr("enter a search text"))
    case "sort":
      let columns = screen.sort(by: "", ascending: true) ?? []
      guard !columns.isEmpty else {
        note = (tr("this page is not a list: there is nothing to sort"), true)
        return
      }
      prompt.begin(verb + " ", wanted: tr("enter a column: \(columns.joined(separator: ", "))"))
    default: break
    }
  }

  /// Saves the page as text, as in linear mode.
  private mutating func save(to path: String) -> [ConsoleEffect] {
    var screen = top
    let text = screen.lines(surroundings).map(\.text).joined(separator: "\n") + "\n"
    return path.trimmed == "." ? run(External.save(text, named: "page.txt"), from: 0) : write(text, to: path)
  }

  /// Only the user can read the file: a page or a log may hold what others must not see.
  func write(_ text: String, to path: String) -> [ConsoleEffect] {
    let environment = environment
    return [
      .perform {
        await environment.onThread {
          let files = environment.files
          return
            switch Result(
              doing: tr("writing \(path)"),
              { try files.using([path], writes: true) { try files.write(Secret(text), to: path) } })
          {
          case .success(let result): .note(tr("wrote \(path)") + result.note.prefixed(". "), isProblem: false)
          case .failure(let error): .note(error.message + error.advice.prefixed("; "), isProblem: true)
          }
        }
      }
    ]
  }
}
