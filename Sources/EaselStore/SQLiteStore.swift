import EaselModel
import Synchronization

/// The state of a site in one SQLite file, shared by all processes of its owner.
///
/// Design: `BEGIN IMMEDIATE` takes SQLite's write lock before anything is read, so everything that a transaction checks
/// (versions, the lease's epoch, claims) is still valid when it commits, across threads and processes. A leader that is
/// suspended inside a transaction holds that lock and blocks others (`StoreBusy`), but cannot be replaced; one that is
/// suspended before it fails the epoch check when it resumes. Readers see a consistent snapshot and never wait (WAL).
/// Rejected: a single connection (readers waited for fsync), and SQLite's own mutexes (slower, and they do not protect
/// statements between steps).
package final class SQLiteStore: SiteStore {
  let directory: StoreFolder
  let opening: Opening
  private let retention: StoreRetention
  private let readsHistory: Bool
  private let knownSchema: Int64
  private let cache: RecordCache
  private let writerLock = Mutex(())
  /// Only used inside `writerLock`.
  private let writer: Session
  private let checkpointer: Checkpointer
  private let readers = Mutex<[Session]>([])
  private let pollLock = Mutex(())
  /// Only used inside `pollLock`.
  private let poll: Poll
  private let copy: StoreCopy?
  /// Why the site could not be opened for writing, if this is a copy.
  package let refusal: EaselError?

  /// A connection with its own coders, used by one thread at a time.
  final class Session: @unchecked Sendable {
    let connection: Connection
    let coding: RecordCoding

    init(_ connection: Connection, _ memory: StoreMemory) {
      (self.connection, coding) = (connection, RecordCoding(memory))
    }
  }

  /// A separate connection for `latestVersion`: `data_version` shows whether another connection has committed.
  private final class Poll: @unchecked Sendable {
    let connection: Connection
    var dataVersion: Int64 = -1
    var version: Int64 = 0

    init(_ connection: Connection) { self.connection = connection }
  }

  /// Opens the site in a directory.
  ///
  /// - Parameters:
  ///   - create: create the directory (mode 0700), keys and database if they are missing.
  ///   - readsHistory: whether reading all operations or tasks includes finished ones, which are by far the most.
  ///   - migrations: the schema's history; only tests pass another.
  /// - Throws: `EaselError` with the code `NoSite`, `NotOwner`, `UnsafeDirectory`, `ReadOnly`, `Corrupt`,
  ///   `NewerSchema`, `NewerState`, `DiskFull`, `StoreBusy` or `StoreFailed`.
  package static func open(
    directory path: String, create: Bool, retention: StoreRetention = StoreRetention(), memory: StoreMemory = .engine,
    readsHistory: Bool = true, migrations: [Migration] = Schema.migrations, busyMilliseconds: Int32 = 10_000
  ) throws -> SQLiteStore {
    let directory = try StoreFolder(path, create: create, busyMilliseconds: busyMilliseconds)
    let opening = Opening(
      directory: directory, migrations: migrations, busyMilliseconds: busyMilliseconds, memory: memory)
    return try SQLiteStore(
      opening, directory, create: create, retention: retention, readsHistory: readsHistory)
  }

  /// Opens a site for reading. If its file system is full or read-only, opens a copy in memory; writes to the copy fail
  /// with `refusal`.
  ///
  /// - Parameter places: folders for the copy; nil for the in-memory file systems of this machine.
  package static func openToRead(
    directory path: String, memory: StoreMemory = .engine, readsHistory: Bool = true, places: [String]? = nil
  ) throws -> SQLiteStore {
    do {
      return try open(directory: path, create: false, memory: memory, readsHistory: readsHistory)
    } catch let error as EaselError where error.is(.diskFull, .readOnly) {
      let directory = try StoreFolder(path, create: false)
      guard let copy = try? StoreCopy(of: directory, in: places ?? StoreCopy.placesInMemory) else { throw error }
      let opening = Opening(
        directory: copy.folder, migrations: Schema.migrations, busyMilliseconds: 10_000, memory: memory)
      return try SQLiteStore(
        opening, directory, create: false, retention: StoreRetention(), readsHistory: readsHistory, copy: copy,
        refusal: error)
    }
  }

  /// Removes what `openToRead` has copied, before the process ends.
  package static func removeCopies() { StoreCopy.removeOwn() }

  /// - Parameter folder: the folder of the keys and of `audit.head`.
  private init(
    _ opening: Opening, _ folder: StoreFolder, create: Bool, retention: StoreRetention, readsHistory: Bool,
    copy: StoreCopy? = nil, refusal: EaselError? = nil
  ) throws {
    let memory = opening.memory
    let writing = try opening.prepare(create: create)
    let polling = try opening.connect()
    (self.copy, self.refusal) = (copy, refusal)
    cache = RecordCache(limit: memory.objects)
    self.opening = opening
    self.retention = retention
    self.readsHistory = readsHistory
    directory = folder
    knownSchema = opening.migrations.last?.version ?? 0
    writer = Session(writing, memory)
    writing.followLog()
    checkpointer = Checkpointer { try opening.connect() }
    poll = Poll(polling)
  }

  deinit { checkpointer.end() }

  /// The directory that holds the site.
  package var path: String { directory.path }

  package func read<T>(_ body: (any StoreReader) throws -> T) throws -> T { try reading { try body($0) } }

  func reading<T>(_ body: (SQLiteTransaction) throws -> T) throws -> T {
    let session = try readers.withLock { $0.popLast() } ?? Session(opening.connect(), opening.memory)
    try session.connection.run("BEGIN")
    // A session is reused only if its transaction has ended; otherwise it is closed.
    let result = Result { () throws -> T in
      try checkSchema(session.connection)
      return try body(transaction(on: session))
    }
    try session.connection.run("ROLLBACK")
    readers.withLock { if $0.count < 4 { $0.append(session) } }
    return try result.get()
  }

  @discardableResult
  package func write<T>(epoch: Int64?, _ body: (any StoreWriter) throws -> T) throws -> T {
    if let refusal { throw refusal }
    return try writerLock.exclusively {
      let connection = writer.connection
      try connection.run("BEGIN IMMEDIATE")
      let transaction: SQLiteTransaction
      let result: T
      do {
        try checkSchema(connection)
        transaction = try self.transaction(on: writer)
        if let epoch {
          let lease = try transaction.lease()
          if lease.epoch != epoch { throw EaselError.leadershipLost(claimed: epoch, current: lease) }
        }
        result = try body(transaction)
        try transaction.finish(retention)
        try connection.run("COMMIT")
      } catch {
        // SQLite rolls back automatically after some errors (a full disk); this then fails without effect.
        try? connection.run("ROLLBACK")
        throw error
      }
      cache.insert(transaction.written.values)
      // The commit is valid even if this cannot be written; the next audit record writes it again.
      try? transaction.auditHead?.write(directory)
      checkpointer.committed(on: connection)
      return result
    }
  }

  package func latestVersion() throws -> Int64 {
    try pollLock.exclusively {
      let now = try poll.connection.row("PRAGMA data_version") { $0.integer(0) } ?? 0
      if now != poll.dataVersion {
        poll.version = try poll.connection.row("SELECT version FROM counter") { $0.integer(0) } ?? 0
        poll.dataVersion = now
      }
      return poll.version
    }
  }

  /// Checks the whole file and returns its errors. Takes about a second per gigabyte.
  package func checkIntegrity() throws -> [String] {
    try reading { transaction in
      try transaction.connection.rows("PRAGMA integrity_check(20)") { $0.text(0) }.filter { $0 != "ok" }
    }
  }

  /// Throws if the site's keys are missing, damaged or readable by others.
  package func checkKeys() throws {
    let keys = Keys(directory: directory)
    _ = try (keys.seal(), keys.audit())
  }

  /// Verifies every audit record against its keyed hash, the previous record and `audit.head`.
  package func verifyAudit() throws -> AuditVerification {
    // Read the head first: later commits only make the database newer.
    let head = try AuditHead.read(directory)
    let chain = AuditChain(key: try Keys(directory: directory).audit())
    return try reading { transaction in
      var verifier = AuditVerifier(chain: chain, head: head)
      var last: Int64 = Int64.min
      while true {
        let rows = try transaction.auditRows(after: last, limit: 1000)
        guard let newest = rows.last else { break }
        rows.forEach { verifier.check($0.record, previous: $0.previous) }
        last = newest.record.sequence
      }
      return verifier.finish()
    }
  }

  private func transaction(on session: Session) throws -> SQLiteTransaction {
    try SQLiteTransaction(
      session.connection, coding: session.coding, cache: cache, directory: directory, readsHistory: readsHistory)
  }

  /// A newer Easel may have migrated the file while this process had it open.
  private func checkSchema(_ connection: Connection) throws {
    let found = try connection.row("PRAGMA user_version") { $0.integer(0) } ?? 0
    if found != knownSchema {
      throw StoreFailure.newerSchema(directory.database, found: found, known: knownSchema)
    }
  }
}
