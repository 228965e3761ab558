internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Shows the code of a new invitation, and the hosts that wait to be accepted.
struct InviteScreen: ConsoleScreen {
  private var issued: IssuedInvitation?
  private var invitations: [Invitation] = []
  private var pending: [Registration] = []
  private var selected = 0
  private var problem: EaselError?
  private var isAsking = false
  private var ticks = 0

  var title: String { tr("Invite hosts") }
  var tab: RootTab { .hosts }
  var keyMap: KeyMap { Self.keys }
  var isFlow: Bool { true }
  var wantsTicks: Bool { true }

  static let keys = KeyMap(
    "invite",
    [
      Binding("open", [.enter], tr("Accept the selected host"), hint: tr("accept"), group: tr("Invitation")),
      Binding(
        "invite.new", [.character("c")], tr("Create an invitation for one host"), hint: tr("new code"),
        group: tr("Invitation"),
        changes: true),
      Binding(
        "invite.reject", [.character("D")], tr("Reject the selected host"), hint: tr("reject"), group: tr("Invitation"),
        changes: true),
      Binding(
        "invite.copy", [.character("y")], tr("Copy the line for any other Linux"), hint: tr("copy line"),
        group: tr("Invitation")),
    ])

  private var registration: Registration? { pending.dropFirst(selected).first }

  func offers(_ action: ActionID) -> Bool {
    action == "invite.new" || (action == "invite.copy" ? issued != nil : registration != nil)
  }
  func actsOnRow(_ action: ActionID) -> Bool { action == "open" || action == "invite.reject" }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    defer { ticks += 1 }
    guard ticks % 4 == 0, !isAsking else { return [] }
    isAsking = true
    return [Self.ask()]
  }

  /// Runs a request, then reads the invitations.
  private static func ask(_ request: @escaping @Sendable (any SiteClient) throws -> IssuedInvitation? = { _ in nil })
    -> Request
  {
    .run({ (try request($0.client), try $0.client.send(ListInvitations())) }, then: Reply.invitations)
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    switch reply {
    case .acceptance(.success(let intent)):
      return [
        .open(PlanScreen(intent, title: tr("Accept \(registration?.name ?? "")"), confirm: tr("Accept"), tab: tab))
      ]
    case .acceptance(.failure(let error)): return [.say(error.description, isProblem: true)]
    default: break
    }
    guard case .invitations(let result) = reply else { return [] }
    isAsking = false
    switch result {
    case .success(let answer): (issued, invitations) = (answer.issued ?? issued, answer.all)
    case .failure(let error): problem = error
    }
    refresh(surroundings)
    return []
  }

  mutating func refresh(_ surroundings: Surroundings) {
    let key = registration?.key
    pending = surroundings.site.map { invitations.pending(in: $0.snapshot) } ?? []
    selected = pending.firstIndex { $0.key == key } ?? 0
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    guard key == .up || key == .down || key == .home else { return nil }
    selected = key == .home ? 0 : max(0, min(pending.count - 1, selected + (key == .up ? -1 : 1)))
    return []
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    problem = nil
    if action == "invite.new" { return [Self.ask { try $0.send(Invite()) }] }
    if action == "invite.copy", let issued {
      return External.copy(issued.command)
    }
    guard let registration else {
      return [.say(tr("no host is waiting"), isProblem: false)]
    }
    guard action == "invite.reject" else { return [.send(PrepareAcceptance(registration), then: Reply.acceptance)] }
    let dialog = Dialog(
      tr("Reject \(registration.name)?"), body: [[Span(tr("It needs a new invitation to try again."))]],
      confirm: tr("Reject"))
    let reject = Self.ask {
      try $0.send(RejectHost(name: registration.name))
      return nil
    }
    return [.ask(dialog, [reject])]
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    let page = canvas.part(Rect(x: 1, width: canvas.width - 2, height: canvas.height))
    var y = 0
    func say(_ text: String, _ style: Style = .plain) {
      for line in CellText.wrap(text, width: max(1, page.width)) {
        page.text(line, y: y, style)
        y += 1
      }
    }
    if let issued {
      say(tr("On the box, choose Join a site and type this code. It is valid for one host and an hour."))
      say(issued.code, .accent)
      if let refusal = invitations.first(where: { $0.id == issued.id })?.refusal { say(refusal, .warning) }
    } else {
      let key = surroundings.keys.label(of: "invite.new")
      say(tr("Press \(key) for a code with which a box, or any other Linux, registers itself."))
    }
    if let problem { say(problem.description, .critical) }
    y += 1
    say(
      pending.isEmpty
        ? tr("No host is waiting.") : tr("Accept a host only if its own screen shows the same fingerprint."), .heading)
    let first = max(0, selected - max(1, (page.height - y) / 2) + 1)
    for (index, host) in pending.enumerated().dropFirst(first).prefix(max(0, page.height)) {
      if index == selected { page.put(.selected, x: 0, y: y, .selection) }
      page.text("\(host.name)  \(host.address)", x: 2, y: y, index == selected ? .selection : .plain)
      page.text(host.fingerprint, x: 4, y: y + 1, .accent)
      y += 2
    }
  }
}
