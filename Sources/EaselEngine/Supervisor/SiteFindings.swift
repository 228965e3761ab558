package import EaselModel

/// The one account of what is wrong in a site. The console, `status`, `diagnose`, alerts, metrics, a fleet's report and automatic
/// repairs all start from it.
package struct SiteFindings {
  package struct Entry: Sendable {
    package let finding: Finding
    package let cluster: Cluster?
    let fingerprint: String
  }

  /// Their summaries name the subject, so each has its own alert. Other summaries contain numbers that change.
  private static let causesNamedBySummary: [Finding.Cause] = [
    .condition, .backupNotCopied, .deliveryFailed, .missing, .operationStopped, .operationBlocked, .operationStalled,
    .deadWebhook, .unknownMember, .keysDiffer, .providerDown, .volumeNotSaved, .volumeLost,
  ]

  /// Those that call for a person: alerts, metrics and reports have these.
  package private(set) var entries: [Entry] = []
  /// Those that are only shown: notices, and what a running operation or a starting engine may be about to end.
  private var quiet: [Entry] = []
  /// `entries` by the name of their cluster.
  package private(set) var entriesOf: [String?: [Entry]] = [:]
  /// The clusters that are being changed, are starting or were not observed. Some of their findings are unknown.
  package private(set) var undecided: Set<String> = []
  /// Of each cluster that no operation is changing.
  private(set) var faults: [UID: [Fault]] = [:]
  let machines: [UID: [Machine]]
  let operations: [UID: Operation]
  private let siteUID: UID
  private var fingerprints: Set<String> = []

  /// The most severe first. Among those, a lost quorum leads and free hosts follow the rest, each with the oldest first.
  package var all: [Entry] {
    func rank(_ entry: Entry) -> (Finding.Severity, Int, Timestamp) {
      let isOfHost = entry.cluster == nil && !entry.isOfSite
      return (
        entry.finding.severity, entry.finding.cause == .quorumLost ? 0 : isOfHost ? 2 : 1, entry.finding.since ?? .zero
      )
    }
    return (entries + quiet).sorted { rank($0) < rank($1) }
  }

  /// - Parameter freeBytes: on the disk of the state directory, if the snapshot does not say.
  package init(_ site: SiteSnapshot, freeBytes: Int64? = nil) {
    siteUID = site.site.uid
    machines = Dictionary(grouping: site.machines, by: \.spec.cluster.uid)
    operations = Dictionary(grouping: site.operations, by: \.spec.target.uid).compactMapValues {
      $0.active(on: $0[0].spec.target.uid)
    }
    let withSilentHosts = Set(site.hosts.lazy.filter { $0.status.phase == .notReady }.compactMap(\.status.cluster))
    let alerts = Dictionary(grouping: site.objects[Alert.self].filter(\.isFiring), by: \.spec.cluster)
    for cluster in site.clusters {
      let alerted = Set(alerts[cluster.name, default: []].map(\.spec.fingerprint))
      diagnose(cluster, hasSilentHost: withSilentHosts.contains(cluster.name), alerted: alerted, in: site)
    }
    let isCutOff = site.isCutOff
    for host in site.hosts {
      if let operation = operations[host.uid] {
        var stuck = OperationDiagnosis(operation: operation, site: site).finding
        stuck?.hosts = [host.name]
        add([stuck].compactMap(\.self))
      }
      let own = HostDiagnosis(host: host, now: site.now, knownHosts: site.knownHosts, isSiteCutOff: isCutOff).findings
      add(operations[host.uid] == nil ? own : own.filter { $0.cause == .condition })
      add(Reminders.of(host))
    }
    add(SiteDiagnosis.findings(of: site, freeBytes: freeBytes ?? site.freeBytes) + Reminders.of(site))
    add([SiteDiagnosis.missingEngine(in: site)].compactMap(\.self), isQuiet: true)
    entriesOf = Dictionary(grouping: entries, by: \.cluster?.name)
  }

  /// - Parameter alerted: the fingerprints of the cluster's firing alerts.
  private mutating func diagnose(_ cluster: Cluster, hasSilentHost: Bool, alerted: Set<String>, in site: SiteSnapshot) {
    let operation = operations[cluster.uid]
    let members = machines[cluster.uid] ?? []
    add([operation.flatMap { OperationDiagnosis(operation: $0, site: site).finding }].compactMap(\.self), of: cluster)
    guard operation?.status.phase.isMoving != true, cluster.status.initializedAt != nil else {
      undecided.insert(cluster.name)
      guard operation == nil || hasSilentHost || !alerted.isEmpty else { return }
      // An operation causes symptoms itself. But they raise no alert, and it announces the hosts that it takes away.
      for finding in Diagnosis.account(of: cluster, machines: members, in: site) {
        if cluster.status.initializedAt != nil, alerted.contains(fingerprint(of: finding, in: cluster)) {
          add([finding], of: cluster)
        } else if operation == nil || hasSilentHost && [.hostDown, .noAccess, .quorumLost].contains(finding.cause) {
          add([finding], of: cluster, isQuiet: true)
        }
      }
      return
    }
    let found = Diagnosis.account(of: cluster, machines: members, in: site)
    if found.contains(where: { $0.cause == .hostStarting || $0.cause == .notObserved && $0.hosts.isEmpty }) {
      undecided.insert(cluster.name)
    }
    faults[cluster.uid] = found.flatMap(\.faults)
    add(found, of: cluster)
  }

  private mutating func add(_ findings: [Finding], of cluster: Cluster? = nil, isQuiet: Bool = false) {
    for finding in findings {
      // A failed backup is a notice, as the cluster works. It calls for a person all the same.
      guard !isQuiet, finding.severity != .notice || finding.cause == .condition else {
        quiet.append(Entry(finding: finding, cluster: cluster, fingerprint: ""))
        continue
      }
      let fingerprint = fingerprint(of: finding, in: cluster)
      let entry = Entry(finding: finding, cluster: cluster, fingerprint: fingerprint)
      // Findings of one cause in one place share an alert.
      if fingerprints.insert(fingerprint).inserted { entries.append(entry) } else { quiet.append(entry) }
    }
  }

  private func fingerprint(of finding: Finding, in cluster: Cluster?) -> String {
    let subject = Self.causesNamedBySummary.contains(finding.cause) ? finding.summary : ""
    let identity =
      [cluster?.name ?? "", subject] + finding.hosts + [finding.cause.rawValue, finding.severity.rawValue]
    return String(siteUID.derived(identity.joined(separator: "/")).text.suffix(16))
  }
}

extension SiteFindings.Entry {
  /// Whether it is about neither a cluster nor a host.
  package var isOfSite: Bool { cluster == nil && finding.hosts.isEmpty }

  /// All that would work now, cheapest first; never empty. It asks admission about each, which is costly.
  package func remedies(in site: SiteSnapshot) -> [Diagnosis.Option] {
    Diagnosis.options(Diagnosis.remedies(for: finding, of: cluster, in: site))
  }
}
