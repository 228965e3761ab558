internal import EaselClusterAPI
internal import EaselTerminal
internal import EaselEngine
internal import EaselModel

/// One row for one cause, in place of the conditions that it makes false.
extension Attention {
  init(_ finding: Finding, of cluster: Cluster, in site: SiteSnapshot) {
    self.init(
      urgency: Urgency(finding.severity), subject: cluster.name, text: finding.summary, since: finding.since,
      place: .finding(finding.summary, cluster: cluster.name),
      powersOn: finding.hosts.first { site.hosts.first(named: $0)?.canBePoweredOn == true })
  }

  /// The findings about the site itself, and the offer for a site of an earlier release.
  static func unattended(_ site: SiteSnapshot) -> [Attention] {
    let forms: [Finding.Cause: ActionID] = [
      .backupNotCopied: "site.copies", .deliveryFailed: "site.notify", .clockSkew: "site.automation",
      .fleetSyncFailed: "site.fleet", .duplicateSite: "site.fleet",
      .orderBlocked: site.membership?.nextAction ?? "site.fleet",
    ]
    let found = SiteFindings.ofSite(site).compactMap { finding in
      forms[finding.cause].map {
        Attention(
          urgency: .warning, subject: site.site.name,
          text: "\(finding.summary): \(finding.evidence.joined(separator: "; "))", place: .shortcut($0))
      }
    }
    if site.site.status.needsEngine == true {
      let text = tr("to run unattended: systemctl enable --now easel-engine")
      return found + [
        Attention(urgency: .notice, subject: site.site.name, text: text, place: .shortcut("site.automation"))
      ]
    }
    guard site.site.spec.givenAutomation == nil, site.clusters.contains(where: { $0.spec.has(.hosts) }) else {
      return found
    }
    let offer = tr("it can renew certificates and repair itself: turn that on")
    return found + [
      Attention(urgency: .notice, subject: site.site.name, text: offer, place: .shortcut("site.automation"))
    ]
  }

  static func runsOtherImage(_ host: Host, in site: SiteSnapshot) -> Bool {
    guard let image = host.appliance?.image, let name = host.status.cluster else { return false }
    return site.clusters.first(named: name)?.spec.image != image
  }

  /// A quick test, which spares healthy clusters the diagnosis.
  static func hasSymptoms(_ cluster: Cluster, in site: SiteSnapshot) -> Bool {
    guard let observed = cluster.status.observed else { return false }
    return site.isStale(site.observedAt(cluster)) || !observed.apiHealthy || observed.failedPulls != nil
      || observed.defects != nil || cluster.agentProblem != nil || observed.credentialsProblem != nil
      || observed.publishedImages?.contains(cluster.spec.kubernetesVersion) == false
      || cluster.status.pendingKey != nil
      || observed.controllers?.contains { $0.problem != nil || $0.knownFault != nil } == true
      || observed.machines?.contains { $0.waitingSince != nil } == true
      || cluster.status.conditions.contains { $0.status != .yes } || observed.nodes.contains { $0.diskPressure == true }
      || observed.probes?.contains {
        $0.fullFilesystems != nil || $0.hasStoppedService || $0.isIncomplete == true || $0.apiReady == false
      } == true
  }

  /// Without what has a row of its own: conditions, and hosts that are off on request. A running operation causes symptoms itself.
  static func causes(of cluster: Cluster, _ machines: [Machine], in site: SiteSnapshot) -> [Finding] {
    let phase = cluster.status.operation.flatMap { site.operations.first(named: $0) }?.status.phase
    guard !site.isGlance, phase == nil || phase == .stopped || phase == .blocked else { return [] }
    return Diagnosis.findings(of: cluster, machines: machines, in: site).filter {
      $0.cause != .condition && $0.severity != .notice
    }
  }
}

extension Attention.Urgency {
  init(_ severity: Finding.Severity) {
    switch severity {
    case .critical: self = .critical
    case .warning: self = .warning
    case .notice: self = .notice
    }
  }
}
