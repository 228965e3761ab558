internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// The actions on hosts, shared by the list, marked hosts and the detail page.
enum HostActions {
  static let logs = Binding(
    "host.logs", [.character("L")], tr("Live logs of its units"), hint: tr("logs"), group: tr("Inspect"))
  static let check = Binding("host.check", [.character("C")], tr("Check its network"), group: tr("Inspect"))
  static let bindings = own + Shortcut.bindings(of: .host)

  private static let own = [
    logs,
    Binding(
      "host.maintenance", [.character("m")], tr("Maintenance on or off"),
      changes: true),
    Binding("host.cordon", [.character("x")], tr("Cordon its node"), changes: true),
    Binding("host.uncordon", [.character("X")], tr("Uncordon its node"), changes: true),
    Binding(
      "host.drain", [.character("d")], tr("Drain its node"), changes: true),
    Binding("host.reboot", [.character("b")], tr("Reboot it"), hint: tr("reboot"), changes: true),
    Binding(
      "host.shutdown", [.character("P")], tr("Shut it down, or power on a simulated host"), changes: true),
    Binding(
      "host.reset", [.character("Z")], tr("Reset it: remove what a cluster left on a free host"),
      changes: true),
    Binding(
      "host.upgrade-agent", [.character("u")], tr("Upgrade the agent to this build"), changes: true),
    Binding("host.install-packages", [], tr("Install the packages that it lacks"), changes: true),
    Binding(
      "host.remove", [.character("D")], tr("Remove it from the site, when it is free"), changes: true
    ),
    Binding(
      "host.cluster", [.character("t")], tr("Go to its cluster")),
    Binding("host.diagnose", [.character("i")], tr("Diagnose it: causes, evidence and remedies")),
    check,
    Binding("host.operation", [.character("o")], tr("Its latest operation, or the running one of its cluster")),
    Binding(
      "host.power-off", [.character("!")], tr("Cause a failure: cut the power of a simulated host"),
      changes: true),
  ]

  /// Whether an action has an effect on a host in its current state.
  static func offers(_ action: ActionID, _ host: Host?) -> Bool {
    if action == "host.add" || action == "host.invite" || !action.rawValue.hasPrefix("host.") { return true }
    guard let host else { return false }
    switch action {
    case "host.cordon", "host.uncordon", "host.drain", "host.cluster": return host.status.machine != nil
    case "host.reset", "host.remove": return host.status.cluster == nil
    case "host.reboot": return host.status.absence == nil
    case "host.factory-reset": return host.appliance != nil
    case "host.trust", "host.install-key": return host.spec.transport == .ssh
    case "host.power-off": return host.spec.transport == .simulated && host.status.phase == .ready
    // Easel can power on only simulated hosts.
    case "host.shutdown": return !host.isOff || host.canBePoweredOn
    // A host that is off has no live log.
    case "host.logs": return !host.isOff
    default: return true
    }
  }

  /// The hint for the key if it depends on the host's state.
  static func hint(_ action: ActionID, _ host: Host?) -> String? {
    action == "host.shutdown" && (host?.isOff == true || host?.canBePoweredOn == true) ? tr("power on") : nil
  }

