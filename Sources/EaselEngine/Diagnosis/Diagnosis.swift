package import EaselModel

/// What is wrong with a site, a cluster or a host, and what repairs it. A function of a snapshot: it asks no host.
package struct Diagnosis: Encodable, Sendable {
  package struct Entry: Encodable, Sendable {
    package let cause: Finding.Cause
    package let severity: Finding.Severity
    package let summary: String
    package let cluster: String?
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
      case cause, severity, summary, cluster, hosts, since, evidence, command, advice, commands, remedies, items,
        automation
    }
  }

  /// One way to repair a finding.
  package struct Option: Encodable, Sendable {
    package let command: String
    package let advice: String
    package let action: Remedy.Action

    /// What the command submits; nil if it is not a single change of Easel's.
    package var intent: Intent? { action.intent }

    /// The command for a user who reaches the site as `program`, such as `easel --state DIR`.
    package func command(for program: String) -> String {
      command.split(separator: " && ").map {
        $0.hasPrefix("easel ") ? program + $0.dropFirst("easel".count) : String($0)
      }.joined(separator: " && ")
    }

    private enum CodingKeys: CodingKey { case command, advice }
  }

  package let kind = "Diagnosis"
  /// Both are set for a member, and neither for the whole site.
  package let cluster: String?
  package let host: String?
  package let simulated: Bool
  package let observedAt: Timestamp?
  /// The operation that is changing the cluster, which can explain findings.
  package let operation: String?
  package private(set) var healthy: Bool
  /// The most severe first.
  package private(set) var findings: [Entry]
  /// What is not wrong, but easily forgotten; nil for nothing.
  package let reminders: [Entry]?
  /// What was shown to work, a sentence each.
  package private(set) var verified: [String]
  /// What Easel does not see of a cluster, a sentence each; nil for nothing.
  package private(set) var limits: [String]?

  /// The findings, and then the reminders.
  package var entries: [Entry] { findings + (reminders ?? []) }

  package init(of site: SiteSnapshot, where isIncluded: (SiteFindings.Entry) -> Bool = { _ in true }) {
    let found = SiteFindings(site)
    self.init(nil, nil, found.all.filter(isIncluded).map { Entry($0.finding, of: $0.cluster, in: site) }, site)
    limits =
      site.clusters.compactMap { cluster in
        guard found.undecided.contains(cluster.name), let operation = found.operations[cluster.uid] else { return nil }
        return "new findings of \(cluster.name) during \(operation.name); diagnose that cluster by its name"
      }.nilIfEmpty
  }

  package init(of cluster: Cluster, in site: SiteSnapshot) {
    // No repair of the cluster depends on it, and the site has a finding for each of its hosts.
    let second = Finding.secondCluster(among: site.hosts, of: cluster.uid)
    let own = Self.account(of: cluster, machines: site.machines.of(cluster.uid), in: site)
    self.init(cluster, nil, explaining: [second].compactMap(\.self) + own, site)
  }

  package init(of host: Host, in site: SiteSnapshot) {
    let own = HostDiagnosis(
      host: site.current(host), now: site.now, knownHosts: site.knownHosts, isSiteCutOff: site.isCutOff)
    let cluster = host.status.cluster.flatMap { site.clusters.first(named: $0) }
    let ofCluster = cluster.map { Self.account(of: $0, machines: site.machines.of($0.uid), in: site) } ?? []
    let asMember = ofCluster.filter { $0.hosts.contains(host.name) || $0.cause == .notObserved && $0.hosts.isEmpty }
    self.init(cluster, host, explaining: asMember + own.findings + Reminders.of(host), site)
  }

  private init(_ cluster: Cluster?, _ host: Host?, explaining found: [Finding], _ site: SiteSnapshot) {
    let open = site.operations.active(on: cluster?.uid) ?? site.operations.active(on: host?.uid)
    let stuck = open.flatMap { OperationDiagnosis(operation: $0, site: site).finding }
    // After the causes, which it may be waiting for.
    let all = (found + [stuck].compactMap(\.self)).bySeverity
    self.init(cluster, host, all.map { Entry($0, of: cluster, in: site) }, site)
  }

  private init(_ cluster: Cluster?, _ host: Host?, _ entries: [Entry], _ site: SiteSnapshot) {
    self.cluster = cluster?.name
    self.host = host?.name
    simulated = site.site.spec.simulation != nil
    observedAt =
      cluster.map(site.observedAt) ?? host.map(site.lastSeen) ?? site.clusters.compactMap(site.observedAt).min()
    operation = site.operations.active(on: cluster?.uid)?.name
    verified = host == nil ? cluster.map { Self.evidence(of: $0, in: site) } ?? [] : []
    let unchecked = cluster?.spec.runsCheckPods == false ? ["no test pod runs, as the check's pods are turned off"] : []
    limits = host == nil ? ((cluster?.status.watch?.limits ?? []) + unchecked).nilIfEmpty : nil
    findings = entries.filter { $0.cause != .reminder }
    reminders = entries.filter { $0.cause == .reminder }.nilIfEmpty
    healthy = findings.isEmpty
  }

  /// A site that cannot write has not polled, so nothing is known to work.
  package mutating func noteUnwritableSite(_ error: EaselError, in site: SiteSnapshot) {
    findings.insert(Entry(.unwritableSite(error), of: nil, in: site), at: 0)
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
      listed.insert($0.action.isCheck ? "" : $0.command).inserted
    }
    .map { Option(command: $0.command, advice: $0.brief ?? $0.advice.text, action: $0.action) }
  }

  /// All that people are told about a cluster, the most severe first.
  static func account(of cluster: Cluster, machines: [Machine], in site: SiteSnapshot) -> [Finding] {
    var found = findings(of: cluster, machines: machines, in: site).notingQuorumRisk(in: cluster, machines: machines)
    found += CertificateDiagnosis(cluster: cluster, now: site.now).expiring
    return found.bySeverity + Reminders.of(cluster, machines: machines, beside: found, in: site)
  }

  /// What fails now, and what a repair starts from. The most severe first.
  static func findings(of cluster: Cluster, machines: [Machine], in site: SiteSnapshot) -> [Finding] {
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
    return found.bySeverity
  }

  /// Admission is asked, so that the commands work in this very situation. In order of preference, and never empty.
  static func remedies(for finding: Finding, of cluster: Cluster?, in site: SiteSnapshot) -> [Remedy] {
    let open = site.operations.active(on: cluster?.uid)
    func isAdmitted(_ intent: Intent, _ site: SiteSnapshot) -> Bool {
      (try? Admission.admit(intent, as: Actor(name: ""), in: site, now: site.now, newUID: { "diagnosis" })) != nil
    }
    let usable = finding.remedies.compactMap { remedy -> Remedy? in
      guard let intent = remedy.intent, !isAdmitted(intent, site) else { return remedy }
      guard let open else { return nil }
      var idle = site
      idle.operations.remove(open.uid)
      guard isAdmitted(intent, idle) else { return nil }
      let first = open.status.phase.isMoving ? "wait for" : "finish"
      // A notice is not worth giving up an operation.
      return open.status.phase.isMoving || finding.severity == .notice
        ? Remedy(
          easel: "logs \(open.name) -f",
          Advice(
            "\(first) this operation; if the problem remains after it: \(remedy.command)",
            commands: [remedy.command]))
        : Remedy(
          .abort(operation: open.name), "easel abort \(open.name) --wait && \(remedy.command)", remedy.advice,
          cost: remedy.cost)
    }
    if let cluster, cluster.isWatched {
      // A free host serves only a restore or a replacement.
      let rest = usable.filter { $0.action != .addHost }
      return rest.isEmpty ? [finding.remedyByHand(in: cluster)] : rest
    }
    return usable.isEmpty
      ? [Remedy(easel: "events", "no command repairs this now: repair the other findings first")] : usable
  }
}

