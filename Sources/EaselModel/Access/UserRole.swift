/// What a user of a site may do. Each role includes the ones before it.
package enum UserRole: String, Codable, Sendable, CaseIterable, Comparable {
  case viewer, `operator`, administrator

  package static func < (a: UserRole, b: UserRole) -> Bool { a != b && (a == .viewer || b == .administrator) }
}

/// Who sends requests to a site.
package struct SiteUser: Codable, Sendable, Hashable {
  package let name: String
  package let role: UserRole
  /// The same for the audit log, with the client's address where that is known.
  package let actor: Actor

  package init(_ actor: Actor, role: UserRole) {
    (self.actor, self.role, name) = (actor, role, String(actor.name.split(separator: " (").first ?? ""))
  }
}
