internal import EaselModel
internal import EaselTerminal

/// A page that the command line can open, or an action that it can run.
struct Destination {
  enum Action {
    case open(() -> any ConsoleScreen)
    case root(RootTab)
    /// The form of a verb of the command line.
    case command(CommandCall)
    /// An action on a cluster, by its name in the key map.
    case cluster(ActionID, String?)
    case host(ActionID, String)
    /// An action on an operation, and on one of its stopped items.
    case operation(ActionID, String, item: String?)
    case settings((inout ConsoleSettings) -> Void, said: String)
    case global(ActionID)
    /// Prompts for the argument of the verb.
    case ask(String)
    /// Saves the page to a file.
    case save(String)
    case filter(String)
    case sort(String, ascending: Bool)
  }

  /// The text to type for it.
  var words: String
  /// The description in the list of completions.
  var detail: String
  var action: Action
  var changes = false

  /// The text that Tab inserts; for `save FILE` only the verb.
  var completion: String { if case .ask(let verb) = action { verb + " " } else { words + " " } }

  /// All destinations: pages, then objects by name, then verbs.
  static func all(_ surroundings: Surroundings) -> [Destination] {
    var found: [Destination] = []
    each(surroundings) { _, make in
      if let destination = make(), surroundings.offers(destination) { found.append(destination) }
    }
    return found
  }

  /// Iterates over all destinations. With ten thousand hosts most are rejected by their words, so the rest of a
  /// destination is created only on demand; nil if it has no effect in the current state.
  static func each(_ surroundings: Surroundings, _ take: Taker) {
    func plain(_ phrase: Phrase, _ detail: String, _ action: Action, changes: Bool = false) {
      take(phrase) { Destination(words: phrase.text, detail: detail, action: action, changes: changes) }
    }
    if let site = surroundings.site {
      for tab in RootTab.shown(site) { plain(Phrase(tab.rawValue), tr("tab"), .root(tab)) }
      if !RootTab.shown(site).contains(.accounts) {
        plain(Phrase(RootTab.accounts.rawValue), tr("for clusters in clouds and data centres"), .root(.accounts))
      }
      for cluster in site.snapshot.clusters { clusters(cluster, take) }
      for host in site.snapshot.hosts { hosts(host, site, take) }
      for operation in site.snapshot.operations { operations(operation, take) }
      for machine in site.snapshot.machines { machines(machine, site, take) }
      plain(Phrase("create", "cluster"), tr("wizard"), .cluster("cluster.create", nil), changes: true)
      plain(Phrase("apply", "FILE"), tr("definitions from a file"), .ask("apply"), changes: true)
      for profile in site.snapshot.profiles {
        plain(
          Phrase("profile", profile.name), profile.spec.version,
          .open { ProfileDetailScreen(profile.name) })
      }
      plain(Phrase("add", "host"), tr("over SSH"), .host("host.add", ""), changes: true)
      plain(
        Phrase("invite", "host"), tr("a box, or a host that dials the site"), .host("host.invite", ""), changes: true)
    }
    for name in surroundings.environment.preferences.themeNames {
      plain(Phrase("theme", name), tr("colours"), .settings({ $0.theme = name }, said: tr("theme \(name)")))
    }
    for display in TimeDisplay.allCases {
      plain(
        Phrase("time", display.rawValue), tr("time display"),
        .settings({ $0.time = display }, said: tr("times in \(SettingRows.words(display))")))
    }
    plain(Phrase("save", "FILE"), tr("this page as text"), .ask("save"))
    plain(Phrase("filter", "TEXT"), tr("this list"), .ask("filter"))
    plain(Phrase("sort", "COLUMN"), tr("this list; add down to reverse the order"), .ask("sort"))
    let globals: [(String, ActionID, String)] = [
      ("help", "help", tr("this screen")), ("commands", "commands", tr("this session's changes")),
      ("mouse", "mouse", tr("on or off")), ("copy", "copy", tr("this page")),
      ("budget", "budget", tr("cost of each repaint")), ("quit", "quit", tr("operations continue")),
    ]
    for (word, action, detail) in globals { plain(Phrase(word), detail, .global(action)) }
    guard surroundings.site != nil || surroundings.environment.fleet != nil else { return }
    for command in surroundings.environment.commandLine?.commands ?? [] where !ownPages.contains(command.name) {
      let words = command.path + ["", ""]
      plain(Phrase(words[0], words[1], words[2]), command.summary, .command(CommandCall(command)))
    }
  }

