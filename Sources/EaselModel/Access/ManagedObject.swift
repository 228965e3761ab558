/// A Cluster API object of a cluster, as a line of a tree.
package struct ManagedObject: Codable, Sendable, Hashable {
  package var kind: String
  package var name: String
  /// 0 for the Cluster; one more than that of its owner.
  package var depth: Int
  /// Nil if it reports no conditions.
  package var isReady: Bool?
  /// In one line: the machines that it has, and what it waits for.
  package var summary: String
  package var conditions: [Condition]

  package init(
    kind: String, name: String, depth: Int, isReady: Bool? = nil, summary: String = "", conditions: [Condition] = []
  ) {
    (self.kind, self.name, self.depth) = (kind, name, depth)
    (self.isReady, self.summary, self.conditions) = (isReady, summary, conditions)
  }
}
