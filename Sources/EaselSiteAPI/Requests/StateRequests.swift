package import EaselModel

/// The current state of the site. Unchanged objects are shared with earlier snapshots.
package struct GetSnapshot: SiteRequest {
  package struct Version: Codable, Sendable {
    package let site: UID
    package let number: Int64
  }

  package static let kind = RequestKind<SiteUpdate>.read(.viewer)
  /// Set by a console, which also gets new events and audit records, the engine and the content.
  package var feed: FeedPosition?
  /// The version of which the client has a copy. If the site knows the changes since then, the reply has only those.
  package var since: Version?
  package init(feed: FeedPosition? = nil) { self.feed = feed }
}

/// The numbers of the last event and audit record that a console has.
package struct FeedPosition: Codable, Sendable {
  package var event: Int64
  package var audit: Int64
  /// `SiteUpdate.monitoringVersion` of the last update.
  package var monitoring: Int?

  package init(event: Int64 = 0, audit: Int64 = 0) { (self.event, self.audit) = (event, audit) }
}

package struct SiteUpdate: Codable, Sendable {
  /// A console gets at most this many events and audit records: the newest.
  package static let feedLimit = 1000

  package var snapshot: SiteSnapshot
  /// By kind. If it is set, the snapshot has only the objects that have changed.
  package var deleted: [String: [UID]]?
  package var realNow = Timestamp.wallClock()
  /// Why this is a read-only copy of the site.
  package var writeError: EaselError?
  package var user: SiteUser?
  package var events: [Event] = []
  package var audit: [AuditRecord] = []
  package var leader: EngineLeader?
  package var content: StoredVersions?
  /// Nil if the console has this version of it, or the site is of an earlier release.
  package var monitoring: Monitoring?
  package var monitoringVersion: Int?

  package init(_ snapshot: SiteSnapshot) { self.snapshot = snapshot }
}

/// The clusters and operations of a site that takes long to read whole; nil for a small one.
package struct GetSummary: SiteRequest {
  package static let kind = RequestKind<SiteSnapshot?>.read(.viewer)
  /// Only so many clusters, without their observations, and a few of their operations. Those that are not running come first.
  package var limit: Int?
  package init(limit: Int? = nil) { self.limit = limit }
}

/// The number of the site's last write, which is cheap to poll.
package struct Ping: SiteRequest {
  package static let kind = RequestKind<Int64>.read(.viewer)
  /// The cluster on the screen, which the engine then polls more often.
  package var viewing: UID?
  package init(viewing: UID? = nil) { self.viewing = viewing }
}

/// Oldest first.
package struct ListEvents: SiteRequest {
  package static let kind = RequestKind<[Event]>.read(.viewer)
  package var after: Int64
  package var object: UID?
  /// Only the newest ones.
  package var tail: Int?
  package init(after: Int64 = 0, object: UID? = nil, tail: Int? = nil) {
    (self.after, self.object, self.tail) = (after, object, tail)
  }
}

/// Oldest first.
package struct ListAuditRecords: SiteRequest {
  package static let kind = RequestKind<[AuditRecord]>.read(.viewer)
  package var after: Int64
  package var tail: Int?
  package init(after: Int64 = 0, tail: Int? = nil) { (self.after, self.tail) = (after, tail) }
}

package struct VerifyAudit: SiteRequest {
  package static let kind = RequestKind<AuditReport>.read(.viewer)
  package init() {}
}

package struct AuditReport: Codable, Sendable {
  private var kind = "AuditVerification"
  package var records: Int
  package var intact: Bool
  package var findings: [String]
  package init(records: Int, intact: Bool, findings: [String]) {
    (self.records, self.intact, self.findings) = (records, intact, findings)
  }
}

/// A snapshot has only the latest tasks. These are all, or those of a name or an operation, in the order of their start.
package struct ListTasks: SiteRequest {
  package static let kind = RequestKind<[DurableTask]>.read(.viewer)
  package var name: String?
  package var operation: String?
  package init(name: String? = nil, operation: String? = nil) { (self.name, self.operation) = (name, operation) }
}

package struct GetTaskLog: SiteRequest {
  package static let kind = RequestKind<[String]>.read(.viewer)
  package var task: String
  /// The number of the first line, from 0.
  package var from: Int
  package init(task: String, from: Int = 0) { (self.task, self.from) = (task, from) }
}
