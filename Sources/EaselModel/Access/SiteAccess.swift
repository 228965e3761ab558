/// Access to a site for the console and the command line: read snapshots, submit intents.
package protocol SiteAccess: AnyObject, Sendable {
  /// The current state of the site. Unchanged objects are shared with earlier snapshots.
  func snapshot() throws -> SiteSnapshot
  /// The clusters and operations of a site that takes long to read whole; nil where it does not.
  func glance() throws -> SiteSnapshot?
  /// Calls `told` once, on any thread, as soon as the site may have changed after this call; a later call takes the place of an
  /// earlier one. False where that cannot be known: then the site has to be asked again and again.
  func tellOfChange(_ told: @escaping @Sendable () -> Void) -> Bool
  /// Checks that the site can be read. Blocks until it responds.
  func answer() throws
  /// Submits intents in one transaction: all are accepted, or none. Each is checked against the result of the previous
  /// ones. Also ensures that an engine is running. Throws `EaselError`.
  ///
  /// - Parameter placing: gives the error of the intent at an index its place, for example in a file.
  func submit(_ intents: [Intent], as actor: Actor, placing: (Int, EaselError) -> EaselError) throws -> [Submission]
  /// The same with secrets, such as the values of masked variables, by `Intent.sealedObject` and name. They are stored encrypted in the same
  /// transaction, and lie neither in an intent nor in a definition.
  func submit(
    _ intents: [Intent], sealing values: [String: [String: Secret]], as actor: Actor,
    placing: (Int, EaselError) -> EaselError
  ) throws -> [Submission]
  func events(after sequence: Int64, object: UID?, limit: Int) throws -> [Event]
  func auditRecords(after sequence: Int64, limit: Int) throws -> [AuditRecord]
  /// The log lines of a task from a line number on; empty if there is no log.
  func log(ofTask name: String, from line: Int) throws -> [String]
  /// The units of a host, read through its agent. Blocks until the host responds or times out; works while the cluster
  /// is down.
  func units(ofHost name: String) throws -> [HostUnit]
  /// What a host uses of its CPUs, memory and disks now, read through its agent. Blocks like `units`.
  func usage(ofHost name: String) throws -> HostUsage
  /// The last lines of a unit's log, or the lines since a cursor; at most the newest `lines` (up to 5000). Blocks like
  /// `units`.
  func log(ofUnit unit: String, onHost name: String, after cursor: String?, lines: Int) throws -> HostLogPage
  /// The same for the pods of an add-on, read through a control-plane host of its cluster.
  func log(ofAddOn name: String, inCluster cluster: String, after cursor: String?, lines: Int) throws -> HostLogPage
  /// The Cluster API objects of a cluster in controller mode, as their API server has them now. Blocks like `units`.
  func objects(ofCluster name: String) throws -> [ManagedObject]

  /// Writes the decrypted files of a backup into a directory, and returns their paths. Blocks.
  func export(backup name: String, to directory: String, as actor: Actor) throws -> [String]
}

extension SiteAccess {
  package func export(backup name: String, to directory: String, as actor: Actor) throws -> [String] {
    throw EaselError(.refused, .noBackupFiles, "this site has no files of backup \(name)")
  }

  package func tellOfChange(_ told: @escaping @Sendable () -> Void) -> Bool { false }
  package func answer() throws { _ = try snapshot() }
  package func glance() throws -> SiteSnapshot? { nil }

  /// The default for sites that store no secrets.
  package func submit(
    _ intents: [Intent], sealing values: [String: [String: Secret]], as actor: Actor,
    placing: (Int, EaselError) -> EaselError
  ) throws -> [Submission] {
    guard values.isEmpty else { throw EaselError(.refused, .noSecrets, "this site cannot store secrets") }
    return try submit(intents, as: actor, placing: placing)
  }

  /// Submits a single intent.
  @discardableResult
  package func submit(_ intent: Intent, as actor: Actor) throws -> Submission {
    try submit([intent], as: actor) { $1 }[0]
  }
}
