import EaselModel

/// Invites hosts to register themselves. All methods block.
package protocol InvitationService: Sendable {
  /// For one host and an hour, at this machine's first address.
  func invite() throws -> IssuedInvitation
  func invitations() throws -> [Invitation]
  /// The intent that adds a pending host.
  func acceptance(of registration: Registration, in site: SiteSnapshot) throws -> Intent
  func reject(_ registration: Registration) throws
}

extension [Invitation] {
  /// The records lag behind an acceptance until the engine has run.
  package func pending(in site: SiteSnapshot) -> [Registration] {
    let accepted = Set(site.hosts.compactMap { $0.spec.tunnel?.key })
    return flatMap(\.registrations).filter { $0.state == .pending && !accepted.contains($0.key) }
  }
}
