import EaselEngine
import EaselModel
import EaselYAML
import Synchronization

/// What one site will do with an order: its `OrderPlan` and its admission, on the model in its last report.
struct SiteForecast: Sendable {
  /// The fleet's profiles and versions, for the threads of a plan.
  final class Shared: Sendable {
    let versions: [KubernetesVersion]
    private let content: Mutex<OrderContent>

    init(_ content: sending OrderContent) {
      versions = content.versions
      self.content = Mutex(content)
    }

    func profile(_ reference: Cluster.ProfileReference) throws -> Manifest? {
      try content.withLock { try $0.profile(reference) }
    }
  }

  let site: String
  private(set) var result = FleetPlan.Result.unchanged
  private(set) var details: [String] = []
  private(set) var warnings: [String] = []
  private(set) var blockers: [EaselError] = []

  private let order: Order
  private let shared: Shared

  /// - Parameter namesAllPins: false names only those of fields that a group has changed.
  init(_ order: Order, after earlier: Order?, report: SiteReport?, _ shared: Shared, namesAllPins: Bool) {
    site = order.site
    self.order = order
    self.shared = shared
    do {
      let layers = try order.layers()
      do {
        warnings = try order.overrides(changedSince: namesAllPins ? nil : earlier)
        warnings += try order.shadowedFields(since: earlier)
        blockers += try order.unfinishedPools(since: earlier)
        if let report, report.orderFormat == nil {
          try checkEarlierRelease(report, after: earlier)
        }
        try judge(after: earlier, report: report)
      } catch let error as EaselError { throw layers.located(error) }
    } catch {
      let error = EaselError(wrapping: error)
      blockers += error.each.filter { $0.is(.maskedValue, .secretInDefinition) }
      result = .refuses
      // The same words for each site, so that they form one group.
      details = error.each.prefix(3).map {
        SecretFilter.ofProgram($0.description).replacing("sites/\(site)/", with: "sites/SITE/")
      }
    }
  }

  private mutating func judge(after earlier: Order?, report: SiteReport?) throws {
    let reported = try? report?.model?.decoded(as: SiteModel.self)
    if order.digest == earlier?.digest, reported == nil || order.digest == report?.order.digest,
      report?.order.state != .refused
    {
      warnings += report?.order.unused ?? []
      return
    }
    var model = try reported ?? assumedModel(after: earlier, report: report)
    if report?.order.state ?? .notAccepted == .notAccepted { try model.ledger.includeClusters(of: model.snapshot) }
    let plan = try OrderPlan(input(of: order, for: model), in: model.snapshot, ledger: model.ledger)
    warnings += plan.unused
    guard plan.diverged.isEmpty else {
      result = .diverged
      details = plan.differences
      return
    }
    details = plan.effects + order.member.effects(after: earlier?.member)
    for (intent, manifest) in plan.changes {
      do {
        if reported == nil {
          try validate(intent, in: &model.snapshot)
        } else {
          try admit(intent, of: plan, in: &model.snapshot)
        }
      } catch let error as EaselError {
        guard error.onlyDelaysOrder else { throw manifest?.placed(error) ?? error }
        details.append(error.is(.noWindow) ? "it waits for a window" : "it waits for another operation")
      }
    }
    guard !details.isEmpty else { return }
    result = .changes
    if let mode = report?.mode, mode != .follow { details.append("it waits, as the site's mode is \(mode.rawValue)") }
    if reported == nil { details.append("judged by the files alone, as the site has sent no details") }
  }

  private func input(of order: Order, for model: SiteModel) throws -> OrderPlan.Input {
    let references = Set(try order.clusters().flatMap(\.spec.profiles)).filter {
      model.snapshot.profiles.first($0) == nil
    }
    let profiles = try references.sorted { $0.text < $1.text }.compactMap(shared.profile)
    // A simulated site has every version, and makes up its patches.
    let isSimulated = model.snapshot.site.spec.simulation != nil
    let known = KubernetesMinor.known.map { KubernetesVersion(major: 1, minor: $0.number, patch: 1) }
    var input = OrderPlan.Input(
      try profiles + order.manifests(), for: order.member, versions: isSimulated ? known : shared.versions)
    // Headquarters cannot read them.
    input.sealedReceivers = (model.ledger.sealedReceivers ?? [:]).filter {
      order.member.sealed?[Member.siteValues]?[$0.key] != nil
    }
    return input
  }

  private mutating func admit(_ given: Intent, of plan: OrderPlan, in snapshot: inout SiteSnapshot) throws {
    let values = given.sealedObject.flatMap { plan.sealed[$0] }
    var intent = try snapshot.withinWindows(given, hasSecrets: values != nil)
    if case .configureSite(var spec, let generation) = intent {
      // The site remembers the addresses of these.
      func whole(_ receiver: Receiver) -> Receiver {
        receiver.isMasked ? receiver.unmasked(Secret("https://host/x")) : receiver
      }
      spec.notify = spec.notify?.map(whole)
      spec.heartbeat = spec.heartbeat?.map(whole)
      intent = .configureSite(spec: spec, expecting: generation)
    }
    var count = 0
    let admitted = try Admission.admit(
      intent, as: Actor(name: "plan"), in: snapshot, sealed: Set((values ?? [:]).keys), now: snapshot.now
    ) {
      count += 1
      return UID("\(given.hashValue)-\(count)")
    }
    for cluster in admitted.writes.of(Cluster.self) where cluster.spec.has(.hosts) {
      let missing =
        cluster.spec.machineCount - snapshot.machines.count { $0.scope == cluster.uid } - snapshot.freeHosts.count
      if missing > 0, !plan.changes.contains(where: { $0.manifest?.record.kind == .host }) {
        details.append("it waits, as the site lacks \(missing) free \(missing == 1 ? "host" : "hosts")")
      }
    }
    for record in admitted.writes { snapshot.objects.put(record) }
    snapshot.site = admitted.writes.of(Site.self).first ?? snapshot.site
  }

