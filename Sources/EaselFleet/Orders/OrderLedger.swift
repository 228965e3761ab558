import EaselModel

/// What a site remembers of its orders, to tell the fleet's changes from its own. Objects are named like `cluster/edge`.
package struct OrderLedger: Codable, Sendable, Equatable {
  /// The specs of the site after the last order or decision.
  var baseline: [String: JSON] = [:]
  /// The specs in the last order that was applied. Only what a new order changes in them is applied.
  var ordered: [String: JSON] = [:]
  /// The encrypted values that were applied, by cluster and name.
  var sealed: [String: [String: String]] = [:]
  var decisionCount = 0

  package init() {}

  /// Until a site is accepted, a new cluster is no local change: the fleet takes its definition from a report.
  package mutating func includeClusters(of site: SiteSnapshot) throws {
    baseline.merge(try Self.specs(of: site)) { old, _ in old }
  }

  static let siteKey = "site"

  static func key(of record: Record) -> String {
    record.kind == .site ? siteKey : "\(record.kind.rawValue.lowercased())/\(record.name)"
  }

  static func specs(of site: SiteSnapshot) throws -> [String: JSON] {
    try site.clusters.reduce(into: [siteKey: JSON(encoding: site.site.spec)]) {
      $0[key(of: Record($1))] = try JSON(encoding: $1.spec)
    }
  }
}
