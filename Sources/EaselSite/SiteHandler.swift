import EaselModel
import EaselRuntime
import EaselSiteAPI
import EaselStore
import Synchronization

protocol HandledRequest: SiteRequest {
  /// By default it requires the role that the request declares.
  func authorize(_ call: Call) throws
  func handle(_ call: Call) throws -> Reply
}

/// Authorizes, handles and audits the requests of one client for a site on this machine. The site need not exist yet.
package final class SiteHandler: SiteClient {
  /// What is kept between the requests of a client.
  struct Session {
    var site: LocalSite?
    var monitor: SiteMonitor?
    var viewerLock: PresenceLock?
    var viewed: (cluster: UID, lock: PresenceLock?)?
    var polledAt: [String: Int64] = [:]
    var versions: (key: [Int64], stored: StoredVersions)?
  }

  let directory: StateDirectory
  let options: SessionOptions
  let user: @Sendable () throws -> SiteUser
  private let engineProgram: String?
  let session = Mutex(Session())

  /// Whoever can open the state directory is its administrator.
  @Sendable package static func owner() -> SiteUser { SiteUser(.current(), role: .administrator) }

  /// - Parameter engineProgram: nil for this program.
  /// - Parameter user: is asked for each request, so that a role can be taken away.
  package init(
    _ directory: StateDirectory, options: SessionOptions = SessionOptions(), engineProgram: String? = nil,
    user: @escaping @Sendable () throws -> SiteUser = SiteHandler.owner
  ) { (self.directory, self.options, self.engineProgram, self.user) = (directory, options, engineProgram, user) }

  package func send<Request: SiteRequest>(_ request: Request, observer: @escaping RequestObserver) throws
    -> Request.Reply
  {
    let call = Call(handler: self, user: try user(), observer: observer)
    let handled = request as? any HandledRequest
    let result: Any?
    do {
      try handled?.authorize(call)
      if Request.kind.auditVerb != nil { try ReleaseJournal(in: directory).requireSettled() }
      result = try handled?.handle(call)
    } catch let error as EaselError where error.is(.roleRequired) {
      try? call.audit("refuse", detail: error.message)
      throw error
    }
    guard let result, let reply = result as? Request.Reply else {
      throw EaselError(.failed, .unknownRequest, "the request \(Request.name) has no handler")
    }
    if let verb = Request.kind.auditVerb, !call.isAudited.load(ordering: .relaxed) {
      try call.audit(verb, detail: reply as? String ?? "")
    }
    return reply
  }

  package func watch(_ onChange: @escaping @Sendable () -> Void) -> Bool {
    (try? monitor())?.changes.handler.withLock { $0 = onChange }
    return (try? site())?.watch(onChange) ?? false
  }

  func monitor() throws -> SiteMonitor {
    let site = try site()
    return session.withLock { session in
      let monitor = session.monitor ?? SiteMonitor(site, keepsHistory: options.isConsole)
      session.monitor = monitor
      return monitor
    }
  }

  /// Opens the site when it is first needed.
  func site() throws -> LocalSite {
    try session.withLock { session in
      if let site = session.site { return site }
      let store = try directory.openStoreToRead(
        memory: options.isConsole ? .follower : .engine, readsHistory: options.readsHistory)
      let starter = EngineStarter(
        directory: directory, program: engineProgram, options: options.isConsole ? ["--pace", "20"] : [])
      let site = LocalSite(directory: directory, store: store, starter: starter)
      (session.site, session.viewerLock) = (site, options.isConsole ? PresenceLock(.viewer, in: directory) : nil)
      return site
    }
  }
}

/// One request while it is handled.
final class Call: Sendable {
  let handler: SiteHandler
  let user: SiteUser
  let observer: RequestObserver
  /// Set by a handler that has written its own record, or whose arguments do not concern the site.
  let isAudited = Atomic(false)

  init(handler: SiteHandler, user: SiteUser, observer: @escaping RequestObserver) {
    (self.handler, self.user, self.observer) = (handler, user, observer)
  }

  var directory: StateDirectory { handler.directory }
  var actor: Actor { user.actor }
  var site: LocalSite { get throws { try handler.site() } }
  var store: any SiteStore { get throws { try site.store } }
  var snapshot: SiteSnapshot { get throws { try site.snapshot() } }
  /// Nil if there is no site: content and trust need none.
  var existingSnapshot: SiteSnapshot? { get throws { directory.heldSite ? try snapshot : nil } }

  @Sendable func say(_ text: String) { _ = observer(.message(text: text)) }
  func markAudited() { isAudited.store(true, ordering: .relaxed) }

  /// - Parameter object: nil for the site itself.
  func audit(_ verb: String, of object: ObjectReference? = nil, detail: String) throws {
    markAudited()
    guard directory.heldSite else { return }
    try store.write(epoch: nil) { writer in
      guard let object = try object ?? writer.objects(Site.self).first.map({ ObjectReference($0) }) else { return }
      try writer.append(AuditRecord(at: .wallClock(), actor: actor.name, verb: verb, object: object, detail: detail))
    }
  }
}
