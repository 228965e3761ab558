import EaselAgentProtocol
import EaselAppliance
import EaselContent
import EaselFleet
import EaselHosts
import EaselModel
import EaselPlans

/// The site's report, and what the place for it tells about other senders with the same key.
extension SiteSync {
  func report(to stick: FleetStick?, always: Bool) throws {
    guard stick != nil || membership.spec.url != nil else { return }
    let now = Timestamp.wallClock()
    let heartbeat = Double(settings.heartbeatSeconds)
    if abs(now.seconds(since: membership.status.duplicateAt ?? now)) > 3 * heartbeat {
      membership.status.duplicateAt = nil
    }
    var report = try currentReport()
    guard always || report.outline != state.sentOutline || abs(now.seconds(since: state.sentAt)) >= heartbeat else {
      return
    }
    if let stick {
      try notice(try? git.repairing { try stick.report(of: membership.name, through: git) })
      report = try currentReport()
      let signed = try sign(report)
      try git.repairing { try stick.write(signed, through: git) }
    } else {
      let url = settings.reportURL(of: membership.name, beside: membership.spec.url ?? "")
      var signed = try sign(report)
      if try git.repairing({ try !git.replace(state.sentCommit, with: signed, at: url) }) {
        try notice(git.fetchReport(of: membership.name, from: url))
        report = try currentReport()
        signed = try sign(report)
        try git.send([signed], to: membership.spec.url ?? "", settings)
      }
      state.sentCommit = try git.run("rev-parse", signed.ref)
      state.sentOutline = report.outline
      state.sentAt = now
    }
    state.restoredAt = report.restoredAt
  }

  func signedReport() throws -> SignedReport { try sign(currentReport()) }

  /// Takes note of the report that the new one is about to replace.
  private func notice(_ commit: [UInt8]?) throws {
    guard let found = try? commit.map(SignedReport.init)?.report, found.key == key.publicKey else { return }
    let sent = state.serials ?? [state.serial]
    guard !sent.contains(found.serial), found.serial > sent.first ?? 0 else { return }
    state.serial = max(state.serial, min(found.serial, .max / 2))
    state.serials = sent + [found.serial]
    // A restored site has forgotten its last reports.
    if try site.snapshot().site.restoredAt == state.restoredAt { membership.status.duplicateAt = .wallClock() }
  }

  private func sign(_ unsigned: SiteReport) throws -> SignedReport {
    var report = unsigned
    if let last = try site.store.read({ try $0.lastAuditRecord() }) {
      report.auditHead = "\(last.sequence) \(last.hash)"
    }
    let sent = state.serials ?? [state.serial]
    // By the clock too, so that a site that was restored from a backup continues above its lost reports.
    state.serial = max(state.serial + 1, Timestamp.wallClock().milliseconds)
    state.serials = sent.suffix(100) + [state.serial]
    report.serial = state.serial
    state.healthySince = report.findings.isEmpty ? min(state.healthySince ?? report.at, report.at) : nil
    report.healthySince = state.healthySince
    // Before it is sent, so that it is never taken for that of another sender.
    try site.store.write(epoch: nil, storeState)
    return try SignedReport(report, key: key)
  }

  private func currentReport() throws -> SiteReport {
    var snapshot = try site.snapshot()
    snapshot.objects[Membership.self].put(membership)
    let owners =
      [ObjectReference(snapshot.site)] + snapshot.clusters.map { ObjectReference($0) }
      + snapshot.accounts.map { ObjectReference($0) }
    let filter = try SecretFilter(secretsOf: owners, in: site.store)
    var report = try SiteReport(of: snapshot, as: membership, ordered: ordered, redact: filter.filter)
    report.build = "\(Build.current)"
    report.isBox = LocalBoxService.isBox ? true : nil
    report.siteArchitecture = Pull.ownArchitecture
    report.architectures = snapshot.architectures
    report.content = presentContent(of: snapshot).map(\.reportedDigest)
    // That of a large site would be most of each report.
    if snapshot.hosts.count + snapshot.machines.count <= SiteReport.maxModelObjects {
      report.model = try JSON(encoding: SiteModel(of: snapshot, ledger: state.ledger))
    }
    return report
  }
}
