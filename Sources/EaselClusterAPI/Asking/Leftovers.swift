internal import EaselModel

/// How an environment is asked for what it still has of a cluster that was deleted.
package struct Leftovers: Sendable {
  /// What is asked for, in the plural.
  package let subject: String
  let list: @Sendable (Inquiry, Blueprint) throws -> [String]

  init(_ subject: String, list: @escaping @Sendable (Inquiry, Blueprint) throws -> [String]) {
    (self.subject, self.list) = (subject, list)
  }

  /// Blocks.
  ///
  /// - Throws: `NotListed` if the environment refuses, or what sending throws.
  package func find(of cluster: Blueprint, _ api: Inquiry) throws -> [String] {
    do { return try list(api, cluster).sorted() } catch let refusal as Inquiry.Refusal {
      throw EaselError(.refused, .notListed, "\(cluster.environment.title) does not list them (\(refusal.words))")
    }
  }
}

extension Blueprint {
  /// Whether Cluster API gives such a name to the cluster's machines: that of their owner, and five random characters for each level below it.
  func ownsMachine(named machine: String) -> Bool {
    ([(Self.controlPlaneGroup, 1)] + spec.pools.map { ($0.name, 2) }).contains { group, levels in
      let prefix = "\(name)-\(group)-"
      return machine.hasPrefix(prefix)
        && machine.dropFirst(prefix.count).split(separator: "-").map(\.count) == Array(repeating: 5, count: levels)
    }
  }
}
