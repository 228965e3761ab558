package import EaselModel

/// Gives the site a key and a name in a fleet; a member gets another address. It contacts nobody.
package struct JoinFleet: SiteRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "join-fleet")
  /// Nil for the site's own name, or the one that it has in the fleet.
  package var name: String?
  /// It can contain a login. Nil for a site that only a stick reaches.
  package var url: SentSecret?
  package var fleetID: String?
  package var mode: Membership.Mode?
  /// From an invitation; nil keeps the site's key, or makes one.
  package var key: SentSecret?

  package init(name: String?, url: SentSecret?, fleetID: String? = nil, mode: Membership.Mode? = nil) {
    (self.name, self.url, self.fleetID, self.mode) = (name, url, fleetID, mode)
  }
}

/// Fetches and applies the order, and sends a report. What has gone wrong on the way is in the status of the reply.
package struct SyncFleet: SiteRequest {
  package static let kind = RequestKind<Membership>.change(.operator, audit: "sync-fleet")
  package var stick: String?

  package init(stick: String? = nil) { self.stick = stick }
  package var usesLocalFiles: Bool { stick != nil }
}

/// Lets the order with this digest be applied at a site that asks for approval.
package struct ApproveOrder: SiteRequest {
  package static let kind = RequestKind<Membership>.change(.operator, audit: "approve-order")
  package var digest: String

  package init(digest: String) { self.digest = digest }
}

/// Decides about the differences with this digest between the site and its order.
package struct ResolveDifferences: SiteRequest {
  package static let kind = RequestKind<Membership>.change(.administrator, audit: "resolve-differences")
  package var digest: String
  package var keepsSite: Bool

  package init(digest: String, keepsSite: Bool) { (self.digest, self.keepsSite) = (digest, keepsSite) }
}

package struct SetFleetMode: SiteRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "set-fleet-mode")
  package var mode: Membership.Mode

  package init(_ mode: Membership.Mode) { self.mode = mode }
}

package struct LeaveFleet: SiteRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "leave-fleet")

  package init() {}
}

extension SiteSnapshot {
  package func requireMembership() throws -> Membership {
    guard let membership else {
      throw EaselError(
        .notFound, .noFleet, "this site is in no fleet",
        advice: "join one: \(easel: "fleet join URL --name NAME"); at headquarters, give --fleet DIR")
    }
    return membership
  }
}
