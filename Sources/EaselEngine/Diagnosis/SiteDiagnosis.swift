internal import EaselModel

/// The findings about the site itself.
enum SiteDiagnosis {
  static func findings(of snapshot: SiteSnapshot, freeBytes: Int64?) -> [Finding] {
    let site = snapshot.site
    var found: [Finding] = []
    func add(_ cause: Finding.Cause, _ summary: String, _ evidence: [String], _ command: String, _ advice: Advice) {
      found.append(
        Finding(cause: cause, summary: summary, evidence: evidence, remedies: [Remedy(easel: command, advice)]))
    }
    func offer(_ command: String, _ advice: Advice) {
      found[found.count - 1].remedies.append(Remedy(easel: command, advice))
    }
    for (target, copy) in (site.status.copies ?? [:]).sorted(by: { $0.key < $1.key }) {
      if let error = copy.deletionError {
        add(
          .deliveryFailed, "cannot delete old copies at \(target)", [error], "describe site \(site.name)",
          "allow deletions there, or delete old copies yourself; new copies arrive all the same")
      }
      guard let error = copy.error else { continue }
      add(
        .backupNotCopied, "cannot copy the site to \(target)", [error, copy.ageText],
        "describe site \(site.name)", "remove the cause; the copy is retried every 15 minutes")
      offer("site set --backup-to TARGET", "sends the copies elsewhere")
    }
    for (job, error) in (site.status.deliveryErrors ?? [:]).sorted(by: { $0.key < $1.key }) {
      add(
        .deliveryFailed, "cannot \(job)", [error], "describe site \(site.name)",
        "remove the cause; it is retried automatically")
      offer("site set --notify RECEIVER --heartbeat RECEIVER --metrics-file FILE", "chooses other receivers")
    }
    if let problem = snapshot.membership?.status.problem {
      add(
        .fleetSyncFailed, "cannot sync with the fleet", [problem.message], "fleet sync",
        "tries again; the site keeps its last order")
    }
    if let time = snapshot.membership?.status.duplicateAt {
      add(
        .duplicateSite, "a copy of this site reports to the fleet, and can hide its faults",
        ["a report with its key was found at \(time)"], "fleet leave",
        "run it in the copy, such as a cloned machine, and join under another name")
    }
    if let order = snapshot.membership?.status.order, order.state.needsPerson {
      add(
        .orderBlocked, "the fleet's order is not applied", [order.message], "fleet status",
        "shows the details and what you can decide")
      if order.state == .needsApproval { offer("fleet approve", "applies the order") }
      if order.state == .diverged {
        offer("fleet resolve --keep SIDE", "decides between the site's change and the fleet's")
      }
    }
    if let doubt = snapshot.clockDoubt {
      add(
        .clockSkew, "the site's clock may be wrong", [doubt], "site set --renew-certificates on",
        "set the clock first; this confirms it")
    }
    if let freeBytes, freeBytes < 512 << 20 {
      add(
        .diskFull, "the site's disk is almost full", ["it has \(freeBytes >> 20) MiB free"], "content list",
        "shows content that can be removed; a site with a full disk stops")
    }
    if let time = site.restoredFrom, let cluster = snapshot.clusters.first,
      site.spec.isSupervised || snapshot.membership != nil
    {
      add(
        .siteRestored, "the restored site only observes",
        ["it makes no backups or repairs since its backup of \(time)"], "backup cluster \(cluster.name)",
        "any operation lets it take over")
    }
    return found
  }

  /// Blocked and stopped operations have their own findings, as an engine alone does not help them.
  static func missingEngine(in site: SiteSnapshot) -> Finding? {
    guard site.lacksEngine, case let count = site.operations.count(where: \.status.phase.isMoving), count > 0 else {
      return nil
    }
    let cause = site.engineEnd?.cause.split(separator: ";").first?.split(separator: ": ").last
    let waiting = count == 1 ? "1 operation is waiting" : "\(count) operations are waiting"
    return Finding(
      cause: .noEngine, severity: .critical,
      summary: "no engine is running\(cause.map { ": \($0)" } ?? ""); \(waiting)",
      evidence: [site.engineEnd?.reason].compactMap(\.self), remedies: [.startEngine("continues the operations")])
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
