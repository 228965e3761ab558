internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Adds a host over SSH: first its address, then its host key, which is stored only after confirmation.
struct AddHostScreen: FormScreen {
  var form = Form([
    Field(
      "name", tr("Name"), .text(TextField("", limit: 60)),
      help: tr("The host's name in ~/.ssh/config or the DNS, also used in this site."), placeholder: "host-1",
      isPermanent: true),
    Field(
      "address", tr("Address"), .text(TextField("", limit: 260)),
      help: tr(
        "The IP address at which other cluster members reach it; if empty, the one that ssh uses."),
      placeholder: "10.0.0.11"),
    Field(
      "user", tr("User"), .text(TextField("", limit: 60)),
      help: tr(
        "The user to log in as; if empty, from your ssh configuration. Agents, jump hosts and hardware keys work."
      ),
      placeholder: "root"),
    Field("port", tr("Port"), .text(TextField("", limit: 5)), help: tr("The SSH port."), standard: "22"),
    Field(
      "privilege", tr("Root access "),
      .choice(
        Choice(
          [
            Option("root", tr("already root")), Option("sudo", tr("sudo without a password")),
            Option("sudoPassword", tr("sudo with a password"), detail: tr("asked for, never stored")),
          ], chosen: ["root"])), help: tr("How the agent gets root privileges.")),
  ])
  private var touched: Set<String> = []
  private var isAsking = false

  private var problem: EaselError?
  private var names: Set<String> = []
  /// On a simulated site, new hosts are simulated too.
  private var isSimulated = false

  var title: String { tr("Add a host") }
  var tab: RootTab { .hosts }
  var steps: FormSteps { .only(tr("continue")) }
  var draftName: String? { "add-host" }

  private var user: String { form.text(of: "user") }
  private var address: HostAddress {
    HostAddress(
      name: form.text(of: "name"), address: form.text(of: "address"), user: user.isEmpty ? nil : user,
      port: Int(form.text(of: "port")).flatMap { $0 == 22 ? nil : $0 })
  }
  /// What ssh is given.
  private var place: String { address.address.isEmpty ? address.name : address.address }

  private func spec(hostKey: String?) -> Host.Spec {
    if isSimulated { return Host.Spec(transport: .simulated, address: address.address) }
    var spec = address.spec
    spec.hostKey = hostKey
    spec.privilege = Host.Privilege(rawValue: form.text(of: "privilege")) ?? .root

    return spec
  }

  mutating func refresh(_ surroundings: Surroundings) {
    if !isSimulated, let site = surroundings.site, site.isSimulated, let new = site.snapshot.newSimulatedHosts(1).first
    {
      isSimulated = true
      form = Form(Array(form.fields.prefix(2)))
      form.fields[0].standard = new.name
      form.fields[0].help = tr("Its name in this site.")
      form.fields[1].standard = new.spec.address
      form.fields[1].help = tr("Any unused address will do: nothing connects to it.")
    }
    names = Set(surroundings.site?.snapshot.hosts.names ?? [])
  }

  mutating func validate() {
    for field in form.fields { form.setError(nil, for: field.id) }
    if !isSimulated, form.text(of: "privilege") == Host.Privilege.root.rawValue, !user.isEmpty, user != "root" {
      form.setError(tr("\(user) is not root: choose sudo"), for: "privilege")
    }
    if names.contains(form.text(of: "name")) { form.setError(tr("a host with this name already exists"), for: "name") }
    if !isSimulated, !(1...65535).contains(Int(form.text(of: "port")) ?? 0) {
      form.setError(tr("enter a port from 1 to 65535"), for: "port")
    }
    let paths = FieldPaths(fields: [
      ("metadata.name", "name"), ("spec.address", "address"), ("spec.user", "user"), ("spec.port", "port"),
    ])
    let errors = HostValidation.check(name: form.text(of: "name"), spec: spec(hostKey: nil)).filter {
      $0.field != "spec.address" || !form.text(of: "address").isEmpty
    }
    _ = paths.show(errors.map { EaselErrorText(path: $0.field ?? "", text: $0.message) }, on: &form)
    if form.text(of: "name").isEmpty { form.setError(touched.contains("name") ? tr("required") : nil, for: "name") }
  }

  mutating func touch(_ field: String) { touched.insert(field) }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "form.clear" { return startOver() }
    guard action == "form.next", !isAsking else { return [] }
    touched = Set(form.fields.map(\.id))
    validate()
    if let wrong = form.fields.first(where: { $0.error != nil }) {
      form.focus(on: wrong.id)
      return [.say(tr("fix the marked field first"), isProblem: true)]
    }
    problem = nil
    if isSimulated {
      let intent = Intent.addHost(name: form.text(of: "name"), spec: spec(hostKey: nil), labels: [:])
      let body: [[Span]] = [[Span(tr("It exists in memory only, like the rest of this site."))], []]
      return [.ask(Dialog(tr("Add a simulated host"), body: body, confirm: tr("Add it")), [.submit(ChangeSet(intent))])]
    }
    let (address, environment) = (self.address, surroundings.environment)
    if form.text(of: "privilege") == Host.Privilege.sudoPassword.rawValue {
      return addOnTerminal(address, environment)
    }
    isAsking = true
    return [.send(ScanHostKey(name: address.name, spec: address.spec), then: Reply.hostKey)]
  }

  /// A password is entered on the terminal, in the equivalent command.
  private func addOnTerminal(_ address: HostAddress, _ environment: ConsoleEnvironment) -> [Request] {
    guard !environment.isReadOnly, environment.hasTerminal else {
      return [.say(tr("add it with: \(environment.program) host add ... --ask-sudo-password"), isProblem: true)]
    }
    return [
      .effect(
        .runProgram(environment.process.addHostCommand(for: address)) { status in
          .note(
            status == 0 ? tr("added \(address.name)") : tr("\(address.name) was not added"), isProblem: status != 0)
        }), .back,
    ]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    switch reply {
    case .hostKey(.success(let key)):
      isAsking = false
      let name = form.text(of: "name")
      let body: [[Span]] = [
        [Span(tr("\(place) presents this key:"))], [], [Span("  \(key)", .accent)], [],
        [Span(tr("Compare it on the host itself: ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub"))],
        [Span(tr("Once you confirm it, any other key is refused, and Easel installs its agent."))], [],
      ]

      let intent = Intent.addHost(name: name, spec: spec(hostKey: key), labels: [:])
      let login = Request.send(ResolveHosts(names: [name], specs: [spec(hostKey: key)]), then: Reply.login)
      return [
        .ask(
          Dialog(tr("Is this \(name)?"), body: body, confirm: tr("Yes, add it")),
          [address.address.isEmpty ? login : .submit(ChangeSet(intent))])
      ]
    case .login(.success(let specs)):
      return specs.map { .submit(ChangeSet(.addHost(name: form.text(of: "name"), spec: $0, labels: [:]))) }
    case .hostKey(.failure(let error)), .login(.failure(let error)), .refused(let error):
      isAsking = false
      problem = error
    default: break
    }
    return []
  }

  private var head: String {
    isSimulated
      ? tr("A simulated host: the proposed name and address will do") : tr("A machine that you can log in to with ssh")
  }

  var plainIntro: String? { head }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    canvas.text(head, x: 1, .heading)
    let text = isAsking ? tr("Fetching the host key of \(place) ...") : problem?.description ?? ""
    form.draw(below: 2, saying: text, isProblem: problem != nil, most: 3, on: canvas)
  }
}
