package import EaselModel

/// What is wrong with a cluster or a host, and what repairs it. A function of a snapshot: it asks no host.
package struct Diagnosis: Encodable, Sendable {
  package struct Entry: Encodable, Sendable {
    package let cause: Finding.Cause
    package let severity: Finding.Severity
    package let summary: String
    package let hosts: [String]
    package let since: Timestamp?
    package let evidence: [String]
    package let command: String
    package let advice: String
    /// The commands in the advice that are for this site; nil if there are none.
    package let commands: [String]?
    /// What the command submits; nil if it is not a single change of Easel's.
    package let intent: Intent?
    /// All that would work now, cheapest first. The advised one is among them.
    package let remedies: [Option]
    /// What `--item` takes for its differences; nil if it has none.
    package let items: [String]?
    /// When the site acts on it, and how to prevent that; nil outside a cluster on hosts.
    package let automation: [String]?

    private enum CodingKeys: CodingKey {
      case cause, severity, summary, hosts, since, evidence, command, advice, commands, remedies, items, automation
    }
  }

  /// One way to repair a finding.
  package struct Option: Encodable, Sendable {
    package let command: String
    package let advice: String
    /// What the command submits; nil if it is not a single change of Easel's.
    package let intent: Intent?

    private enum CodingKeys: CodingKey { case command, advice }
  }

  package let kind = "Diagnosis"
  /// One of them is set; both for a member.
  package let cluster: String?
  package let host: String?
  package let simulated: Bool
  package let observedAt: Timestamp?
  /// The operation that is changing the cluster, which can explain findings.
  package let operation: String?
  package private(set) var healthy: Bool
  /// The most severe first.
  package private(set) var findings: [Entry]
  /// What was shown to work, a sentence each.
  package private(set) var verified: [String]
  /// What Easel does not see of a cluster, a sentence each; nil for nothing.
  package let limits: [String]?

  package init(of cluster: Cluster, in site: SiteSnapshot) {
    // No repair of the cluster depends on it, and the overview has a row for each of its hosts.
    let second = Finding.secondCluster(among: site.hosts, of: cluster.uid)
    self.init(cluster, nil, [second].compactMap(\.self) + Self.findings(of: cluster, in: site), site)
  }

  package init(of host: Host, in site: SiteSnapshot) {
    guard let cluster = host.status.cluster.flatMap({ site.clusters.first(named: $0) }) else {
      let own = HostDiagnosis(
        host: site.current(host), now: site.now, knownHosts: site.knownHosts,
        isSiteCutOff: site.hosts.count > 1 && site.reachesNoHost)
      self.init(nil, host, own.freeHostFindings, site)
      return
    }
    self.init(
      cluster, host,
      Self.findings(of: cluster, in: site).filter {
        $0.hosts.contains(host.name) || $0.cause == .notObserved && $0.hosts.isEmpty
      }, site)
  }

  private init(_ cluster: Cluster?, _ host: Host?, _ found: [Finding], _ site: SiteSnapshot) {
    (self.cluster, self.host, simulated) = (cluster?.name, host?.name, site.site.spec.simulation != nil)
    observedAt = cluster.map(site.observedAt) ?? host.flatMap(site.lastSeen)
    let open = site.operations.active(on: cluster?.uid)
    verified = host == nil ? cluster.map { Self.evidence(of: $0, in: site) } ?? [] : []
    let unchecked = cluster?.spec.runsCheckPods == false ? ["no test pod runs, as the check's pods are turned off"] : []
    limits = host == nil ? ((cluster?.status.watch?.limits ?? []) + unchecked).nilIfEmpty : nil
    let own = open ?? site.operations.of(host?.uid).first { !$0.status.phase.isFinal }
    let stuck = own.flatMap { OperationDiagnosis(operation: $0, site: site).finding }
    // After the causes, which it may be waiting for.
    let all =
      found.filter { $0.severity != .notice } + [stuck].compactMap(\.self) + found.filter { $0.severity == .notice }
    (operation, healthy) = (open?.name, all.isEmpty)
    let schedule = cluster.map { cluster in
      RepairSchedule(cluster, machines: site.machines.of(cluster.uid), in: site)
    }
    findings = all.map { finding in
      let usable = Self.remedies(for: finding, of: cluster, in: site, during: open)
      let remedy = usable[0]
      return Entry(
        cause: finding.cause, severity: finding.severity, summary: finding.summary, hosts: finding.hosts,
        since: finding.since,
        evidence: finding.evidence, command: remedy.command, advice: remedy.advice.text,
        commands: remedy.advice.commands.isEmpty ? nil : remedy.advice.commands, intent: remedy.intent,
        remedies: Self.options(usable), items: finding.defects.filter(\.kind.isDrift).map(\.item).nilIfEmpty,
        automation: cluster?.isWatched == true ? nil : schedule?.forecast(of: finding).nilIfEmpty)
    }
  }

  /// A site that cannot write has not polled, so nothing is known to work.
  package mutating func noteUnwritableSite(_ error: EaselError) {
    let option = Option(
      command: "easel doctor", advice: "shows the details; free space on that disk first", intent: nil)
    let entry = Entry(
      cause: .diskFull, severity: .critical, summary: "the site cannot write its state, so it observes nothing",
      hosts: [],
      since: nil, evidence: [error.message, "other findings are from the last observation"], command: option.command,
      advice: option.advice, commands: nil, intent: nil, remedies: [option], items: nil, automation: nil)
    findings.insert(entry, at: 0)
    healthy = false
    verified = []
  }

  /// The cheapest first.
  static func options(_ usable: [Remedy]) -> [Option] {
    let all = (usable + usable.flatMap(\.alternatives)).enumerated().sorted {
      ($0.element.cost, $0.offset) < ($1.element.cost, $1.offset)
    }
    // One check is as good as another.
    var listed: Set<String> = []
    return all.map(\.element).filter {
      listed.insert($0.command.hasPrefix("easel diagnose") ? "" : $0.command).inserted
    }
    .map { Option(command: $0.command, advice: $0.brief ?? $0.advice.text, intent: $0.intent) }
  }

  private static func findings(of cluster: Cluster, in site: SiteSnapshot) -> [Finding] {
    var found = findings(of: cluster, machines: site.machines.of(cluster.uid), in: site)
    let end = found.firstIndex { $0.severity == .notice } ?? found.endIndex
    found.insert(contentsOf: CertificateDiagnosis(cluster: cluster, now: site.now).expiring, at: end)
    return found
  }

  /// Without their remedies, which are costly to check. The most severe first.
  package static func findings(of cluster: Cluster, machines: [Machine], in site: SiteSnapshot) -> [Finding] {
    let others = ClusterDiagnosis(cluster: cluster, machines: machines, site: site).findings
    var found = DefectDiagnosis(cluster: cluster, machines: machines, site: site)?.completing(others) ?? others
    found += ServiceDiagnosis(cluster: cluster, site: site).findings(beside: found)
    found += VolumeDiagnosis(cluster: cluster, machines: machines, site: site).findings
    if found.contains(where: { $0.cause == .noAccess }),
      site.operations.active(on: cluster.uid)?.spec.verb == .releaseCluster
    {
      // That operation uninstalls the agents.
      found.removeAll { $0.cause == .noAccess }
    }
    return Finding.Severity.allCases.flatMap { severity in found.filter { $0.severity == severity } }
  }

  /// Whether a host that responds has a problem that no condition of its cluster shows.
  package static func hasProblem(_ host: Host) -> Bool { HostDiagnosis.hasProblem(host) }

  /// Admission is asked, so that the commands work in this very situation. In order of preference, and never empty.
  static func remedies(for finding: Finding, of cluster: Cluster?, in site: SiteSnapshot, during open: Operation?)
    -> [Remedy]
  {
    func isAdmitted(_ intent: Intent, _ site: SiteSnapshot) -> Bool {
      (try? Admission.admit(intent, as: Actor(name: ""), in: site, now: site.now, newUID: { "diagnosis" })) != nil
    }
    let usable = finding.remedies.compactMap { remedy -> Remedy? in
      guard let intent = remedy.intent, !isAdmitted(intent, site) else { return remedy }
      guard let open else { return nil }
      var idle = site
      idle.operations.remove(open.uid)
      guard isAdmitted(intent, idle) else { return nil }
      return open.status.phase.isMoving
        ? Remedy(
          "easel logs \(open.name) -f",
          Advice(
            "wait for this operation; if the problem remains after it: \(remedy.command)",
            commands: remedy.command.hasPrefix("easel ") ? [remedy.command] : nil))
        : Remedy("easel abort \(open.name) --wait && \(remedy.command)", remedy.advice)
    }
    if let cluster, cluster.isWatched {
      // A free host serves only a restore or a replacement.
      let rest = usable.filter { $0.command != "easel host add NAME" }
      return rest.isEmpty ? [finding.remedyByHand(in: cluster)] : rest
    }
    return usable.isEmpty
      ? [Remedy("easel events", "no command repairs this now: repair the other findings first")] : usable
  }
}
