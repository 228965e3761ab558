import EaselModel
/// Contacts hosts that the site does not know, or not at that address. Hosts of the site are read through `SiteAccess`.
package protocol HostService: Sendable {
  /// Fetches a host's key without logging in, as `SHA256:...`.
  func hostKey(at address: HostAddress) async throws -> String
  /// Stores a key that the user has confirmed, and logs in.
  func logIn(to address: HostAddress, trusting key: String) async throws -> HostLogin

  /// Verifies that a host responds under a new address, and returns its spec with that address. Blocks.
  func relocate(_ host: Host, to address: String) throws -> Host.Spec
}

/// What a login to a host has found out.
package struct HostLogin: Sendable, Hashable {
  /// By which address of its own the host was reached.
  package var address: String
  package var isRoot: Bool

  package init(address: String, isRoot: Bool) { (self.address, self.isRoot) = (address, isRoot) }
}
