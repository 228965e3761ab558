/// What a user of a site may do. Each role includes the ones before it.
package enum UserRole: String, Codable, Sendable, CaseIterable, Comparable {
  case viewer, `operator`, administrator

  package static func < (a: UserRole, b: UserRole) -> Bool { a != b && (a == .viewer || b == .administrator) }
}