  // MARK: Sites that send no model

  /// A site that is as its published order says.
  private func assumedModel(after earlier: Order?, report: SiteReport?) throws -> SiteModel {
    var spec = Site.Spec(simulation: report?.simulated == true ? Site.Simulation() : nil)
    spec.automation = .standard
    spec.includesVolumes = true
    spec.backupKey = BackupKey(bytes: Array(repeating: 0, count: 32))
    let now = report?.at ?? .wallClock()
    var snapshot = SiteSnapshot(
      version: 0, site: Site(metadata: Metadata(name: site, uid: "site", createdAt: now), spec: spec), now: now,
      lease: Lease(epoch: 0, holder: "", expiresAt: .zero), engineRuns: true)
    snapshot.profiles.put(Profile.builtIn(at: now))
    let defined = (try? earlier?.clusters()) ?? []
    for state in report?.clusters ?? [] {
      let given: Cluster.Spec? = try? report?.definitions[state.name]?.decoded()
      guard var spec = given ?? defined.first(where: { $0.name == state.name })?.spec else { continue }
      spec.kubernetesVersion = state.version ?? spec.kubernetesVersion
      snapshot.clusters.put(
        Cluster(metadata: Metadata(name: state.name, uid: UID(state.uid), createdAt: now), spec: spec))
    }
    var model = SiteModel(of: snapshot, ledger: OrderLedger())
    try model.ledger.includeClusters(of: snapshot)
    guard let earlier, report?.order.state == .applied,
      let plan = try? OrderPlan(input(of: earlier, for: model), in: snapshot, ledger: model.ledger)
    else { return model }
    for case .configureSite(let spec, _) in plan.changes.map(\.intent) {
      model.snapshot.site.spec = snapshot.site.stored(spec)
    }
    model.ledger = plan.next
    model.ledger.sealed = earlier.member.sealed ?? [:]
    model.ledger.baseline["site"] = nil
    return model
  }

  /// The rules that need neither hosts nor machines.
  private func validate(_ intent: Intent, in snapshot: inout SiteSnapshot) throws {
    var cluster: Cluster
    switch intent {
    case .configureSite:
      _ = try Admission.admit(intent, as: Actor(name: "plan"), in: snapshot, now: snapshot.now) { "plan" }; return
    case .importProfile(let name, let spec):
      let name = "\(name)@\(spec.version)"
      return snapshot.profiles.put(
        Profile(metadata: Metadata(name: name, uid: UID(name), createdAt: .zero), spec: spec))
    case .createCluster(let name, let spec, _), .changeCluster(let name, let spec, _, _):
      cluster = Cluster(metadata: Metadata(name: name, uid: "plan", createdAt: .zero), spec: spec)
    default: return
    }
    // The site may have profiles of its own.
    if let error = EaselError.all(cluster.defects(in: snapshot).filter { !$0.is(.unknownProfile) }) { throw error }
  }

  private mutating func checkEarlierRelease(_ report: SiteReport, after earlier: Order?) throws {
    let release = "Easel \(ReleaseNumber(ofBuild: report.build)?.description ?? "0.2.0")"
    let advice: Advice = "install a later release at the site"
    let before = (try? earlier?.manifests()) ?? []
    for manifest in try order.manifests() {
      let (spec, kind) = (manifest.written.spec, manifest.record.kind)
      if let path = OrderFormat.unknownField(in: manifest) {
        throw manifest.placed(
          EaselError(.refused, .unknownField, "\(release) cannot read this", advice: advice, field: path))
      }
      if kind == .cluster, !manifest.record.object.metadata.labels.isEmpty {
        warnings.append("\(release) gives labels only to a new cluster")
      }
      let missing = ["renewCertificates", "repair", "healthGate"].filter { spec.automation[$0] == .null }
      guard kind == .site, spec.automation != .null, !missing.isEmpty,
        spec.automation != before.first(where: { $0.record.kind == .site })?.written.spec.automation
      else { continue }
      let error = EaselError(
        .refused, .invalidOrder, "sites with \(release) would turn off \(missing.joined(separator: ", "))",
        advice: "name each of them, until those sites have a later release", field: "spec.automation")
      blockers.append(try order.layers().located(manifest.placed(error)))
    }
    if order.member.easel != nil || order.member.sealed?[Member.siteValues] != nil {
      warnings.append("\(release) ignores an ordered release, and sealed addresses")
    }
  }
}

extension Member {
  /// What a site is newly told beside its definitions.
  fileprivate func effects(after earlier: Member?) -> [String] {
    let (old, new) = (earlier?.sealed?[Self.siteValues] ?? [:], sealed?[Self.siteValues] ?? [:])
    // A revert brings back actions that have run.
    let newest = earlier?.actions?.map(\.issuedAt).max() ?? .zero
    return (actions ?? []).filter { $0.issuedAt >= newest && earlier?.actions?.contains($0) != true }.map {
      "it gets the action \($0.verb)" + (newest == .zero && earlier != nil ? ", unless that has run before" : "")
    }
      + new.changes(since: old).sorted().map { "the sealed address for \($0) changes" }
      + (easel.map { $0 == earlier?.easel ? [] : ["Easel is upgraded to \($0)"] } ?? [])
  }
}
