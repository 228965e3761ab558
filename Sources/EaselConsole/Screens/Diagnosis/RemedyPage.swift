internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The way from a finding to the pages of its remedies.
enum RemedyPage {
  /// The remedy itself, if it is the only one and Easel can carry it out; otherwise the diagnosis.
  static func open(_ summary: String, of target: DiagnosisScreen.Target, _ surroundings: Surroundings) -> [Request] {
    guard let site = surroundings.site, !surroundings.isReadOnly,
      let finding = target.diagnosis(in: site)?.entries.first(where: { $0.summary == summary }),
      finding.remedies.count == 1, case let only = finding.remedies[0],
      only.intent != nil || only.action == .startEngine
    else { return [.open(DiagnosisScreen(target, selecting: summary))] }
    return requests(only, for: finding, surroundings)
  }

  private static func words(of option: Diagnosis.Option) -> (title: String, confirm: String)? {
    guard case .run(let verb, let cluster, let machine, _)? = option.intent else { return nil }
    return WorkflowActions.words(of: verb, on: machine ?? cluster)
  }

  /// A few words, which the advice explains.
  static func title(of option: Diagnosis.Option, _ surroundings: Surroundings) -> String {
    switch option.action {
    case .submit(.host(.powerOn, let names)): tr("Power \(names.joined(separator: ", ")) on")
    case .submit(.removeMachine(_, let name)), .submit(.removeHost(let name, _)): tr("Remove \(name)")
    case .checkAgain: tr("Check again")
    case .switchOn(let hosts): tr("Switch \(abridged(hosts, limit: 2)) on, then check")
    case .setAddress(let host): tr("Set the new address of \(host) ...")
    case .addHost: tr("Add a host ...")
    case .startEngine: tr("Start an engine")
    case .abort(let operation):
      tr("Abort \(operation), to then \(option.command.split(separator: "&& easel ").last ?? "")")
    case .readPods(let namespace): tr("Show the pods in \(namespace)")
    case .runKubectl: tr("Use kubectl")
    case .runInShell: tr("Use a shell")
    case .submit, .runEasel:
      words(of: option)?.title ?? CommandPage(line: option.command, surroundings)?.title ?? option.command
    }
  }

  static func requests(_ option: Diagnosis.Option, for finding: Diagnosis.Entry, _ surroundings: Surroundings)
    -> [Request]
  {
    func byHand(_ place: String) -> [Request] {
      [.say(tr("Easel does not run this; y copies it: \(place)"), isProblem: false)]
    }
    switch option.action {
    case .checkAgain, .switchOn: return check(finding.cluster)
    case .readPods(let namespace):
      var screen = ClusterDetailScreen(finding.cluster ?? "", tab: "workloads")
      screen.list?.narrow(namespace.prefixed("namespace:="))
      return [.open(screen)]
    case .runKubectl: return byHand(tr("K on the cluster saves a kubeconfig for kubectl"))
    case .runInShell: return byHand(tr("it is for the host's own shell; on a box, set the clock in its menu"))
    case .runEasel:
      return CommandPage(line: option.command, surroundings)?.requests ?? byHand(tr("it is for the command line"))
    case _ where surroundings.isReadOnly: return [.say(tr("read-only"), isProblem: true)]
    case .startEngine: return [.startEngine]
    case .addHost: return HostActions.requests("host.add", hosts: [], surroundings)
    case .setAddress(let name):
      return Shortcut.named("host.set-address")?.requests(for: Subject(kind: .host, name: name), surroundings) ?? []
    case .abort(let name):
      guard let operation = surroundings.site?.operation(name) else { return [] }
      return OperationActions.requests("operation.abort", operation: operation, line: nil, surroundings)
    case .submit(let intent):
      var preface = [[Span(Words.prose(finding.summary), finding.severity.mark.style)]]
      preface += finding.evidence.prefix(2).map { [Span("  "), Span(Words.prose($0), .muted)] }
      preface += [[Span("  "), Span(Words.prose(option.advice))], []]
      let confirm = words(of: option)?.confirm ?? tr("Continue")
      return [
        .open(
          PlanScreen(intent, title: title(of: option, surroundings), confirm: confirm, tab: .clusters, preface: preface)
        )
      ]
    }
  }

  private static func check(_ cluster: String?) -> [Request] {
    guard let cluster else {
      return [.say(tr("the site polls the host automatically, and this page shows the result"), isProblem: false)]
    }
    return [
      .say(tr("checking \(cluster) ..."), isProblem: false),
      .send(PollCluster(cluster: cluster, alsoSimulated: true)) {
        if case .failure(let error) = $0 { .polled(error) } else { .polled(nil) }
      },
    ]
  }
}
