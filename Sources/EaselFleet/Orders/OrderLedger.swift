import EaselModel

/// What a site remembers of its orders, to tell the fleet's changes from its own. Its keys are those of `OrderPart`.
package struct OrderLedger: Codable, Sendable, Equatable {
  /// What the site had after the last order or decision.
  var baseline: [String: JSON] = [:]
  /// The fields that the last order named. Only what a new order changes in them is applied. Nil in a ledger of release 0.2.0.
  var named: [String: JSON]? = [:]
  /// What the site would have without its order. A field returns to this when it is no longer named, unless it was part of a cluster's
  /// definition: then it gets its default.
  var own: [String: JSON]?
  /// The profiles and deletions that were applied. Release 0.2.0 has whole specs here instead of `named`.
  var ordered: [String: JSON] = [:]
  /// The encrypted values that were applied, by cluster and name.
  var sealed: [String: [String: String]] = [:]
  /// The masked receivers among those, by the field of the site that they are added to.
  var sealedReceivers: [String: [Receiver]]?
  var decisionCount = 0

  package init() {}

  /// Until a site has its first order, a new cluster is no local change: the fleet takes its definition from a report.
  package mutating func includeClusters(of site: SiteSnapshot) throws {
    for cluster in site.clusters where baseline[OrderPart(.cluster, cluster.name).key] == nil {
      baseline[OrderPart(.cluster, cluster.name).key] = try JSON(encoding: cluster.spec)
    }
  }

  /// Headquarters has not seen the clusters of an invited site. Those that its first order would change count as changed at the site.
  package mutating func questionClusters(of site: SiteSnapshot, in order: Order) throws {
    for part in try order.manifests().flatMap({ try OrderPart.all(of: $0, for: site.site) }) where part.kind == .cluster
    {
      guard let own = try part.current(in: site), try part.stored(own.overlaid(with: part.named), in: site) != own
      else { continue }
      baseline[part.key] = [:]
    }
  }

  /// Whether a masked receiver may be needed again.
  package func remembers(_ receiver: Receiver) -> Bool {
    ["notify", "heartbeat"].contains { own?["site"]?[$0].array?.contains(.string(receiver.description)) == true }
  }

  /// Derives the named fields from the whole specs of release 0.2.0.
  mutating func migrate(for parts: [OrderPart], in site: SiteSnapshot) throws {
    guard named == nil else { return }
    var migrated: [String: JSON] = [:]
    for part in parts {
      guard var old = ordered[part.key] else { continue }
      if part.kind == .site { old = try part.stored(old, in: site) }
      migrated[part.key] = old.limited(to: part.named).taking(old, where: old, differsFrom: part.definition ?? old)
    }
    named = migrated
    ordered = ordered.filter { OrderPart(key: $0.key) == nil }
  }
}
