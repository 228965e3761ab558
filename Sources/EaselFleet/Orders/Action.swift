import EaselModel

/// Something that a site is told to do once, beside its definitions.
package struct Action: Codable, Sendable, Hashable {
  package enum Verb: String, Sendable, CaseIterable {
    case retry, skip, abort
    /// An abort that is refused once a node was touched.
    case cancel
    case repair, backup
  }

  package var id: String
  /// A `Verb`, or one of a later release.
  package var verb: String
  package var cluster: String?
  /// With its uid, as a restored site can use the name again. Nil in a retry of the order itself.
  package var operation: String?
  package var uid: String?
  package var step: String?
  package var item: String?
  package var issuedAt: Timestamp
  package var expiresAt: Timestamp

  /// `retry upgrade-edge-3`.
  package var title: String {
    ([verb, operation ?? cluster ?? "the order"] + (item.map { ["at", $0] } ?? [])).joined(separator: " ").oneLine(200)
  }
}
