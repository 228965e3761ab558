internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The way from a finding to the pages of its remedies.
enum RemedyPage {
  /// The plan, if a change of Easel's is the only remedy; otherwise the diagnosis.
  static func open(_ summary: String, of name: String, _ surroundings: Surroundings) -> [Request] {
    guard let site = surroundings.site, let cluster = site.cluster(name), !surroundings.isReadOnly,
      let finding = Diagnosis(of: cluster, in: site.snapshot).findings.first(where: { $0.summary == summary }),
      finding.remedies.count == 1, finding.intent != nil
    else { return [.open(DiagnosisScreen(.cluster(name), selecting: summary))] }
    return requests(finding.remedies[0], for: finding, cluster: name, surroundings)
  }

  private static func words(of option: Diagnosis.Option) -> (title: String, confirm: String)? {
    guard case .run(let verb, let cluster, let machine, _)? = option.intent else { return nil }
    return WorkflowActions.words(of: verb, on: machine ?? cluster)
  }

  /// Without the command that only saves a kubeconfig for kubectl.
  private static func commandLine(of option: Diagnosis.Option) -> [String] {
    let line = CommandCall.split(option.command)
    return line.starts(with: ["easel", "kubeconfig"]) ? Array(line.split(separator: "&&").last ?? []) : line
  }

  /// The pods of the namespace in which kubectl would describe pods or read logs.
  private static func pods(for line: ArraySlice<String>, of cluster: String?) -> ClusterDetailScreen? {
    guard let cluster, line.first == "kubectl", line.contains("pods") || line.contains("logs"),
      let namespace = line.drop(while: { $0 != "-n" }).dropFirst().first
    else { return nil }
    var screen = ClusterDetailScreen(cluster, tab: "workloads")
    screen.list?.narrow(namespace.prefixed("namespace:="))
    return screen
  }

  static func label(of option: Diagnosis.Option) -> String {
    let (advice, line) = (Words.prose(option.advice), commandLine(of: option))
    if let words = words(of: option) { return "\(words.title): \(advice)" }
    let label =
      switch line.dropFirst().prefix(2) {
      case ["host", "power-on"]: tr("Power \(line[3]) on")
      case ["host", "set"]: tr("Set the new address of \(line[3]) ...")
      case ["host", "add"]: tr("Add a host ...")
      case let words where words.first == "diagnose" || line.first != "easel": advice
      default: "\(line.dropFirst().joined(separator: " ")): \(advice)"
      }
    return label.prefix(1).uppercased() + label.dropFirst()
  }

  /// A command without a page of its own gets the form of its verb.
  static func requests(
    _ option: Diagnosis.Option, for finding: Diagnosis.Entry, cluster: String?, _ surroundings: Surroundings
  ) -> [Request] {
    if let intent = option.intent {
      if surroundings.isReadOnly { return [.say(tr("read-only"), isProblem: true)] }
      let preface: [[Span]] =
        [[Span(Words.prose(finding.summary), Attention.Urgency(finding.severity).mark.style)]]
        + finding.evidence.prefix(2).map { [Span("  "), Span(Words.prose($0), .muted)] } + [
          [Span("  "), Span(Words.prose(option.advice))], [],
        ]
      let (title, confirm) = words(of: option) ?? (String(option.command.trimmingPrefix("easel ")), tr("Continue"))
      return [.open(PlanScreen(intent, title: title, confirm: confirm, tab: .clusters, preface: preface))]
    }
    // Of two commands, the finding offers the second when the first is done.
    let line = commandLine(of: option).prefix { $0 != "&&" }
    if let screen = pods(for: line, of: cluster) { return [.open(screen)] }
    let words = Array(line.dropFirst())
    guard line.first == "easel", let verb = words.first else {
      let place =
        line.first == "kubectl"
        ? tr("K on the cluster saves a kubeconfig for kubectl")
        : tr("it is for the host's own shell; on a box, set the clock in its menu")
      return [.say(tr("Easel does not run this; y copies it: \(place)"), isProblem: false)]
    }
    let (object, site) = (
      words.dropFirst(["logs", "abort", "retry"].contains(verb) ? 1 : 2).first ?? "", surroundings.site
    )
    switch (verb, words.dropFirst().first) {
    case ("diagnose", _), ("check", _):
      guard let cluster else {
        return [.say(tr("the site polls the host automatically, and this page shows the result"), isProblem: false)]
      }
      return [
        .say(tr("checking \(cluster) ..."), isProblem: false),
        .send(PollCluster(cluster: cluster, alsoSimulated: true)) {
          if case .failure(let error) = $0 { .polled(error) } else { .polled(nil) }
        },
      ]
    case ("events", _): return [.root(.events)]
    case ("describe", _): return [.open(ClusterDetailScreen(object))]
    case ("logs", _):
      let parts = object.split(separator: "/").map(String.init)
      return [
        parts.count == 2
          ? .open(HostDetailScreen(parts[0], tab: .logs, unit: parts[1])) : .open(OperationDetailScreen(object))
      ]
    case _ where surroundings.isReadOnly: return [.say(tr("read-only"), isProblem: true)]
    case ("engine", _): return [.startEngine]
    case ("abort", _), ("retry", _):
      return site?.operation(object).map {
        OperationActions.requests(ActionID(rawValue: "operation.\(verb)"), operation: $0, line: nil, surroundings)
      } ?? []
    case ("create", _): return ClusterActions.requests("cluster.create", cluster: nil, surroundings)
    case ("upgrade", _): return ClusterActions.requests("cluster.upgrade", cluster: site?.cluster(object), surroundings)
    case ("host", "set") where words.last == "IP": return site?.host(object).map { [.open(AddressScreen($0))] } ?? []
    case ("host", "add"): return HostActions.requests("host.add", hosts: [], surroundings)
    default: return Shortcut.open(words, surroundings).map { [.open($0)] } ?? []
    }
  }
}
