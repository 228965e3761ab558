import EaselYAML
import EaselModel
import EaselSiteAPI

/// How a site joins a fleet: in a box's menu, in box.yaml, or in an invitation.
package struct FleetEntry: Decodable, Sendable, Hashable {
  /// Nil for a box that only a stick reaches.
  package var url: String?
  package var name: String?
  private var id: PlainText?
  private var mode: Membership.Mode?
  private var key: PlainText?

  package init(url: String?, name: String?, id: String?) {
    (self.url, self.name, self.id) = (url, name, id.map(PlainText.init))
  }

  package var problem: String? {
    // A key that was cut short would be another one, which headquarters does not know.
    key.map(\.text.count) ?? 44 == 44 ? Membership.problem(name: name, fleetID: id?.text) : "its key is incomplete"
  }

  package var request: JoinFleet {
    var request = JoinFleet(name: name, url: url.map { SentSecret(Secret($0)) }, fleetID: id?.text, mode: mode)
    request.key = key.map { SentSecret(Secret($0.text)) }
    return request
  }
}

extension LocalBoxService {
  /// Uses the stick that has the fleet's orders, or else the network.
  func syncFleet(as user: BoxUser, progress: @escaping @Sendable (String) -> Void) throws -> String {
    let client = try site(user.name)
    var failure: EaselError?
    for stick in try Sticks.list() {
      progress("syncing with \(stick.label); leave it inserted")
      do {
        try removeOldImages(as: user)
        let (membership, note) = try Sticks.using([stick.folder], writes: true) {
          try client.send(SyncFleet(stick: stick.folder))
        }
        return try describe(membership) + "\n\n" + note
      } catch let error as EaselError { failure = failure == nil || !error.is(.noFleet) ? error : failure }
    }
    guard try client.snapshot().requireMembership().spec.url != nil else {
      throw failure
        ?? EaselError(
          .notFound, .noFleet, "found no stick", advice: "insert the fleet's stick, then choose Sync with the fleet")
    }
    progress("syncing with the git host")
    return try describe(client.send(SyncFleet()))
  }

  /// What `easel fleet status` says, with advice for someone who has no shell.
  private func describe(_ membership: Membership) throws -> String {
    let state = membership.status.order.state
    let advice =
      switch state {
      case .notAccepted: "Tell headquarters the name and the fingerprint, and compare the fleet's id."
      case .applying where membership.spec.url == nil: "To take the result along, sync again when it has ended."
      default: state.needsPerson ? "Open the site: its Overview shows what you can do." : ""
      }
    return try (easel("fleet", "status").split(separator: "\nNext: ").first ?? "")
      + (advice.isEmpty ? "" : "\n\n" + advice)
  }
}
