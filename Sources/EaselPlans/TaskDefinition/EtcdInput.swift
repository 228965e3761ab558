internal import EaselModel

/// For tasks that replace a member's data.
package struct EtcdInput: TaskInput {
  /// Tells this repair from others on the host: it names the directory of the old data.
  package var stamp: String
  /// Whether etcd starts over from a member's database instead of a backup.
  package var usesOwnData: Bool
  /// The highest revision that the cluster has had.
  package var revision: Int64
  /// Whether the host's certificates have expired.
  package var renewsCertificates: Bool

  package init(stamp: String, usesOwnData: Bool, revision: Int64, renewsCertificates: Bool) {
    (self.stamp, self.usesOwnData, self.revision, self.renewsCertificates) = (
      stamp, usesOwnData, revision, renewsCertificates
    )
  }

  package func validate() throws { try ContextCheck.check(Argument.isFileName(stamp), stamp, "a file name", "stamp") }
}

extension ContextCheck {
  static func check(nodes: [String], _ field: String) throws(EaselError) {
    for node in nodes { try check(Argument.isSubdomain(node), node, "a node name (RFC 1123)", field) }
  }
}
