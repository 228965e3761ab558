/// The state of one site: transactions over objects, claims, observations, events, audit log, secrets and the lease.
///
/// `MemoryStore` and the SQLite store in EaselStore pass the same tests. All calls block, so keep them off Swift's
/// shared threads. A body must use only its transaction, not the store, and only until it returns.
package protocol SiteStore: AnyObject, Sendable {
  /// Runs `body` on one consistent state. Throws `EaselError`.
  func read<T>(_ body: (any StoreReader) throws -> T) throws -> T

  /// Runs `body` in a transaction that is on disk when the call returns, or leaves no trace when it throws.
  ///
  /// - Parameter epoch: the epoch that the caller leads with; the transaction fails with `LeadershipLost` (conflict) if
  ///   the lease has another epoch. Nil for users, whose changes contain only versions.
  @discardableResult
  func write<T>(epoch: Int64?, _ body: (any StoreWriter) throws -> T) throws -> T

  /// The number of the last write. It increases with every commit of any process and is cheap to poll.
  func latestVersion() throws -> Int64
}

/// Reads inside a transaction.
package protocol StoreReader {
  func record(_ kind: Kind, uid: UID) throws -> Record?
  func record(_ kind: Kind, name: String) throws -> Record?
  /// All objects of a kind, by name; only those of one cluster when `scope` is given.
  func records(_ kind: Kind, scope: UID?) throws -> [Record]
  /// Iterates over all objects of a kind, by name, with only one of them in memory at a time.
  func each(_ kind: Kind, _ take: (Record) throws -> Void) throws
  /// The objects written after `version`, in order, and the uids deleted since then and not written again.
  func changes(since version: Int64) throws -> StoreChanges
  func latestVersion() throws -> Int64
  /// Finished operations beyond the site's limits, oldest first, with their tasks.
  ///
  /// - Parameters:
  ///   - now: the site's time.
  ///   - count: the maximum number.
  func outdated(_ history: Site.History, at now: Timestamp, count: Int) throws -> [EndedOperation]
  func claim(host: UID) throws -> Claim?
  func claims(cluster: UID?) throws -> [Claim]
  /// The latest observation of an object from each source.
  func observations(of object: UID) throws -> [Observation]
  /// The observations stored after a version, in order.
  func observations(since version: Int64) throws -> [Observation]
  /// The events after `sequence`, oldest first. `object` limits them to one object, or to a cluster with its machines,
  /// operations, tasks and hosts.
  func events(after sequence: Int64, object: UID?, limit: Int) throws -> [Event]
  func auditRecords(after sequence: Int64, limit: Int) throws -> [AuditRecord]
  /// The numbers of the newest event and of the newest audit record; 0 if there is none. Both count without gaps.
  func lastSequences() throws -> (event: Int64, audit: Int64)
  func lease() throws -> Lease
  /// The names and expiry times of the secrets with a prefix; `Timestamp.never` for those that do not expire.
  func secretNames(prefix: String) throws -> [String: Timestamp]
  /// The decrypted value; nil if it does not exist.
  func secret(_ name: String) throws -> Secret?
  /// A part of a simulated site's world.
  func worldPart(_ key: String) throws -> [UInt8]?
  func worldParts() throws -> [String: [UInt8]]
}

extension StoreReader {
  package func lastAuditRecord() throws -> AuditRecord? {
    try auditRecords(after: lastSequences().audit - 1, limit: 1).last
  }

  /// The decrypted secrets of an object, by their names within it.
  package func secrets(of object: ObjectReference) throws -> [String: Secret] {
    let prefix = object.secret("")
    return try secretNames(prefix: prefix).keys.reduce(into: [:]) { secrets, name in
      secrets[String(name.dropFirst(prefix.count))] = try secret(name)
    }
  }
}

/// Writes inside a transaction.
package protocol StoreWriter: StoreReader {
  /// Writes an object and returns its new version.
  ///
  /// - Parameter expecting: the version that must be stored now: 0 means it must not exist, nil accepts any.
  /// - Throws: `Conflict` (conflict) when the stored version is another or the name is taken by another uid.
  @discardableResult
  func put(_ record: Record, expecting: Int64?) throws -> Int64
  /// Deletes an object if it exists.
  func delete(_ kind: Kind, uid: UID) throws
  /// Fails with `Conflict` unless the object's stored version is the given one; 0 means "absent".
  func require(_ kind: Kind, uid: UID, version: Int64) throws
  /// Claims a host. Fails with `HostClaimed` (conflict) if the host, or the pod CIDR in that cluster, is already
  /// claimed.
  func insert(_ claim: Claim) throws
  func deleteClaim(host: UID) throws
  /// Stores the observation unless a newer or equal one of its source exists. Returns whether it was stored.
  @discardableResult
  func append(_ observation: Observation) throws -> Bool
  /// Deletes the observations of an object.
  func deleteObservations(of object: UID) throws
  @discardableResult
  func append(_ event: Event) throws -> Int64
  @discardableResult
  func append(_ record: AuditRecord) throws -> Int64
  func setLease(_ lease: Lease) throws
  func setSecret(_ name: String, _ value: Secret, expiresAt: Timestamp?) throws
  func deleteSecrets(prefix: String) throws
  func setWorldPart(_ key: String, _ bytes: [UInt8]?) throws
}

/// The changes in a store since a version.
package struct StoreChanges: Sendable {
  /// The version after these changes, to pass to the next request.
  package var version: Int64
  package var records: [Record]
  package var deleted: [(kind: Kind, uid: UID)]
  /// False if deletions since then may have been pruned, or if the store is older than that version: the reader must
  /// reload everything.
  package var complete: Bool

  package init(
    version: Int64, records: [Record] = [], deleted: [(kind: Kind, uid: UID)] = [], complete: Bool = true
  ) {
    (self.version, self.records, self.deleted, self.complete) = (version, records, deleted, complete)
  }
}

/// How much history a store keeps.
package struct StoreRetention: Sendable {
  /// How many events are kept.
  package var events: Int64
  /// How many deletions the change feed keeps.
  package var deletions: Int64

  package init(events: Int64 = 100_000, deletions: Int64 = 100_000) {
    (self.events, self.deletions) = (events, deletions)
  }
}

extension StoreReader {
  /// Whether an event matches a request: for the object itself, or for everything in a cluster.
  package func eventScope(of event: Event) throws -> UID? {
    if let record = try record(event.object.kind, uid: event.object.uid), let scope = record.scope { return scope }
    guard let operation = event.operation else { return nil }
    return try record(.operation, name: operation)?.scope
  }
}