extension Diagnosis.Entry {
  package init(_ finding: Finding, of cluster: Cluster?, in site: SiteSnapshot) {
    let usable = Diagnosis.remedies(for: finding, of: cluster, in: site)
    let advised = usable[0]
    let schedule = cluster.flatMap { cluster in
      cluster.isWatched || finding.cause == .reminder
        ? nil : RepairSchedule(cluster, machines: site.machines.of(cluster.uid), in: site)
    }
    self.init(
      cause: finding.cause, severity: finding.severity, summary: finding.summary, cluster: cluster?.name,
      hosts: finding.hosts,
      since: finding.since, evidence: finding.evidence, command: advised.command, advice: advised.advice.text,
      commands: advised.advice.commands.nilIfEmpty, intent: advised.intent, remedies: Diagnosis.options(usable),
      items: finding.defects.filter(\.kind.isDrift).map(\.item).nilIfEmpty,
      automation: schedule?.forecast(of: finding).nilIfEmpty)
  }
}

extension Finding {
  /// Only a client can find this, as the site records nothing.
  package static func unwritableSite(_ error: EaselError) -> Finding {
    Finding(
      cause: .diskFull, severity: .critical, summary: "the site cannot write its state, so it observes nothing",
      evidence: [error.message, "other findings are from the last observation"],
      remedies: [Remedy(easel: "doctor", "shows the details; free space on that disk first")])
  }
}
