/// A permission for hosts to register with the site.
package struct Invitation: Codable, Sendable, Hashable {
  package var id: String
  /// The public key that follows from its code.
  package var key: String
  package var expiresAt: Timestamp
  /// How many hosts may register with it.
  package var uses: Int
  package var revoked = false
  package var registrations: [Registration] = []
  /// Why the last host that used it was refused.
  package var refusal: String?

  package init(id: String, key: String, expiresAt: Timestamp, uses: Int) {
    (self.id, self.key, self.expiresAt, self.uses) = (id, key, expiresAt, uses)
  }

  package enum State: String, Sendable { case open, used, expired, revoked }

  package func state(at now: Timestamp) -> State {
    revoked ? .revoked : registrations.count >= uses ? .used : now >= expiresAt ? .expired : .open
  }
}

/// A host that has used an invitation.
package struct Registration: Codable, Sendable, Hashable {
  package enum State: String, Codable, Sendable { case pending, accepted, rejected }

  package var name: String
  package var address: String
  /// Its public key, for the tunnel and as its host key.
  package var key: String
  package var fingerprint: String
  package var state = State.pending
  /// What the host has last reported as failed.
  package var error: String?

  package init(name: String, address: String, key: String, fingerprint: String) {
    (self.name, self.address, self.key, self.fingerprint) = (name, address, key, fingerprint)
  }
}

/// A new invitation with its secret, which is not stored.
package struct IssuedInvitation: Codable, Sendable, Hashable {
  package var id: String
  package var expiresAt: Timestamp
  /// For a box.
  package var code: String
  /// For any other Linux.
  package var command: String
  package var cloudInit: String

  package init(_ invitation: Invitation, code: String, script: String) {
    (id, expiresAt, self.code) = (invitation.id, invitation.expiresAt, code)
    command = "sudo sh -ec '\(script)'"
    cloudInit = "#cloud-config\nruncmd:\n  - [sh, -ec, '\(script)']\n"
  }
}
