internal import EaselModel
internal import EaselTerminal

/// The first page when there is no site yet.
struct StartScreen: ConsoleScreen {
  private var choice = Choice(
    [
      Option(
        "simulated", tr("Try it: a simulated site"), detail: tr("no real host is touched")),
      Option("local", tr("This machine"), detail: tr("a cluster where you are now")),
      Option("ssh", tr("Hosts over SSH"), detail: tr("machines you reach with ssh")),
      Option("restore", tr("Restore a site"), detail: tr("from a backup or a copy")),
      Option("watch", tr("Watch a kubeadm cluster"), detail: tr("nothing in it changes")),
    ], chosen: ["simulated"])
  private var making = SiteMaking()

  var title: String { tr("Start") }
  var tab: RootTab { .overview }
  var keyMap: KeyMap { Self.keys }

  static let keys = KeyMap(
    "start",
    [Binding("open", [.enter], tr("Create the selected kind of site"), hint: tr("continue"), group: tr("Start"))])

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    if key == .left || key == .right { return [.say(tr("press Enter to continue"), isProblem: false)] }
    guard choice.handle(key) else { return nil }
    choice.choose()
    let label = choice.selected?.label ?? ""
    return key.typed?.isNumber == true ? [.say(tr("Enter continues with: \(label)"), isProblem: false)] : []
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard action == "open", let kind = choice.chosen.first else { return [] }
    switch kind {
    case "simulated": return [.open(SimulatedSiteScreen())]
    case "restore":
      func restore(_ path: String) -> [Request] {
        guard
          var page = Shortcut.open(
            ["site", "restore", "{path}"], title: tr("Restore a site"), path: path, surroundings)
        else { return [] }
        page.onSuccess = [.connect(then: [])]
        return [.open(page)]
      }
      return [.open(FilePicker(.input, title: tr("Choose the site backup"), then: restore))]
    case "watch": return making.requests(.toWatch, surroundings.environment)
    case "local": return making.requests(.thisMachine, surroundings.environment)
    default: return making.requests(.overSSH, surroundings.environment)
    }
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard choice.chosen.first == "watch" else {
      return making.receive(reply, then: choice.chosen.first == "ssh" ? [AddHostScreen()] : [])
    }
    let words = Shortcut.adoption.split(separator: " ").map(String.init)
    return making.receive(
      reply, then: Shortcut.open(words, title: tr("Watch a kubeadm cluster"), surroundings).map { [$0] } ?? [])
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    let body = canvas.part(canvas.bounds.inset(horizontal: min(3, canvas.width / 10)))
    var row = body.height > 10 ? 1 : 0
    row = body.text(tr("Welcome to Easel."), y: row, .title) > 0 ? row + 1 : row
    if body.height > 8 {
      row = body.paragraph(
        tr("Kubernetes clusters on machines that you own, from this terminal. What should it manage?"), y: row)
      row += 1
    }
    var shown = choice
    if body.width < 60 { for index in shown.options.indices { shown.options[index].detail = "" } }
    shown.draw(hasFocus: true, on: body.part(Rect(y: row, width: body.width, height: shown.options.count)))
    row += shown.options.count + (body.height > 10 ? 1 : 0)
    if let problem = making.problem {
      _ = body.paragraph(tr("That failed: \(problem.description)"), y: row, .critical)
    } else if body.height > row + 1 {
      _ = body.paragraph(
        tr("Enter continues; nothing is created until you confirm. q quits."), y: row, .muted)
    }
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    [PlainLine(tr("Welcome to Easel. What should it manage?"))]
      + choice.options.enumerated().map { PlainLine("\($1.label): \($1.detail)", choice: $0) }
      + (making.problem.map { [PlainLine(tr("That failed: \($0.description)"))] } ?? [])
  }
}
