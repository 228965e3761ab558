import EaselEngine
import EaselModel
import EaselYAML

/// Compares a site with its order and its ledger, and decides what to submit. It does no I/O.
package struct OrderPlan {
  /// Audit records and operations of an order have this after the signer's name.
  package static let actorSuffix = " (fleet)"

  package private(set) var ledger: OrderLedger
  /// The objects that were changed at the site, and wait for a decision.
  package private(set) var diverged: [String] = []
  package private(set) var differences: [String] = []
  package private(set) var differencesDigest: String?
  package private(set) var changes: [(intent: Intent, manifest: Manifest?)] = []
  /// The encrypted values to submit with them, by cluster and name.
  package private(set) var sealed: [String: [String: String]] = [:]

  private let site: SiteSnapshot
  private let member: Member
  private let current: [String: JSON]
  private let manifests: [Manifest]
  private let ordered: [String: JSON]
  /// The objects that the changes bring only a part of the way.
  private var unfinished: Set<String> = []

  /// - Parameters:
  ///   - decision: of a person at the site; the member has that of the fleet.
  ///   - versions: those that an upgrade over several minors can pass through.
  package init(
    _ manifests: [Manifest], for member: Member, in site: SiteSnapshot, ledger: OrderLedger, decision: Member.Decision?,
    versions: [KubernetesVersion]
  ) throws {
    (self.manifests, self.member, self.site, self.ledger, current) = (
      manifests, member, site, ledger, try OrderLedger.specs(of: site)
    )
    ordered = try manifests.reduce(into: [:]) { all, manifest in
      // An order for the site's settings leaves those that it does not name, such as the site's own backup targets.
      let fields = try JSON(encoding: manifest.record.object).spec.object ?? [:]
      all[OrderLedger.key(of: manifest.record)] = .object(
        fields.filter { manifest.record.kind != .site || manifest.specFields.contains($0.key) })
    }
    try compare()
    if let side = [decision, member.decision].compactMap(\.self).first(where: { $0.differences == differencesDigest })?
      .keep
    {
      keep(side)
      try compare()
    }
    guard diverged.isEmpty else { return }
    self.ledger.baseline = current
    for cluster in site.clusters
    where member.deleteClusters?[cluster.name] == cluster.uid.text
      && self.ledger.ordered["delete/\(cluster.uid)"] == nil
    {
      changes.append((.deleteCluster(name: cluster.name), nil))
    }
    for manifest in manifests {
      do { changes += try intent(for: manifest.record, versions).map { [($0, manifest)] } ?? [] } catch let error
        as EaselError
      { throw manifest.placed(error) }
    }
  }

  /// The ledger once the changes were admitted.
  package func ledger(after changed: SiteSnapshot) throws -> OrderLedger {
    var after = ledger
    let specs = try OrderLedger.specs(of: changed)
    for case let key? in changes.map({ $0.manifest.map { OrderLedger.key(of: $0.record) } }) {
      after.baseline[key] = specs[key]
    }
    after.ordered = ordered
    for key in unfinished { after.ordered[key] = ledger.ordered[key] }
    // A deletion that is aborted at the site is not repeated.
    for uid in (member.deleteClusters ?? [:]).values { after.ordered["delete/\(uid)"] = true }
    after.sealed.merge(sealed) { $0.merging($1) { $1 } }
    return after
  }

  /// A spec as the site would store it.
  private func stored(_ spec: JSON, _ key: String) throws -> JSON {
    if key == OrderLedger.siteKey, let own = current[key] {
      return try JSON(encoding: site.site.stored(own.taking(spec, where: [:], differsFrom: spec).decoded()))
    }
    return try current[key].map {
      try JSON(encoding: spec.decoded(as: Cluster.Spec.self).keepingDefaults(of: $0.decoded()))
    } ?? spec
  }

  /// The current spec with what the order has changed since the last one; nil for a cluster whose deletion the site has kept.
  private func updated(_ key: String) -> JSON? {
    let new = ordered[key] ?? .null
    guard let old = ledger.ordered[key] ?? (key == OrderLedger.siteKey ? [:] : nil) else {
      return new
    }
    return current[key]?.taking(new, where: old, differsFrom: new)
  }

  private mutating func compare() throws {
    (diverged, differences) = ([], [])
    let deleted = (member.deleteClusters ?? [:]).filter {
      [nil, $1].contains(site.clusters.first(named: $0)?.uid.text)
    }.map { "cluster/\($0.key)" }
    let keys = Set(current.keys).union(ledger.baseline.keys).union(ordered.keys).subtracting(deleted)
    for key in keys.sorted() where key.hasPrefix("cluster/") || key == OrderLedger.siteKey && ordered[key] != nil {
      let (own, fleet) = (current[key], try ordered[key].map { try stored($0, key) })
      guard own != fleet else { continue }
      if let own, let fleet {
        func text(_ value: JSON) -> String { value == .null ? "not set" : (value.string ?? value.text).oneLine(120) }
        differences += own.differences(to: fleet).map {
          "\(key) \($0.joined(separator: ".")): \(text($1)) at the site, \(text($2)) in the fleet"
        }
      } else {
        differences.append("\(key) exists only \(own == nil ? "in the fleet" : "at the site")")
      }
      // Of the site's settings, only those count that the order names.
      if key == OrderLedger.siteKey,
        ordered[key]?.object?.keys.allSatisfy({ own?[$0] == ledger.baseline[key]?[$0] }) == true
      {
        continue
      }
      if own != ledger.baseline[key] {
        diverged.append(key)
      }
    }
    let state = current.sorted { $0.key < $1.key }.map { $0 + $1.text } + ["\(ledger.decisionCount)"]
    differencesDigest = differences.isEmpty ? nil : shortDigest(state)
  }

  private mutating func keep(_ side: Member.Decision.Side) {
    for (key, new) in ordered {
      if side == .fleet {
        ledger.ordered[key] = nil
      } else if diverged.contains(key) {
        // The fields that the site has changed count as applied.
        ledger.ordered[key] =
          ledger.baseline[key].map {
            (ledger.ordered[key] ?? (key == OrderLedger.siteKey ? [:] : $0)).taking(
              new, where: $0, differsFrom: current[key] ?? .null)
          } ?? new
      }
    }
    (ledger.baseline, ledger.decisionCount) = (current, ledger.decisionCount + 1)
  }

  private mutating func intent(for record: Record, _ versions: [KubernetesVersion]) throws -> Intent? {
    let key = OrderLedger.key(of: record)
    guard let cluster = record.as(Cluster.self) else {
      guard ledger.ordered[key] != ordered[key] else { return nil }
      guard record.kind == .site else { return try record.object.change(in: site, generation: nil) }
      var changed = site.site
      changed.spec = try updated(key)?.decoded() ?? changed.spec
      return try changed.change(in: site, generation: changed.metadata.generation)
    }
    guard var spec: Cluster.Spec = try updated(key)?.decoded() else { return nil }
    let (name, known) = (cluster.name, site.clusters.first(named: cluster.name))
    if let known, spec.image == nil,
      let next = OrderContent.path(from: known.spec.kubernetesVersion, to: spec.kubernetesVersion, among: versions)
        .dropLast().first
    {
      spec = known.spec
      spec.kubernetesVersion = next
      unfinished.insert(key)
      return .changeCluster(name: name, spec: spec, expecting: known.metadata.generation)
    }
    // A value waits until a profile or a registry of the cluster has a use for it.
    var profiles = site.profiles
    for case var profile? in manifests.map({ $0.record.as(Profile.self) })
    where profiles.first(profile.reference) == nil {
      profile.metadata.uid = UID(profile.name)
      profiles.put(profile)
    }
    var settled = spec
    let used =
      (profiles.settle(profilesOf: &settled)?.spec.variables.filter(\.masked).map(\.name) ?? [])
      + spec.settings.logins.map(\.loginSecret)
    let values = (member.sealed?[name] ?? [:]).filter {
      used.contains($0) && (known?.spec.profiles != settled.profiles || ledger.sealed[name]?[$0] != $1)
    }
    sealed[name] = values.isEmpty ? nil : values
    guard let known else { return .createCluster(name: name, spec: spec, labels: cluster.metadata.labels) }
    spec = spec.keepingDefaults(of: known.spec)
    for login in spec.settings.logins where values[login.loginSecret] != nil {
      spec.settings[login: login.host].loginRevision += 1
    }
    return spec == known.spec && values.isEmpty
      ? nil : .changeCluster(name: name, spec: spec, expecting: known.metadata.generation)
  }
}
