internal import EaselAgentProtocol
internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// A row of what needs attention. The engine's `SiteFindings` decide what is wrong; a console adds only the pods that it watches.
struct Attention: Sendable {
  /// The page that Enter opens.
  enum Place: Sendable, Equatable {
    case cluster(String, tab: String)
    case host(String)
    /// The remedies of the finding with that summary.
    case finding(String, of: DiagnosisScreen.Target)
    case operation(String)
    case pod(Pod, cluster: String)
    case settings
    /// What a key would do.
    case action(ActionID, on: Subject?)
  }

  var severity: Finding.Severity
  /// The object's name.
  var subject: String
  var text: String
  var since: Timestamp?
  var place: Place
  var entry: SiteFindings.Entry?

  /// The key to press.
  var key: String {
    if entry?.finding.cause == .operationStopped { return tr("r retry") }
    if case .pod = place { return tr("L logs") }
    return tr("Enter")
  }

  /// The first evidence of a finding whose summary names neither its reason nor its risk.
  var reason: String {
    guard let entry,
      entry.isOfSite || entry.finding.risksQuorum || entry.finding.operation != nil
        || entry.finding.cause == .condition,
      entry.finding.cause != .noEngine
    else { return "" }
    return entry.finding.evidence.first ?? ""
  }

  static func list(_ site: SiteSnapshot) -> [Attention] {
    guard !site.isGlance else { return [] }
    return SiteFindings(site).all.map { entry in
      let finding = entry.finding
      let target: DiagnosisScreen.Target =
        entry.cluster.map { .cluster($0.name) } ?? finding.hosts.first.map { .host($0) } ?? .site
      return Attention(
        severity: finding.severity, subject: target.subject?.name ?? site.site.name, text: finding.summary,
        since: finding.since,
        place: finding.operation.map { .operation($0) } ?? .finding(finding.summary, of: target), entry: entry)
    }
  }

  /// What only a client of the site knows.
  static func list(_ details: SiteView.Details, siteName: String) -> [Attention] {
    var rows = details.monitoring.pods.sorted { $0.key < $1.key }.flatMap { failingPods(of: $0, $1) }
    if let finding = details.writeError.map(Finding.unwritableSite) {
      rows.append(
        Attention(
          severity: finding.severity, subject: siteName, text: finding.summary,
          place: .finding(finding.summary, of: .site)))
    }
    if let other = details.leader, other.build != other.siteBuild {
      let text =
        other.build.map { tr("the engine runs Easel \($0.description), this is \(other.siteBuild.description)") }
        ?? tr("the engine runs an older Easel, this is \(other.siteBuild.description)")
      rows.append(Attention(severity: .notice, subject: tr("engine"), text: text, place: .settings))
    }
    return rows
  }

  private static func failingPods(of cluster: String, _ summary: PodSummary) -> [Attention] {
    let named = summary.failing.map {
      Attention(
        severity: .warning, subject: cluster, text: $0.summary, since: $0.unreadySince,
        place: .pod($0, cluster: cluster))
    }
    guard case let rest = summary.total.failing - named.count, rest > 0 else { return named }
    let text = tr(rest, one: "\(rest) more pod fails", other: "\(rest) more pods fail")
    return named + [
      Attention(severity: .warning, subject: cluster, text: text, place: .cluster(cluster, tab: "workloads"))
    ]
  }
}

extension Finding.Severity {
  var mark: Span {
    switch self {
    case .critical: Span("!! ", .critical)
    case .warning: Span("!  ", .warning)
    case .notice: Span("i  ", .info)
    }
  }
}

extension String {
  func prefixed(_ prefix: String) -> String { isEmpty ? "" : prefix + self }
}
