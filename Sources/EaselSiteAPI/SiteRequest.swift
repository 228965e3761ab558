package import EaselModel

/// A read or a change of a site. Its stored properties are its arguments.
///
/// To add one, declare it in Requests, list it in `SiteRequests.all`, and give it a handler in EaselSite. The names of its type and of
/// its properties are part of the protocol: add, but never rename.
package protocol SiteRequest: Codable, Sendable {
  associatedtype Reply: Codable & Sendable
  static var kind: RequestKind<Reply> { get }
  /// Whether it names files of the caller's machine, which a site on another machine cannot open.
  var usesLocalFiles: Bool { get }
  /// Itself, if it is a `CommandRequest`. Casting every request instead would add milliseconds to each start.
  static var asCommand: (any CommandRequest.Type)? { get }
}

extension SiteRequest {
  package static var name: String { "\(Self.self)" }
  package static var role: UserRole { kind.role }
  package var usesLocalFiles: Bool { false }
  package static var asCommand: (any CommandRequest.Type)? { nil }
}

/// The reply of a request, who may send it, and whether it is audited.
package struct RequestKind<Reply>: Sendable {
  /// The least role. A handler can require more for certain arguments.
  package let role: UserRole
  /// The verb of its audit record, unless the handler writes its own; nil if it changes no setting and hands out no secret.
  package let auditVerb: String?

  static func read(_ role: UserRole) -> Self { Self(role: role, auditVerb: nil) }
  static func change(_ role: UserRole, audit verb: String) -> Self { Self(role: role, auditVerb: verb) }
}

/// The reply of a request that has nothing to say.
package struct Done: Codable, Sendable {
  package init() {}
}

/// A secret in a request or a reply. `Secret` itself cannot be encoded, so that none is stored or printed by accident.
package struct SentSecret: Codable, Sendable {
  package let secret: Secret

  package init(_ secret: Secret) { self.secret = secret }
  package init(from decoder: any Decoder) throws { secret = Secret(try String(from: decoder)) }
  package func encode(to encoder: any Encoder) throws { try secret.text.encode(to: encoder) }
}
