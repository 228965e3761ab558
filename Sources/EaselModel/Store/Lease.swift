/// The lease of the engine that leads the store. The epoch increases with every new leader, and commits with older
/// epochs are refused.
package struct Lease: Codable, Sendable, Hashable {
  /// 0 if there has never been a leader.
  package var epoch: Int64
  /// The holder: process id, machine and start time.
  package var holder: String
  /// The real time at which another engine may take it.
  package var expiresAt: Timestamp

  package init(epoch: Int64, holder: String, expiresAt: Timestamp) {
    (self.epoch, self.holder, self.expiresAt) = (epoch, holder, expiresAt)
  }

  /// The lease of a new store.
  package static let none = Lease(epoch: 0, holder: "", expiresAt: .zero)

  /// Whether the lease is held at a time.
  package func isHeld(at now: Timestamp) -> Bool { epoch > 0 && expiresAt > now }
}

extension EaselError {
  /// The error for a commit of an engine that no longer leads.
  package static func leadershipLost(claimed: Int64, current: Lease) -> EaselError {
    EaselError(
      .conflict, .leadershipLost,
      "committing under epoch \(claimed): another engine leads under epoch \(current.epoch)"
        + (current.holder.isEmpty ? "" : " by \(current.holder)"),
      advice: "stop this engine; the new one continues its work")
  }
}
