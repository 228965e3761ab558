import EaselProcess

/// What a program calls itself, so that an engine of another build can be told from this one.
package struct Build: Codable, Sendable, Hashable, CustomStringConvertible {
  package var version: String
  /// The first digits of the digest that the linker has put into the program; `unknown` where it has put none.
  package var digest: String

  package static let current = Build(version: AgentProtocol.release, digest: BuildID.current)

  package init(version: String, digest: String) { (self.version, self.digest) = (version, digest) }

  package var description: String { "\(version) (build \(digest))" }
}