  /// The verbs whose words open a page of the console's own. Their forms are under All commands.
  private static let ownPages: Set = ["create cluster", "apply", "events"]

  /// Receives the words of a destination and a closure that creates it.
  typealias Taker = (Phrase, () -> Destination?) -> Void

  private static func clusters(_ cluster: Cluster, _ take: Taker) {
    let name = cluster.name
    take(Phrase("cluster", name)) {
      Destination(
        words: "cluster \(name)", detail: cluster.statusPhrase.text, action: .open { ClusterDetailScreen(name) })
    }
    for tab in ClusterDetailScreen.Tab.allCases.dropFirst() {
      take(Phrase("cluster", name, tab.rawValue)) {
        Destination(
          words: "cluster \(name) \(tab.rawValue)", detail: "",
          action: .open { ClusterDetailScreen(name, tab: tab.rawValue) })
      }
    }
    take(Phrase("pods", name)) {
      Destination(
        words: "pods \(name)", detail: tr("its workloads"),
        action: .open { ClusterDetailScreen(name, tab: "workloads") })
    }
    for verb in ObjectVerb.cluster {
      take(Phrase(verb.word, name)) { verb.destination(name, .cluster(verb.action, name)) }
    }
  }

  private static func hosts(_ host: Host, _ site: SiteView, _ take: Taker) {
    let name = host.name
    take(Phrase("host", name)) {
      Destination(
        words: "host \(name)", detail: site.statusPhrase(of: host).text,
        action: .open { HostDetailScreen(name) })
    }
    take(Phrase("network", name)) {
      Destination(
        words: "network \(name)", detail: tr("check its gateway, DNS, time and peers"),
        action: .open { HostDetailScreen(name, tab: .network) })
    }
    take(Phrase("units", name)) {
      Destination(
        words: "units \(name)", detail: tr("what runs on it"), action: .open { HostDetailScreen(name, tab: .units) })
    }
    func act(_ verb: ObjectVerb, _ object: String) {
      take(Phrase(verb.word, object)) {
        HostActions.offers(verb.action, host) ? verb.destination(object, .host(verb.action, name)) : nil
      }
    }
    for verb in ObjectVerb.host { act(verb, name) }
    // A node can also be found by its machine's name.
    guard let machine = host.status.machine, machine != name else { return }
    for verb in ObjectVerb.host where ObjectVerb.ofNodes.contains(verb.action) { act(verb, machine) }
  }

  private static func operations(_ operation: Operation, _ take: Taker) {
    let name = operation.name
    take(Phrase("operation", name)) {
      Destination(
        words: "operation \(name)", detail: Words.word(operation.status.phase),
        action: .open { OperationDetailScreen(name) })
    }
    for verb in ObjectVerb.operation where OperationActions.offers(verb.action, operation) {
      guard verb.action == "operation.skip" else {
        take(Phrase(verb.word, name)) { verb.destination(name, .operation(verb.action, name, item: nil)) }
        continue
      }
      let stopped = operation.status.steps.filter { $0.state == .stopped }.flatMap(\.items)
        .filter { $0.state == .stopped }
      for item in stopped {
        take(Phrase(verb.word, name, item.name)) {
          verb.destination("\(name) \(item.name)", .operation(verb.action, name, item: item.name))
        }
      }
    }
  }

