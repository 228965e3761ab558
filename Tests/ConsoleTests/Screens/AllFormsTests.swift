import EaselAppliance
import EaselClusterAPI
import EaselModel
import EaselSimulation
import EaselTerminal
import Testing

@testable import EaselCLI
@testable import EaselConsole

/// Walks the forms of all verbs, of all shortcuts, and the written ones.
struct AllFormsTests {
  private static let runner = EmbeddedCommandLine(site: SiteSession())
  /// The words in capitals that the help uses for values, except for those that are also ordinary terms.
  private static let placeholders: Set<Substring> = {
    func walk(_ command: CommandDefinition) -> [String] {
      command.arguments.map(\.name) + command.options.compactMap(\.value) + command.subcommands.flatMap(walk)
    }
    let words = walk(rootCommand).flatMap { $0.split { !$0.isLetter } }.filter { $0.allSatisfy(\.isUppercase) }
    return Set(words).subtracting(["URL", "IP", "ID", "CIDR", "SHA"])
  }()

  private func check(_ form: Form, _ place: String, heading: String = "") {
    var texts = [heading]
    for field in form.fields {
      let isName = field.label.first?.isUppercase != true && field.id.hasSuffix(field.label)
      #expect(!isName, "\(place): the label \(field.label)")
      #expect(!["URL", "IP", "ID", "CIDR"].contains(field.placeholder), "\(place): \(field.label)")
      texts += [field.label, field.help, field.placeholder, field.standard, field.emptyText]
      if case .choice(let choice) = field.value { texts += choice.options.map(\.label) }
    }
    let wrong = texts.filter { text in
      text.contains("--") || text == "not set"
        || text.split { !$0.isLetter && !$0.isNumber && $0 != "-" }.contains(where: Self.placeholders.contains)
    }
    #expect(wrong == [], "\(place)")
    var moved = form
    var random = RandomSource(seed: 2)
    for _ in 0..<60 {
      _ = moved.handle([Key.down, .down, .down, .up, .tab, .backTab].randomElement(using: &random) ?? .down)
    }
    #expect(moved.fields.map(\.text) == form.fields.map(\.text), "\(place): moving has changed a value")
  }

  private func surroundings() async -> Surroundings {
    let player = Player(FrozenSite(Fixture.site)) { $0.commandLine = Self.runner }
    await player.user.settle()
    return player.user.app.surroundings
  }

  @Test func `the form of each verb has labels and examples that the verb accepts`() async throws {
    let surroundings = await surroundings()
    for command in Self.runner.commands where !command.parameters.isEmpty {
      var screen = CommandScreen(CommandCall(command))
      _ = screen.begin(surroundings)
      check(screen.input.form, command.name, heading: screen.heading)
      #expect(Set(command.parameters.map(\.label)).count == command.parameters.count, "\(command.name)")
      for parameter in command.parameters where parameter.form != .flag && parameter.choices.isEmpty {
        #expect(!parameter.example.isEmpty, "\(command.name) \(parameter.name)")
        try parameter.check([parameter.example])
      }
    }
    #expect(Command.readingVerbs.union(Command.planningVerbs).subtracting(Self.runner.commands.map(\.name)) == [])
  }

  @Test func `the form of each shortcut has a heading of its own, and no change starts without a review`() async throws
  {
    let surroundings = await surroundings()
    for shortcut in Shortcut.all {
      let words = shortcut.line.replacing("{name}", with: "edge").split(separator: " ").map(String.init)
      var screen = try #require(Shortcut.open(words, title: shortcut.binding.help, surroundings))
      guard screen.hasForm else { continue }
      _ = screen.begin(surroundings)
      check(screen.input.form, shortcut.line, heading: screen.head.map(\.plainText).joined(separator: " "))
      #expect(screen.heading == shortcut.binding.help)
      let positions = screen.input.form.fields.compactMap { words.firstIndex(of: "--" + $0.id) }
      #expect(positions == positions.sorted(), "\(shortcut.line)")
      guard screen.call.command.effect == .changes else { continue }
      for field in screen.input.form.fields {
        if screen.takesText { screen.paste(field.placeholder) } else { _ = screen.handle(.space, surroundings) }
        _ = screen.handle(.tab, surroundings)
      }
      _ = screen.perform("form.next", surroundings)
      #expect(screen.review?.isConfirmFocused == false && screen.session == nil, "\(shortcut.line)")
    }
  }

