extension Site {
  /// How much history a site keeps: finished operations with their tasks and logs. The audit log is not included.
  package struct History: Codable, Sendable, Hashable {
    /// How many operations of each target are always kept, so that their numbers are not reused.
    package static let ofEachTarget = 3

    /// How many finished operations are kept.
    package var operations: Int
    /// How many days they are kept.
    package var days: Int

    package init(operations: Int = 500, days: Int = 180) { (self.operations, self.days) = (operations, days) }

    /// Both fields are optional in a definition.
    package init(from decoder: any Decoder) throws {
      let fields = try decoder.container(keyedBy: CodingKeys.self)
      self.init()
      operations = try fields.decodeIfPresent(Int.self, forKey: .operations) ?? operations
      days = try fields.decodeIfPresent(Int.self, forKey: .days) ?? days
    }

    /// Operations that finished before this time are outdated.
    package func start(at now: Timestamp) -> Timestamp { now.adding(seconds: -86_400 * Double(days)) }
  }
}

/// A finished operation, with what is needed to delete it.
package struct EndedOperation: Sendable {
  package var uid: UID
  package var tasks: [(uid: UID, name: String)]

  package init(uid: UID, tasks: [(uid: UID, name: String)]) { (self.uid, self.tasks) = (uid, tasks) }
}
