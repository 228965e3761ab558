/// A site's place in a fleet, named as the fleet knows the site. A site has at most one.
package struct Membership: Resource {
  package static let kind = Kind.membership
  package static let words = ["membership", "memberships"]

  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }

  /// What a site does with a new order.
  package enum Mode: String, Codable, Sendable, CaseIterable { case follow, approve, hold }

  package struct Spec: Codable, Sendable, Hashable {
    /// The repository, without a login; nil for a site that only a stick reaches.
    package var url: String?
    package var mode: Mode
    /// Nil until the first contact, unless it was given.
    package var fleetID: String?
    /// Of the key that signs the site's reports and logs in to the git host.
    package var publicKey: String

    package init(url: String?, mode: Mode, fleetID: String?, publicKey: String) {
      (self.url, self.mode, self.fleetID, self.publicKey) = (url, mode, fleetID, publicKey)
    }
  }

  /// What has become of the last order.
  package struct Order: Codable, Sendable, Hashable {
    package enum State: String, Codable, Sendable, CaseIterable, Spoken {
      case notAccepted = "NotAccepted", applied = "Applied", applying = "Applying"
      /// For a window, for content, or for another operation.
      case waiting = "Waiting"
      case needsApproval = "NeedsApproval", held = "Held", diverged = "Diverged", refused = "Refused", failed = "Failed"

      package var needsPerson: Bool { [.needsApproval, .diverged, .refused, .failed].contains(self) }
    }

    package var state = State.notAccepted
    package var message = ""
    /// Of the site's files in the repository; it stays the same while only other sites change.
    package var digest: String?
    package var commit: String?
    package var signer: String?
    /// Between the site and its order, a field each.
    package var differences: [String] = []
    /// A decision about the differences names this, so that it does not apply to later ones.
    package var differencesDigest: String?
    package var wantedContent: [String] = []
    /// What the order contains and the site has no use for, a sentence each; nil for nothing.
    package var unused: [String]?
    /// What has become of the order's actions, such as a retry; nil if it has none.
    package var actions: [ActionResult]?

    package init() {}
  }

  package struct ActionResult: Codable, Sendable, Hashable {
    package var id: String
    /// Whether it was refused, or has expired.
    package var hasFailed: Bool
    package var message: String

    package init(id: String, hasFailed: Bool, message: String) {
      self.id = id
      self.hasFailed = hasFailed
      self.message = message
    }
  }

  package struct Status: ObjectStatus {
    package var fleet: String?
    package var syncSeconds = 60
    package var syncedAt: Timestamp?
    package var order = Order()
    /// Why the last exchange has failed, or its commit was rejected.
    package var problem: Problem?
    /// When it last found a report with its own key that it had not sent, unless that is long ago.
    package var duplicateAt: Timestamp?

    package init() {}
  }

  package struct Problem: Codable, Sendable, Hashable {
    package var code: String
    package var message: String

    package init(_ error: EaselError) { (code, message) = (error.code, error.description) }
  }

  /// What is wrong with the values that a site joins with; nil if nothing is.
  package static func problem(name: String?, fleetID: String?) -> String? {
    if let name, let problem = Syntax.labelProblem(name) {
      return "\"\(name)\" cannot name a site in a fleet: \(problem)"
    }
    guard let fleetID, fleetID.count != 20 || !fleetID.allSatisfy("0123456789abcdef".contains) else { return nil }
    return "\"\(fleetID)\" is not the id of a fleet, which has 20 characters from 0 to 9 and a to f"
  }

  package static let columns: [PrintedColumn<Membership>] = [
    .name, PrintedColumn("FLEET") { member, _ in member.status.fleet ?? "-" },
    PrintedColumn("MODE") { member, _ in member.spec.mode.rawValue },
    PrintedColumn("ORDER") { member, _ in member.status.order.state.rawValue }, .age,
  ]
}

extension Kind {
  package static let membership = Kind("Membership")
}

extension SiteSnapshot {
  package var membership: Membership? { objects[Membership.self].first }
}
