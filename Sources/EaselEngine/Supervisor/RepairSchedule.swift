internal import EaselModel
internal import EaselPlans

/// Whether and when the site repairs each fault of a cluster unasked. The supervisor, admission and the diagnosis all ask here.
struct RepairSchedule {
  enum Verdict: Equatable {
    /// With a clause that follows "as".
    case never(String)
    /// With a clause that follows "while".
    case held(String)
    case due(Timestamp)
  }

  /// The key in `faultsSince` for the time since which the cluster does not work.
  private static let outage = "outage"

  let cluster: Cluster
  let machines: [Machine]
  let site: SiteSnapshot
  private let observed: ClusterObservation

  init(_ cluster: Cluster, machines: [Machine], in site: SiteSnapshot) {
    self.cluster = cluster
    self.machines = machines
    self.site = site
    observed = cluster.status.observed ?? ClusterObservation(apiHealthy: false)
  }

  var policy: Site.Automation { site.site.spec.automation }

  /// What the attempts at a repair are counted by, so that a new fault does not wait for the back-off of an earlier one.
  func attemptKey(_ faults: [Fault]) -> String {
    "\(cluster.name) repair " + faults.map(\.key).sorted().joined(separator: ", ")
  }

  /// The end of the back-off after earlier attempts at a fault.
  func nextAttempt(at fault: Fault) -> Timestamp {
    let keys = site.site.status.attempts?.keys.filter { $0.hasPrefix(attemptKey([])) && $0.contains(fault.key) }
    return keys?.map(site.nextAttempt).max() ?? .zero
  }

  /// What the site remembers until its next pass.
  func times(of faults: [Fault]) -> [String: Timestamp] {
    var keys = Set(faults.filter { exclusion(of: $0) == nil }.map(\.key))
    if !keys.isEmpty, isControlPlaneDown || areWorkloadsDown { keys.insert(Self.outage) }
    return Dictionary(uniqueKeysWithValues: keys.map { ($0, since($0)) })
  }

  func isDue(_ fault: Fault) -> Bool { if case .due(let time) = verdict(on: fault) { time <= site.now } else { false } }

  func verdict(on fault: Fault) -> Verdict {
    if let reason = exclusion(of: fault) { return .never(reason) }
    let touched = machines.touched(by: fault.fixes.flatMap(\.names), in: cluster)
    let hold = AutomationHold(cluster, machines: touched, in: site)
    if let reason = siteHold ?? hold.reason(against: .repairCluster) ?? restartHold(for: fault, hold) {
      return .held(reason)
    }
    let start = since(fault.key)
    let late = start.adding(seconds: 60 * Double(policy.repairAfterMinutes ?? Site.Automation.defaultRepairMinutes))
    // With an edit on the host, the outage is probably part of someone's work.
    guard mayCauseOutage(fault, touched), hold.editOfMember == nil else { return .due(late) }
    return .due(min(late, max(start, since(Self.outage)).adding(seconds: AutomaticChanges.graceSeconds)))
  }

  private func since(_ key: String) -> Timestamp { site.site.status.faultsSince?[cluster.name]?[key] ?? site.now }

  private func exclusion(of fault: Fault) -> String? {
    guard !cluster.isWatched else { return "Easel only watches this cluster" }
    guard policy.repair != .off else { return "automatic repairs are off" }
    guard !fault.isDrift else {
      if fault.defects.contains(where: { $0.mismatch != nil }) { return "data may depend on the change" }
      let edits = observed.defects(.changed)
      if fault.defects.contains(where: { $0.kind == .missing && edits.contains(where: $0.isAbout) }) {
        return "it belongs to a file that someone has written"
      }
      let overwrites = fault.defects.contains { $0.isWritten && (!$0.isEnforced(by: policy) || $0.successor != nil) }
      return overwrites ? "it never overwrites what someone has written" : nil
    }
    if fault.cause == .hostStarting { return "the host is still starting" }
    if fault.cause == .restored { return "nothing is left to repair" }
    let followsLoss = fault.causes.contains { $0.kind == .missing && $0.isEssential }
    return fault.onlyStarts || followsLoss || policy.repair == .all ? nil : "that needs --repair all"
  }

  private var siteHold: String? {
    if site.site.restoredFrom != nil { return "it is a restored site that only observes" }
    let hosts = machines.compactMap { $0.host.flatMap { site.hosts.first($0.uid) } }
    return hosts.first(where: \.spec.maintenance).map { "\($0.name) is in maintenance" }
  }

  private func restartHold(for fault: Fault, _ hold: AutomationHold) -> String? {
    if fault.fixes.contains(where: { $0.names.contains(cluster.name) }) {
      if observed.inspectionError != nil, !fault.isDrift { return "the cluster's objects are not observed" }
      // New pods would start with that change.
      let workload = fault.defects.first?.subject.split(separator: "/").last ?? "coredns"
      return hold.edit { $0.node == nil && $0.subject.hasSuffix("/\(workload)") }
    }
    if fault.isDrift { return nil }
    guard fault.onlyStarts else { return hold.editOfMember }
    // The service would not start with that file.
    return hold.edit { $0.isDamaged == true && fault.causes.contains($0) }
  }

  // MARK: Outages

  private var isControlPlaneDown: Bool {
    !observed.apiHealthy || observed.hasQuorum == false || !observed.alarms.isEmpty
      || !observed.defects(.leaseStalled, .writeRefused).isEmpty
  }

  /// No node starts pods, or no pod resolves names.
  private var areWorkloadsDown: Bool {
    observed.apiHealthy && observed.isInspected == true
      && (observed.dns?.problem != nil || !observed.nodes.contains { $0.ready && $0.diskPressure != true })
  }

  private func mayCauseOutage(_ fault: Fault, _ touched: [Machine]) -> Bool {
    if let defect = fault.defects.first, fault.isDrift {
      if defect.node == nil { return observed.dns?.problem != nil && defect.subject.contains("dns") }
      guard defect.isEssential, defect.kind == .missing else { return false }
    }
    return areWorkloadsDown || isControlPlaneDown && touched.contains(where: \.isControlPlane)
  }
}

extension Fault {
  /// Whether its repair starts a service or adds routes, and restarts nothing that works.
  fileprivate var onlyStarts: Bool { [.kubeletStopped, .runtimeStopped, .routesMissing].contains(cause) }
}
