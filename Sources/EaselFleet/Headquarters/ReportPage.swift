import EaselModel

/// What the command line and the console say of one site. Each text is one line of limited length.
package struct ReportPage: Sendable {
  package struct Fact: Sendable {
    package let label: String
    package let text: String
    /// Nil for a fact that is neither good nor bad.
    package let severity: SiteStatus.Health?
  }

  package private(set) var facts: [Fact] = []

  private mutating func add(_ label: String, _ texts: [String?], severity: SiteStatus.Health? = nil) {
    for (index, text) in texts.compactMap(\.self).filter({ !$0.isEmpty }).prefix(1000).enumerated() {
      facts.append(Fact(label: index == 0 ? label : "", text: text.oneLine(1000), severity: severity))
    }
  }

  private mutating func add(_ order: Membership.Order, _ problem: Membership.Problem?, mode: Membership.Mode) {
    add(
      "Order", [order.state.words + (order.message.isEmpty ? "" : ": \(order.message)")],
      severity: order.state.severity)
    add("Differences", order.differences)
    add("Unused", order.unused ?? [], severity: .warning)
    add(
      "Actions", (order.actions ?? []).map(\.message),
      severity: order.actions?.contains(where: \.hasFailed) == true ? .critical : nil)
    add("Lacks", [abridged(order.wantedContent)])
    add("Last sync", [problem?.message], severity: .warning)
    add("Commit", [order.commit.map { "\($0.prefix(10)), signed by \(order.signer ?? "")" }])
    add("Mode", [mode.rawValue])
  }

  /// At the site itself.
  package init(_ membership: Membership, now: Timestamp) {
    let (spec, status) = (membership.spec, membership.status)
    add("Site", [membership.name])
    add("Fleet", [status.fleet.map { "\($0), with the id \(spec.fleetID ?? "")" } ?? "not reached yet"])
    add(
      "Synced",
      [(status.syncedAt.map { "\(now.seconds(since: $0).asDuration) ago" } ?? "never") + ", by \(spec.url ?? "stick")"])
    add(status.order, status.problem, mode: spec.mode)
    add(
      "Duplicate", [status.duplicateAt.map { "a copy of this site has reported with the same key at \($0)" }],
      severity: .warning)
    add("Fingerprint", [Member.fingerprint(of: spec.publicKey)])
    if spec.url != nil, status.problem != nil { add("SSH key", ["ssh-ed25519 \(spec.publicKey)"]) }
  }

  /// At headquarters.
  package init(_ site: FleetSite, _ report: SiteReport?, _ settings: FleetSettings, now: Timestamp) {
    let status = SiteStatus(site, settings, now: now)
    add("Site", [site.name + (report?.simulated == true ? " (simulated)" : "")])
    add("Health", [status.health.rawValue], severity: status.health)
    add(
      "Reported",
      [status.reportedAt == nil ? "never" : "\(status.age(at: now)) ago" + (status.byStick ? ", by stick" : "")])
    add("Ignored", [site.rejection.map { "a forged report: \($0)" }, site.defect], severity: .warning)
    add("Labels", [status.labelText])
    guard let report else { return }
    let explanations = [
      "ClockAhead": "its clock is ahead: the report is dated \(report.at)",
      "ClockBehind": "its clock is behind, or the git host has held the report back: it is dated \(report.at)",
      "DuplicateSite": "its reports do not continue each other: a copy of the site may be running, and hide its faults",
      "NewerRelease": "it runs a later release, whose report is only partly understood: upgrade Easel here",
    ]
    let own = status.causes.filter { cause in !report.findings.contains { $0.cause == cause } }
    for (index, finding) in report.findings.prefix(1000).enumerated() {
      add(
        index == 0 ? "Findings" : "", [finding.summary], severity: finding.severity == "critical" ? .critical : .warning
      )
      add("", (finding.remedies ?? []).prefix(10).enumerated().map { ($0 == 0 ? "at the site, run: " : "or: ") + $1 })
    }
    add(report.findings.isEmpty ? "Findings" : "", own.map { explanations[$0] }, severity: .warning)
    if site.digest != report.order.digest {
      add("New order", [site.isUnpublished == true ? "it is not published yet" : "the site has not reported on it yet"])
    }
    add(report.order, report.problem, mode: report.mode)
    for cluster in report.clusters.prefix(1000) {
      let conditions = ["True", "False", "Unknown"].map { value in
        let types = cluster.conditions.filter { $1 == value }.keys.sorted()
        return types.isEmpty ? "" : "\(value.lowercased()): \(types.joined(separator: ", "))"
      }
      let backup = cluster.backedUpAt.map { "backed up \(now.seconds(since: $0).asDuration) ago" } ?? "no backup"
      add(
        "Cluster",
        ["\(cluster.name): " + ([cluster.phase] + cluster.runs + [backup]).joined(separator: ", ")] + conditions)
    }
    add(
      "Operations",
      (report.operations ?? []).map { operation in
        let stops = operation.stopped.map { "\($0.step) of \($0.item)" }
        return "\(operation.name): \(operation.phase.lowercased())"
          + (stops.isEmpty ? "" : " at \(abridged(stops, limit: 3))")
      })
    add("Easel", [report.build])
    add("Audit head", [report.auditHead])
    // That of a site that waits to be accepted must come from the site itself.
    add("Fingerprint", [site.key.map(Member.fingerprint)])
  }

  package var text: String {
    facts.map { $0.label + String(repeating: " ", count: 13 - $0.label.count) + $0.text }.joined(separator: "\n")
  }
}

extension Membership.Order.State {
  /// Nil unless it needs a person.
  package var severity: SiteStatus.Health? {
    self == .failed || self == .refused ? .critical : needsPerson ? .warning : nil
  }
}
