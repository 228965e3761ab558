/// The identity of an agent: `0.2.0+1a2b3c4d`, the release and the digest of its program. Easel 0.1 reports no digest.
package struct AgentBuild: Sendable, Hashable, CustomStringConvertible {
  package let description: String

  package init(_ text: String) { description = text }

  /// A build of this release.
  package init(digest: String) { description = "\(AgentProtocol.release)+\(digest)" }

  /// Whether an upgrade installs this build in place of another. It never replaces a later release.
  package func replaces(_ other: AgentBuild) -> Bool {
    self != other && !release.lexicographicallyPrecedes(other.release)
  }

  private var release: [Int] { description.prefix { $0 != "+" }.split(separator: ".").map { Int($0) ?? 0 } }
}