  private static func machines(_ machine: Machine, _ site: SiteView, _ take: Taker) {
    let name = machine.name
    for verb in ObjectVerb.machine {
      take(Phrase(verb.word, name)) {
        if verb.action == "node.replace" {
          return site.cluster(machine.spec.cluster.name).flatMap { ReplaceMachinePage.page(machine, of: $0, site) }
            .map { page in verb.destination(name, .open { page }) }
        }
        return verb.destination(name, .open { RemoveMachinePage.page(machine, of: machine.spec.cluster.name) })
      }
    }
  }

  /// A verb on an object for which it has no effect now: it explains why.
  private static func refused(_ word: String, _ name: String, _ site: SiteView) -> Destination? {
    if let verb = ObjectVerb.cluster.first(where: { $0.word == word }), site.cluster(name) != nil {
      return verb.destination(name, .cluster(verb.action, name))
    }
    if let verb = ObjectVerb.operation.first(where: { $0.word == word }), site.operation(name) != nil {
      return verb.destination(name, .operation(verb.action, name, item: nil))
    }
    // A node can also be found by its machine's name.
    let host = site.host(name) ?? (word == "remove" ? nil : site.machine(name)?.host.flatMap { site.host($0.name) })
    if let verb = ObjectVerb.host.first(where: { $0.word == word }), let host {
      return verb.destination(name, .host(verb.action, host.name))
    }
    return nil
  }

  /// The text without the words of the shell command: `easel delete cluster edge` becomes `delete edge`, and `host
  /// reboot lab1` becomes `reboot lab1`.
  static func brief(_ text: String) -> String {
    var words = text.split(separator: " ").map(String.init)
    if words.first == "easel" { words.removeFirst() }
    guard words.count > 2 else { return words.count > 0 ? words.joined(separator: " ") : text }
    let kinds: Set = ["cluster", "host", "machine", "node", "operation"]
    let verbs = ObjectVerb.cluster + ObjectVerb.host + ObjectVerb.operation + ObjectVerb.machine
    func isVerb(_ word: String) -> Bool { verbs.contains { $0.word == word } }
    if kinds.contains(words[1]), isVerb(words[0]) {
      words.remove(at: 1)
    } else if kinds.contains(words[0]), isVerb(words[1]) {
      words.remove(at: 0)
    } else {
      return text
    }
    return words.joined(separator: " ")
  }

  /// Any command as it is typed in a shell, if its words mean nothing else here.
  static func command(_ text: String, _ surroundings: Surroundings) -> Destination? {
    let words = Array(CommandCall.split(text).trimmingPrefix(["easel"]))
    guard surroundings.site != nil || surroundings.environment.fleet != nil,
      let call = CommandCall(words, among: surroundings.environment.commandLine?.commands ?? [])
    else { return nil }
    return Destination(words: text, detail: call.command.summary, action: .command(call))
  }

  /// A verb with a free argument: a file, a filter, a column. Nil for others.
  static func typed(_ text: String, _ surroundings: Surroundings) -> Destination? {
    let parts = text.split(separator: " ", maxSplits: 1).map(String.init)
    guard parts.count == 2 else { return nil }
    let argument = parts[1]
    switch parts[0] {
    case "save": return Destination(words: text, detail: "", action: .save(argument))
    case "copy": return Destination(words: text, detail: "", action: .save(argument))
    case "filter": return Destination(words: text, detail: "", action: .filter(argument))
    case "sort":
      let words = argument.split(separator: " ")
      let down = words.count > 1 && words.last == "down"
      let column = (down ? words.dropLast() : words[...]).joined(separator: " ")
      return Destination(words: text, detail: "", action: .sort(column, ascending: !down))
    case "apply" where surroundings.site != nil:
      return Destination(words: text, detail: "", action: .open { ApplyScreen(argument) }, changes: true)
    default: return surroundings.site.flatMap { refused(parts[0], argument, $0) }
    }
  }
}

extension Surroundings {
  /// A read-only console opens all pages and changes nothing.
  func offers(_ destination: Destination) -> Bool { !isReadOnly || !destination.changes }
}
