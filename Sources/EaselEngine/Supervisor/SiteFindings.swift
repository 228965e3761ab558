package import EaselModel

/// All that is wrong in a site: what alerts, metrics and automatic repairs start from.
package struct SiteFindings {
  package struct Entry {
    package let finding: Finding
    package let cluster: Cluster?
    let fingerprint: String
  }

  /// Their summaries name the subject, so each has its own alert. Other summaries contain numbers that change.
  private static let causesNamedBySummary: [Finding.Cause] = [
    .condition, .backupNotCopied, .deliveryFailed, .missing, .operationStopped, .operationBlocked, .operationStalled,
    .deadWebhook, .unknownMember, .keysDiffer, .providerDown, .volumeNotSaved, .volumeLost,
  ]

  package private(set) var entries: [Entry] = []
  /// By the name of their cluster.
  private(set) var entriesOf: [String?: [Entry]] = [:]
  /// The clusters that are being changed, are starting or were not observed. Their findings are unknown.
  package private(set) var undecided: Set<String> = []
  /// Of each cluster that no operation is changing.
  private(set) var faults: [UID: [Fault]] = [:]
  let machines: [UID: [Machine]]
  let operations: [UID: Operation]

  /// - Parameter freeBytes: on the disk of the state directory, if that is known.
  package init(_ site: SiteSnapshot, freeBytes: Int64? = nil) {
    machines = Dictionary(grouping: site.machines, by: \.spec.cluster.uid)
    operations = Dictionary(grouping: site.operations, by: \.spec.target.uid).compactMapValues {
      $0.active(on: $0[0].spec.target.uid)
    }
    var known: Set<String> = []
    func add(_ findings: [Finding], of cluster: Cluster? = nil) {
      for finding in findings {
        let isGeneric = Self.causesNamedBySummary.contains(finding.cause)
        let identity =
          [cluster?.name ?? "", isGeneric ? finding.summary : ""] + finding.hosts + [
            finding.cause.rawValue, finding.severity.rawValue,
          ]
        let fingerprint = String(site.site.uid.derived(identity.joined(separator: "/")).text.suffix(16))
        if known.insert(fingerprint).inserted {
          entries.append(Entry(finding: finding, cluster: cluster, fingerprint: fingerprint))
        }
      }
    }
    for cluster in site.clusters {
      let operation = operations[cluster.uid]
      add([operation.flatMap { OperationDiagnosis(operation: $0, site: site).finding }].compactMap(\.self), of: cluster)
      guard operation?.status.phase.isMoving != true, cluster.status.initializedAt != nil else {
        undecided.insert(cluster.name)
        continue
      }
      let found = Diagnosis.findings(of: cluster, machines: machines[cluster.uid] ?? [], in: site)
      if found.contains(where: { $0.cause == .hostStarting || $0.cause == .notObserved && $0.hosts.isEmpty }) {
        undecided.insert(cluster.name)
      }
      faults[cluster.uid] = found.flatMap(\.faults)
      // A failed backup is a notice.
      add(found.filter { $0.severity != .notice || $0.cause == .condition }, of: cluster)
      add(CertificateDiagnosis(cluster: cluster, now: site.now).expiring, of: cluster)
    }
    for host in site.hosts {
      let describe = Remedy("easel describe host \(host.name)", "shows the details")
      add(
        (host.appliance?.problems ?? []).map {
          Finding(
            cause: .condition, summary: "\(host.name): \($0)", evidence: [], hosts: [host.name], remedies: [describe])
        })
      guard host.status.cluster == nil, operations[host.uid] == nil else { continue }
      add(
        HostDiagnosis(host: host, now: site.now, knownHosts: site.knownHosts).freeHostFindings.filter {
          $0.severity != .notice
        })
    }
    add(Self.ofSite(site, freeBytes: freeBytes))
    entriesOf = Dictionary(grouping: entries, by: \.cluster?.name)
  }

  /// Those about the site itself.
  package static func ofSite(_ snapshot: SiteSnapshot, freeBytes: Int64? = nil) -> [Finding] {
    let site = snapshot.site
    var found: [Finding] = []
    func add(_ cause: Finding.Cause, _ summary: String, _ evidence: [String], _ command: String, _ advice: Advice) {
      found.append(Finding(cause: cause, summary: summary, evidence: evidence, remedies: [Remedy(command, advice)]))
    }
    for (target, copy) in (site.status.copies ?? [:]).sorted(by: { $0.key < $1.key }) {
      if let error = copy.deletionError {
        add(
          .deliveryFailed, "cannot delete old copies at \(target)", [error], "easel describe site \(site.name)",
          "allow deletions there, or delete old copies yourself; new copies arrive all the same")
      }
      guard let error = copy.error else { continue }
      add(
        .backupNotCopied, "cannot copy the site to \(target)", [error, copy.ageText],
        "easel describe site \(site.name)", "remove the cause; the copy is retried every 15 minutes")
    }
    for (job, error) in (site.status.deliveryErrors ?? [:]).sorted(by: { $0.key < $1.key }) {
      add(
        .deliveryFailed, "cannot \(job)", [error], "easel describe site \(site.name)",
        "remove the cause; it is retried automatically")
    }
    if let problem = snapshot.membership?.status.problem {
      add(
        .fleetSyncFailed, "cannot sync with the fleet", [problem.message], "easel fleet sync",
        "tries again; the site keeps its last order")
    }
    if let time = snapshot.membership?.status.duplicateAt {
      add(
        .duplicateSite, "a copy of this site reports to the fleet, and can hide its faults",
        ["a report with its key was found at \(time)"], "easel fleet leave",
        "run it in the copy, such as a cloned machine, and join under another name")
    }
    if let order = snapshot.membership?.status.order, order.state.needsPerson {
      add(
        .orderBlocked, "the fleet's order is not applied", [order.message], "easel fleet status",
        "shows the details and what you can decide")
    }
    if let doubt = snapshot.clockDoubt {
      add(
        .clockSkew, "the site's clock may be wrong", [doubt], "easel site set --renew-certificates on",
        "set the clock first; this confirms it")
    }
    if let freeBytes, freeBytes < 512 << 20 {
      add(
        .diskFull, "the site's disk is almost full", ["it has \(freeBytes >> 20) MiB free"], "easel content list",
        "shows content that can be removed; a site with a full disk stops")
    }
    if let time = site.restoredFrom, let cluster = snapshot.clusters.first,
      site.spec.isSupervised || snapshot.membership != nil
    {
      add(
        .siteRestored, "the restored site only observes",
        ["it makes no backups or repairs since its backup of \(time)"], "easel backup cluster \(cluster.name)",
        "any operation lets it take over")
    }
    return found
  }
}

extension Site.Copy {
  var ageText: String { copiedAt.map { "the last good copy is of \($0)" } ?? "it has no good copy yet" }
}

extension Site.Spec {
  /// False for a site of an earlier release on which nothing was turned on.
  var isSupervised: Bool { givenAutomation != nil || backupTargets != nil || !receivers.isEmpty || metricsFile != nil }
}

extension SiteSnapshot {
  /// Why the site's own clock is not believed; nil if it is. One that is wrong by less than three years looks like a long time switched off.
  var clockDoubt: String? {
    let last = site.status.activeAt ?? site.metadata.createdAt
    guard site.spec.automation.renewCertificates, !(-86_400...3 * 365 * 86_400).contains(now.seconds(since: last))
    else { return nil }
    return "it shows \(now), and the site last ran at \(last); no certificate is renewed meanwhile"
  }
}
