import EaselEngine
import EaselModel
import EaselYAML

/// Compares a site with its order and its ledger, and decides what to submit. It does no I/O, so headquarters runs it too.
package struct OrderPlan {
  /// Audit records and operations of an order have this after the signer's name.
  package static let actorSuffix = " (fleet)"

  /// All that an order is made of.
  package struct Input {
    package var manifests: [Manifest]
    package var member: Member
    /// Those that an upgrade over several minors can pass through.
    package var versions: [KubernetesVersion]
    /// Of a person at the site; the member has that of the fleet.
    package var decision: Member.Decision?
    /// The member's sealed receivers, by the field of the site that they are added to.
    package var sealedReceivers: [String: [Receiver]] = [:]
    /// The whole addresses of masked receivers that the ledger remembers.
    package var formerReceivers: [Receiver] = []

    package init(_ manifests: [Manifest], for member: Member, versions: [KubernetesVersion]) {
      self.manifests = manifests
      self.member = member
      self.versions = versions
    }
  }

  package internal(set) var ledger: OrderLedger
  /// What was changed at the site, and waits for a decision.
  package internal(set) var diverged: [String] = []
  package internal(set) var differences: [String] = []
  package internal(set) var differencesDigest: String?
  /// What the order contains and the site has no use for, a sentence each.
  package internal(set) var unused: [String] = []
  package internal(set) var changes: [(intent: Intent, manifest: Manifest?)] = []
  /// The same for people, a field each.
  package internal(set) var effects: [String] = []
  /// The encrypted values to submit with the changes, by cluster and name.
  package internal(set) var sealed: [String: [String: String]] = [:]

  let site: SiteSnapshot
  let input: Input
  /// In the order in which they are applied, with those that only the site or the ledger has.
  private(set) var parts: [OrderPart]
  /// What the changes are meant to store, by key.
  var desired: [String: JSON] = [:]
  /// The ledger once they are admitted, without their results.
  var next: OrderLedger

  package init(_ input: Input, in site: SiteSnapshot, ledger: OrderLedger) throws {
    self.input = input
    self.site = site
    self.ledger = ledger
    next = ledger
    parts = try input.manifests.flatMap { try OrderPart.all(of: $0, for: site.site) }
    try self.ledger.migrate(for: parts, in: site)
    try addSealedReceivers()
    addSilentParts()
    try findUnused()
    try compare()
    let decisions = [input.decision, input.member.decision].compactMap(\.self)
    if let side = decisions.first(where: { $0.differences == differencesDigest })?.keep {
      try keep(side)
      try compare()
    }
    next = self.ledger
    if diverged.isEmpty { try decide() }
  }

  /// The ledger once the changes were admitted. If the site has stored something else than the order names, its baseline does not follow,
  /// and so the next comparison finds that they diverge.
  package func ledger(after changed: SiteSnapshot) throws -> OrderLedger {
    var after = next
    for part in parts {
      guard let meant = desired[part.key] else { continue }
      let stored = try part.current(in: changed)
      let expected = try part.stored(meant, in: changed).limited(to: part.named)
      let isAsOrdered = stored?.limited(to: part.named).realDifferences(to: expected).isEmpty != false
      after.baseline[part.key] = isAsOrdered ? stored : stored?.overlaid(with: expected)
    }
    after.sealed.merge(sealed) { $0.merging($1) { $1 } }
    return after
  }

  private mutating func addSealedReceivers() throws {
    for (field, receivers) in input.sealedReceivers {
      if !parts.contains(where: { $0.kind == .site }) { parts.insert(OrderPart(.site), at: 0) }
      guard let index = parts.firstIndex(where: { $0.kind == .site }) else { continue }
      let plain = parts[index].named[field] == .unset ? [] : parts[index].named[field].array ?? []
      let masked = try receivers.map { try JSON(encoding: $0.masked(in: site.site)) }
      parts[index].named[field] = .array(plain + masked.filter { !plain.contains($0) })
    }
  }

  private mutating func addSilentParts() {
    let keys = Set(site.clusters.map { OrderPart(.cluster, $0.name).key })
      .union(ledger.baseline.keys).union((ledger.named ?? [:]).keys)
    parts += keys.subtracting(parts.map(\.key)).sorted().compactMap(OrderPart.init(key:))
    parts = parts.filter { ![.cluster, .labels].contains($0.kind) || !isDeleted($0.name) }
  }

  /// Whether the order deletes the cluster, or has done so.
  func isDeleted(_ cluster: String) -> Bool {
    input.member.deleteClusters?[cluster].map { [nil, $0].contains(site.clusters.first(named: cluster)?.uid.text) }
      ?? false
  }

  /// The site's profiles with those that the order brings.
  var profiles: Objects<Profile> {
    var all = site.profiles
    for case var profile? in input.manifests.map({ $0.record.as(Profile.self) })
    where all.first(profile.reference) == nil {
      profile.metadata.uid = UID(profile.name)
      all.put(profile)
    }
    return all
  }

  /// The names of the sealed values that a cluster can take.
  func secretNames(of spec: Cluster.Spec) -> [String] {
    var settled = spec
    return (profiles.settle(profilesOf: &settled)?.spec.variables.filter(\.masked).map(\.name) ?? [])
      + spec.settings.logins.map(\.loginSecret)
  }

  /// A field with its two values, or with neither if it is masked in some profile.
  func describe(
    _ difference: (path: [String], old: JSON, new: JSON), of part: OrderPart, _ text: (String, String) -> String
  ) -> String {
    let masked =
      difference.path.first == "variables" ? profiles.flatMap(\.spec.variables).filter(\.masked).map(\.name) : []
    func shown(_ value: JSON) -> String {
      if value == .null || value == .unset { return "not set" }
      if masked.contains(where: { difference.path.last == $0 || value[$0] != .null }) { return SecretFilter.mask }
      return SecretFilter(values: []).filter(value.string ?? value.text).oneLine(120)
    }
    return
      "\(part.key) \(difference.path.joined(separator: ".")): \(text(shown(difference.old), shown(difference.new)))"
  }
}