  static func requests(_ action: ActionID, hosts: [Host], _ surroundings: Surroundings) -> [Request] {
    if action == "host.add" { return [.open(AddHostScreen())] }
    if action == "host.invite" { return [.open(InviteScreen())] }
    guard let first = hosts.first else { return [.say(tr("no host is selected"), isProblem: false)] }
    switch action {
    case "host.maintenance": return maintenance(hosts, on: !first.spec.maintenance)
    case "host.upgrade-agent": return upgradeAgents(hosts)
    case "host.install-packages":
      let changes = ChangeSet(hosts.map { .host(.installPackages, names: [$0.name]) })
      return [
        .open(
          PlanScreen(changes, title: tr("Install packages on \(names(hosts))"), confirm: tr("Install"), tab: .hosts))
      ]
    case "host.diagnose": return [.open(DiagnosisScreen(.host(first.name)))]
    case "host.operation":
      let running = first.status.cluster.flatMap { surroundings.site?.cluster($0)?.status.operation }
      guard let name = running ?? surroundings.site?.operations(on: first.uid).first?.name else {
        return [.say(tr("\(first.name) has no operations yet"), isProblem: false)]
      }
      return [.open(OperationDetailScreen(name))]
    case "host.power-off":
      let changes = ChangeSet(hosts.map { .host(.powerOff, names: [$0.name]) })
      return [
        .open(
          PlanScreen(changes, title: tr("Cut the power of \(names(hosts))"), confirm: tr("Cut the power"), tab: .hosts))
      ]
    case "host.remove": return remove(hosts, surroundings)
    case "host.cluster":
      guard let cluster = first.status.cluster else { return [.say(tr("\(first.name) is free"), isProblem: false)] }
      return [.open(ClusterDetailScreen(cluster))]
    case "host.cordon": return nodes(.cordon, hosts, surroundings)
    case "host.uncordon": return nodes(.uncordon, hosts, surroundings)
    case "host.drain": return nodes(.drain, hosts, surroundings)
    case "host.reboot":
      if let off = hosts.first(where: \.isOff) {
        return [.say(tr("\(off.name) is shut down: it starts when it is powered on"), isProblem: false)]
      }
      return together(hosts) { [.open(HostPlanPages.reboot(hosts))] }
    case "host.shutdown":
      // The same key powers on simulated hosts.
      if hosts.allSatisfy(\.canBePoweredOn) { return together(hosts) { [.open(HostPlanPages.powerOn(hosts))] } }
      if let off = hosts.first(where: \.isOff) {
        return [
          .say(
            off.canBePoweredOn
              ? tr("\(off.name) is already shut down: mark only hosts that are on, or only hosts that are off")
              : tr("\(off.name) is already shut down; power it on at the machine"),
            isProblem: false)
        ]
      }
      return together(hosts) { [.open(HostPlanPages.shutDown(hosts))] }
    case "host.reset":
      if let member = hosts.first(where: { $0.status.cluster != nil }) {
        let machine = member.status.machine ?? ""
        return [
          .say(
            tr("\(member.name) runs \(machine): remove that machine first, which resets its host"), isProblem: true)
        ]
      }
      return together(hosts) { [.open(HostPlanPages.reset(first))] }
    case "host.logs": return [.open(HostDetailScreen(first.name, tab: .logs))]
    case "host.check": return [.open(HostDetailScreen(first.name, tab: .network))]
    default: return Shortcut.named(action)?.requests(for: Subject(kind: .host, name: first.name), surroundings) ?? []
    }
  }

  /// An operation works on members of one cluster, or on one free host.
  private static func together(_ hosts: [Host], _ requests: () -> [Request]) -> [Request] {
    let clusters = Set(hosts.map { $0.status.cluster })
    if clusters.count > 1 { return [.say(tr("mark hosts of one cluster at a time"), isProblem: true)] }
    if hosts.count > 1, clusters == [nil] { return [.say(tr("select free hosts one at a time"), isProblem: true)] }
    return requests()
  }

  static func names(_ hosts: [Host]) -> String {
    hosts.count == 1
      ? hosts[0].name
      : tr("\(hosts.count) hosts (\(hosts.prefix(4).map(\.name).joined(separator: ", "))")
        + (hosts.count > 4 ? ", ...)" : ")")
  }

  private static func maintenance(_ hosts: [Host], on: Bool) -> [Request] {
    let body: [[Span]] = [
      [
        Span(
          on
            ? tr("No new machines are placed on \(names(hosts)).")
            : tr("New machines may be placed on \(names(hosts)) again."))
      ],
      [Span(tr("Running workloads continue."))], [],
    ]
    let dialog = Dialog(
      on ? tr("Maintenance on") : tr("Maintenance off"), body: body, confirm: on ? tr("Turn on") : tr("Turn off"))
    return [.ask(dialog, hosts.map { .submit(ChangeSet(.setMaintenance(host: $0.name, on: on))) })]
  }

