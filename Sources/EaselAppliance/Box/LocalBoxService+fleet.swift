import EaselYAML
import EaselModel
import EaselSiteAPI

/// How a box's site joins a fleet, in its menu or in box.yaml.
package struct FleetEntry: Decodable, Sendable, Hashable {
  /// Nil for a box that only a stick reaches.
  package var url: String?
  package var name: String?
  private var id: PlainText?
  private var mode: Membership.Mode?

  package init(url: String?, name: String?, id: String?) {
    (self.url, self.name, self.id) = (url, name, id.map(PlainText.init))
  }

  package var problem: String? { Membership.problem(name: name, fleetID: id?.text) }
  var request: JoinFleet {
    JoinFleet(name: name, url: url.map { SentSecret(Secret($0)) }, fleetID: id?.text, mode: mode)
  }
}

extension LocalBoxService {
  /// Uses the stick that has the fleet's orders, or else the network.
  ///
  /// - Returns: what `easel fleet status` says then.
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
        let advice =
          membership.status.order.state == .applying ? " To take the result along, sync again when it has ended." : ""
        return try easel("fleet", "status") + "\n\n" + note + advice
      } catch let error as EaselError { failure = failure == nil || !error.is(.noFleet) ? error : failure }
    }
    guard try client.snapshot().requireMembership().spec.url != nil else {
      throw failure
        ?? EaselError(
          .notFound, .noFleet, "found no stick", advice: "insert the fleet's stick, then choose Sync with the fleet")
    }
    progress("syncing with the git host")
    try client.send(SyncFleet())
    return try easel("fleet", "status")
  }
}