  @Test func `the written forms keep the same rules`() async throws {
    let surroundings = await surroundings()
    let site = try #require(surroundings.site)
    let cluster = try #require(site.cluster("edge"))
    var titles: Set<String> = []
    func visit(_ screen: any ConsoleScreen) {
      if let form = screen.plainForm, titles.insert(screen.title).inserted { check(form, screen.title) }
    }
    let actions = Set(KeyBook.screens.flatMap(\.bindings).map(\.action))
    for var page in RootTab.allCases.map(\.screen) + [
      ClusterDetailScreen("edge"), HostDetailScreen("sim-2"), StartScreen(),
    ] {
      page.refresh(surroundings)
      for binding in page.keyMap.bindings {
        var copy = page
        for case .open(let screen) in copy.perform(binding.action, surroundings) { visit(screen) }
      }
    }
    for action in actions {
      let requests =
        ClusterActions.requests(action, cluster: cluster, surroundings)
        + HostActions.requests(action, hosts: Array(site.snapshot.hosts.prefix(1)), surroundings)
      for case .open(let screen) in requests { visit(screen) }
    }
    for section in ClusterSection.all(of: cluster.spec) { visit(ClusterSectionScreen(section, of: cluster)) }
    visit(RequestScreen.importKubeconfig(for: "edge"))
    #expect(titles.count > 20, "\(titles)")

    for environment in [nil] + Environment.all.map(\.name) {
      var draft = WizardDraft()
      draft.name = "north"
      draft.environment.isUsed = environment != nil
      draft.environment.name = environment ?? draft.environment.name
      for step in WizardForms.titles(draft, site.snapshot).indices {
        draft.step = step
        check(
          WizardForms.form(draft, VersionOffer(surroundings), site: site.snapshot),
          "step \(step) in \(environment ?? "the site")")
      }
    }
    let box = BoxStatus()
    let forms: [BoxForm] = [
      .login(box), .user(nil, box), .key(of: .first), .newPassword(box), .restore(["a", "b"]), .fleet(box), .join,
      .dataDisk("sda", title: "Disk", box), .network(box), .links(box),
    ]
    for form in forms { check(form.fields, form.title) }
  }

  @Test func `only changed settings are sent, and an emptied one is removed`() throws {
    var site = Fixture.site.snapshot
    site.site.spec.automation.replaceAfterMinutes = 120
    site.site.spec.metricsFile = "/var/easel.prom"
    let call = try #require(CommandCall(["site", "set"], among: Self.runner.commands))
    var input = CommandForm(call, asking: nil)
    input.take(Self.runner.knownValues(of: call.command, subject: nil, in: site), adding: false)
    #expect(input.read()?.words == ["site", "set"])
    input.form.take(["replace-after": "90s", "metrics-file": ""])
    #expect(input.read()?.words == nil)
    #expect(input.form.focused?.error == "enter a time in whole minutes, such as 30m")
    input.form.take(["replace-after": "10"])
    let changed = input.read() ?? call
    #expect(changed.words == ["site", "set", "--replace-after", "10m", "--metrics-file", "none"])
    #expect(input.changes(in: changed).map { [$0.old, $0.new] } == [["2h", "10m"], ["/var/easel.prom", "no file"]])
  }

  @Test func `no review or command shows the password or the token in an address`() {
    for command in Self.runner.commands {
      for parameter in command.parameters where parameter.form != .flag {
        var call = CommandCall(command)
        call.values[parameter.name] = [
          "https://alice:hunter2@example.com/" + (parameter.takesReceivers ? "hunter2" : "")
        ]
        let screen = CommandScreen(call)
        let shown = screen.input.changes(in: call).map(\.new) + [screen.commandText]
        #expect(!shown.joined().contains("hunter2"), "\(shown)")
      }
    }
    #expect(
      Self.runner.commands.flatMap(\.parameters).filter(\.takesReceivers).map(\.name) == ["notify", "heartbeat", "to"])
  }

  @Test func `a box shows the old value beside a changed one`() {
    var status = BoxStatus()
    status.hostname = "box1"
    var form = BoxForm.network(status).fields
    _ = form.paste("till")
    let grid = Grid(size: Size(width: 80, height: 20))
    form.draw(on: grid.canvas)
    #expect(grid.text.contains("was box1"))
  }
}