  private static func upgradeAgents(_ hosts: [Host]) -> [Request] {
    let body: [[Span]] = [
      [Span(tr("The agent on \(names(hosts)) is replaced by this build."))], [Span(tr("Running workloads continue."))],
      [],
    ]
    let dialog = Dialog(tr("Upgrade the agent"), body: body, confirm: tr("Upgrade"))
    return [.ask(dialog, hosts.map { .submit(ChangeSet(.host(.upgrade, names: [$0.name]))) })]
  }

  private static func remove(_ hosts: [Host], _ surroundings: Surroundings) -> [Request] {
    if let member = hosts.first(where: { $0.status.cluster != nil }) {
      let cluster = member.status.cluster ?? ""
      return [.say(tr("\(member.name) is a member of \(cluster): scale \(cluster) down first"), isProblem: true)]
    }
    let open = surroundings.site?.unfinished.first { operation in
      hosts.contains { $0.uid == operation.spec.target.uid }
    }
    if let open {
      return [
        .say(
          open.status.phase == .stopped
            ? tr("\(open.name) has stopped: abort it first, with A on its page")
            : tr("\(open.name) is changing \(open.spec.target.name): wait for it, or abort it"), isProblem: true)
      ]
    }
    let isThere = hosts.allSatisfy { $0.status.phase == .ready }
    let body: [[Span]] = [
      [Span(tr("The site removes \(names(hosts)): inventory, conditions and the pinned host key."))],
      [
        Span(
          isThere
            ? tr("Easel's agent is uninstalled; nothing else on the host changes. It can be added again.")
            : tr("A host that does not respond keeps Easel's agent. It can be added again."))
      ], [],
    ]
    let dialog = Dialog(
      tr("Remove from the site"), body: body, confirm: tr("Remove"), typedName: hosts.count == 1 ? hosts[0].name : nil)
    return [
      .ask(dialog, hosts.map { .submit(ChangeSet(.removeHost(name: $0.name, force: $0.status.phase != .ready))) })
    ]
  }

  private static func nodes(_ action: HostAction, _ hosts: [Host], _ surroundings: Surroundings) -> [Request] {
    if let free = hosts.first(where: { $0.status.machine == nil }) {
      return [.say(tr("\(free.name) is in no cluster"), isProblem: false)]
    }
    if action != .drain, let site = surroundings.site,
      hosts.allSatisfy({ site.isSurelyCordoned($0) == (action == .cordon) })
    {
      return [
        .say(
          action == .cordon
            ? hosts.count == 1 ? tr("\(hosts[0].name) is already cordoned") : tr("all of them are already cordoned")
            : hosts.count == 1 ? tr("\(hosts[0].name) is not cordoned") : tr("none of them is cordoned"),
          isProblem: false)
      ]
    }
    return together(hosts) {
      let effect =
        switch action {
        case .cordon: tr("No new pods are scheduled on \(names(hosts)); running pods stay.")
        case .uncordon: tr("New pods may be scheduled on \(names(hosts)) again.")
        default:
          tr(
            """
            The pods of \(names(hosts)) are evicted, one host after another, respecting disruption budgets; \
            the nodes are cordoned.
            """)
        }
      let title = "\(action.rawValue.prefix(1).uppercased())\(action.rawValue.dropFirst()) \(names(hosts))"
      let word = hosts.count == 1 ? title : String(title.prefix { $0 != " " })
      return [
        .ask(Dialog(title, body: [[Span(effect)], []], confirm: word), [.submit(ChangeSet(intent(action, hosts)))])
      ]
    }
  }

  /// A single host is called by its machine's name, as on the command line.
  private static func intent(_ action: HostAction, _ hosts: [Host]) -> Intent {
    guard hosts.count == 1, let cluster = hosts[0].status.cluster, let machine = hosts[0].status.machine else {
      return .host(action, names: hosts.map(\.name))
    }
    switch action {
    case .cordon: return .run(.cordonMachine, cluster: cluster, machine: machine)
    case .uncordon: return .run(.uncordonMachine, cluster: cluster, machine: machine)
    case .drain: return .run(.drainMachine, cluster: cluster, machine: machine)
    default: return .host(action, names: [hosts[0].name])
    }
  }
}
