internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// The page that does what an advised `easel` command does, and its name in plain words: a written page if there is one,
/// otherwise the form of the verb.
struct CommandPage {
  let title: String
  private let open: () -> [Request]

  var requests: [Request] { open() }

  private init(_ title: String, open: @escaping () -> [Request]) {
    self.title = title
    self.open = open
  }

  /// Nil for the command of another program, and for a verb that this console cannot run.
  init?(line: String, _ surroundings: Surroundings) {
    let all = CommandCall.split(line).prefix { $0 != "&&" }
    guard all.first == "easel", all.count > 1, let site = surroundings.site else { return nil }
    let words = Array(all.dropFirst())
    if let page = Self.reading(words, site, surroundings) {
      self = page
    } else if let page = Self.changing(words, site, surroundings) {
      self = surroundings.isReadOnly ? CommandPage(page.title) { [.say(tr("read-only"), isProblem: true)] } : page
    } else if let page = Self.form(words, surroundings) {
      self = page
    } else {
      return nil
    }
  }

  /// Such as `NAME`, `NAME@VERSION` or `docker.io=LOGIN-FILE`.
  private static func isPlaceholder(_ word: String) -> Bool {
    let value = word.split(separator: "=").last ?? ""
    return word.first != "-" && value.first?.isUppercase == true
      && value.allSatisfy { $0.isUppercase || "-@".contains($0) }
  }

  private static func reading(_ words: [String], _ site: SiteView, _ surroundings: Surroundings) -> CommandPage? {
    let names = words.dropFirst().prefix { !$0.hasPrefix("-") }.flatMap { $0.split(separator: "/") }.map(String.init)
    let name = names.last ?? ""
    switch (words[0], names.first) {
    case ("diagnose", "host") where site.host(name) != nil:
      return CommandPage(tr("Diagnose \(name)")) { [.open(DiagnosisScreen(.host(name)))] }
    case ("diagnose", _) where site.cluster(name) != nil:
      return CommandPage(tr("Diagnose \(name)")) { [.open(DiagnosisScreen(.cluster(name)))] }
    case ("describe", "cluster") where site.cluster(name) != nil:
      return CommandPage(tr("Open \(name)")) { [.open(ClusterDetailScreen(name))] }
    case ("describe", let type?):
      guard let screen = Shortcut.open(words, title: tr("Details of \(name)"), surroundings) else { return nil }
      return CommandPage(type == "site" ? tr("Show the site's details") : screen.title) { [.open(screen)] }
    case ("logs", let host?) where names.count == 2 && site.host(host) != nil:
      return CommandPage(tr("Read the log of \(name) on \(host)")) {
        [.open(HostDetailScreen(host, tab: .logs, unit: name))]
      }
    case ("logs", _) where site.operation(name) != nil:
      return CommandPage(tr("Open \(name)")) { [.open(OperationDetailScreen(name))] }
    case ("events", _): return CommandPage(tr("Read the events")) { [.open(RootTab.events.screen)] }
    case ("audit", "list"): return CommandPage(tr("Read the audit log")) { [.open(RootTab.audit.screen)] }
    case ("get", "hosts"): return CommandPage(tr("List the hosts")) { [.open(RootTab.hosts.screen)] }
    case ("get", "clusters"): return CommandPage(tr("List the clusters")) { [.open(RootTab.clusters.screen)] }
    case ("get", "profiles"): return CommandPage(tr("List the profiles")) { [.open(RootTab.profiles.screen)] }
    default: return nil
    }
  }

  private static func changing(_ words: [String], _ site: SiteView, _ surroundings: Surroundings) -> CommandPage? {
    let arguments = words.prefix { !$0.hasPrefix("-") }
    let options = words.dropFirst(arguments.count).filter { $0 != "--wait" }
    let name = arguments.last ?? ""
    if arguments.count == 2, let operation = site.operation(name) { return page(words, on: operation, surroundings) }
    if words[0] == "engine" { return CommandPage(tr("Start an engine")) { [.startEngine] } }
    // A written page would drop the flags and values that the advice gives.
    guard options.count == 2 * options.count(where: isPlaceholder) else { return nil }
    func onHost(_ title: String, _ action: ActionID) -> CommandPage? {
      site.host(name).map { host in CommandPage(title) { HostActions.requests(action, hosts: [host], surroundings) } }
    }
    func onCluster(_ title: String, _ action: ActionID) -> CommandPage? {
      site.cluster(name).map { cluster in
        CommandPage(title) { ClusterActions.requests(action, cluster: cluster, surroundings) }
      }
    }
    func maintenance(_ title: String, at field: String) -> CommandPage? {
      guard let cluster = site.cluster(name) else { return nil }
      return CommandPage(title) {
        var screen = ClusterSectionScreen(ClusterSection(kind: .maintenance), of: cluster)
        screen.form.focus(on: field)
        return [.open(screen)]
      }
    }
    switch (Array(arguments.prefix(2)), options.first) {
    case (["host", "add"], _):
      return CommandPage(tr("Add a host ...")) { HostActions.requests("host.add", hosts: [], surroundings) }
    case (["host", "invite"], _):
      return CommandPage(tr("Invite a host ...")) { HostActions.requests("host.invite", hosts: [], surroundings) }
    case (["host", "set"], "--address"): return onHost(tr("Set the new address of \(name) ..."), "host.set-address")
    case (["host", "reset"], nil): return onHost(tr("Reset \(name)"), "host.reset")
    case (["host", "power-on"], nil):
      return site.host(name).map { host in
        CommandPage(tr("Power \(name) on")) { [.open(HostPlanPages.powerOn([host]))] }
      }
    case (["create", "cluster"], _):
      return CommandPage(tr("Create a cluster ...")) {
        ClusterActions.requests("cluster.create", cluster: nil, surroundings)
      }
    case (["apply"], _) where options.count <= 2:
      return CommandPage(tr("Apply a file or a folder ...")) { [.open(ApplyScreen())] }
    case (["upgrade", "cluster"], _): return onCluster(tr("Upgrade \(name) ..."), "cluster.upgrade")
    case (["scale", "cluster"], _): return onCluster(tr("Scale \(name) ..."), "cluster.scale")
    case (["delete", "cluster"], nil): return onCluster(tr("Delete \(name)"), "cluster.delete")
    case (["resume", "cluster"], nil) where site.cluster(name)?.isPaused == true:
      return onCluster(tr("Resume \(name)"), "cluster.pause")
    case (["set", "cluster"], "--window"):
      return maintenance(tr("Set a window for \(name) ..."), at: "maintenance.windows")
    case (["set", "cluster"], "--patch-command"):
      return maintenance(tr("Set the patch command of \(name) ..."), at: "maintenance.patchCommand")
    default: return workflow(Array(arguments.dropLast()), on: name, site)
    }
  }

  private static func page(_ words: [String], on operation: Operation, _ surroundings: Surroundings) -> CommandPage? {
    let name = operation.name
    let titles = [
      "approve": tr("Let \(name) run now"), "retry": tr("Retry \(name)"), "abort": tr("Abort \(name)"),
      "skip": tr("Skip the stopped step of \(name)"),
    ]
    guard let title = titles[words[0]] else { return nil }
    func value(of option: String) -> String? { words.drop { $0 != option }.dropFirst().first }
    let line = value(of: "--step").map { (step: $0, item: value(of: "--item")) }
    return CommandPage(title) {
      OperationActions.requests(
        ActionID(rawValue: "operation.\(words[0])"), operation: operation, line: line, surroundings)
    }
  }

  private static func workflow(_ path: [String], on name: String, _ site: SiteView) -> CommandPage? {
    guard let command = WorkflowCommand.all.first(where: { $0.path == path }) else { return nil }
    let machine = command.subject == .cluster ? nil : site.machine(name)
    guard let cluster = site.cluster(machine?.spec.cluster.name ?? name),
      let title = WorkflowActions.words(of: command.verb, on: name)?.title
    else { return nil }
    return CommandPage(title) { WorkflowActions.open(command.verb, on: cluster, machine: machine?.name, site) }
  }

  private static func upgradeTitle(of cluster: String, _ words: [String]) -> String {
    let target = words.drop { !["--version", "--image", "--profile", "--addon-profile"].contains($0) }.dropFirst().first
    guard let target, target != "VALUE" else { return tr("Upgrade \(cluster)") }
    return tr("Upgrade \(cluster) to \(target)")
  }

  /// The verb's form, which asks for the placeholders.
  private static func form(_ advised: [String], _ surroundings: Surroundings) -> CommandPage? {
    let words = advised.map { isPlaceholder($0) ? "VALUE" : $0 == "-f" && advised[0] == "apply" ? "--file" : $0 }
    guard let command = CommandCall(words, among: surroundings.environment.commandLine?.commands ?? [])?.command
    else { return nil }
    let objects = words.dropFirst(command.path.count).prefix { !$0.hasPrefix("-") && !isPlaceholder($0) }
    // A shortcut with the same options has a more precise name than the verb.
    let options = words.filter { $0.hasPrefix("--") }
    let shortcut = Shortcut.all.first { shortcut in
      let own = CommandCall.split(shortcut.line)
      return objects.isEmpty && !options.isEmpty && own.starts(with: command.path) && options.allSatisfy(own.contains)
    }
    let subject = objects.joined(separator: " ")
    let upgrade = command.path == ["upgrade", "cluster"] ? upgradeTitle(of: subject, words) : nil
    let title =
      shortcut?.binding.help ?? upgrade
      ?? String(command.summary.prefix { $0 != ":" && $0 != ";" }) + subject.prefixed(": ")
    return CommandPage(title + (words.contains("VALUE") ? " ..." : "")) {
      Shortcut.open(words, title: title, surroundings).map { [.open($0)] } ?? []
    }
  }
}
