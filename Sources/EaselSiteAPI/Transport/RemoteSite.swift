internal import EaselAgentProtocol
package import EaselModel
internal import EaselProcess
internal import Synchronization

/// A site behind `easel serve`. It keeps a copy of the objects, so that only changes travel, and connects again after a loss.
package final class RemoteSite: SiteClient {
  private struct Link {
    var connection: Connection
    /// The last attempt to connect again, when the next may be made, and the pause after that.
    var failure: (error: EaselError, retryAt: Int64, pause: Int64)?
  }

  private let transport: Transport
  private let options: SessionOptions
  private let link: Mutex<Link>
  private let watcher = Watcher()
  private let copy = Mutex<SiteSnapshot?>(nil)
  private let clockOffset = Atomic<Int64>(0)

  package init(_ transport: Transport, options: SessionOptions = SessionOptions()) throws {
    (self.transport, self.options) = (transport, options)
    link = Mutex(Link(connection: try Connection(transport, isFirst: true, options: options, onChange: watcher.fire)))
  }

  deinit { _ = try? link.withLock { try $0.connection.channel.write(0, "goodbye", Done()) } }

  package var hasSite: Bool { link.withLock { $0.connection.greeting.hasSite } }
  package var remoteName: String? { transport.name }
  package func now() -> Timestamp {
    Timestamp(milliseconds: Timestamp.wallClock().milliseconds + clockOffset.load(ordering: .relaxed))
  }

  package func send<Request: SiteRequest>(_ request: Request, observer: @escaping RequestObserver) throws
    -> Request.Reply
  {
    if request.usesLocalFiles, transport.name.hasPrefix("ssh") {
      throw EaselError(
        .refused, .needsLocalSite, "this uses files of the site's machine, which \(transport.name) cannot open here",
        advice: "copy the files there, and run the command in an ssh session")
    }
    if let request = request as? GetSnapshot, let reply = try update(request) as? Request.Reply { return reply }
    if let request = request as? SubmitChanges { try requireKnownFields(of: request.changes) }
    return try exchange(request, as: Request.Reply.self, observer: observer)
  }

  package func watch(_ onChange: @escaping @Sendable () -> Void) -> Bool {
    watcher.handler.withLock { $0 = onChange }
    return (try? connection().channel.write(0, "watch", Done())) ?? false
  }

  /// A request is never sent twice: a change whose reply was lost may have been made.
  private func exchange<Request: SiteRequest, Reply: Decodable>(
    _ request: Request, as type: Reply.Type, observer: RequestObserver = { _ in nil }
  ) throws -> Reply {
    let connection = try connection()
    do {
      return try connection.exchange(Request.name, request, observer: observer).decode(type)
    } catch var error as EaselError {
      if error.is(.unknownRequest) {
        throw connection.greeting.difference(error.message, at: transport.name, upgradesSite: true)
      }
      if !connection.isOpen, Request.kind.auditVerb != nil {
        error.remedy = "the change may have been made; check with: \(easel: "audit list --tail 5")"
      }
      throw error
    } catch {
      throw connection.greeting.difference(
        "its reply to \(Request.name) cannot be read", at: transport.name, upgradesSite: false)
    }
  }

  private func connection() throws -> Connection {
    try link.withLock { link in
      if link.connection.isOpen { return link.connection }
      if let failure = link.failure, MonotonicClock.milliseconds() < failure.retryAt { throw failure.error }
      do {
        link = Link(connection: try Connection(transport, isFirst: false, options: options, onChange: watcher.fire))
        return link.connection
      } catch {
        let pause = min(15_000, (link.failure?.pause ?? 500) * 2)
        link.failure = (EaselError(wrapping: error), MonotonicClock.milliseconds() + pause, pause)
        throw error
      }
    }
  }

  private func update(_ given: GetSnapshot) throws -> SiteUpdate {
    try copy.withLock { copy in
      var request = given
      request.since = copy.map { GetSnapshot.Version(site: $0.site.uid, number: $0.version) }
      var update = try exchange(request, as: SiteUpdate.self)
      if let deleted = update.deleted, var objects = copy?.objects {
        for object in Kind.all.flatMap(update.snapshot.objects.objects) { objects.put(Record(object)) }
        for (kind, uids) in deleted { for uid in uids { objects.remove(Kind(kind), uid) } }
        objects.pruneTasks()
        (update.snapshot.objects, update.deleted) = (objects, nil)
      }
      copy = update.snapshot
      // The delay of a reply must not make the clock jump.
      if case let drift = update.realNow.milliseconds - now().milliseconds, abs(drift) > 1500 {
        clockOffset.add(drift, ordering: .relaxed)
      }
      return update
    }
  }

  /// A change replaces a whole spec, so it would reset the fields that this release does not know.
  private func requireKnownFields(of changes: Changes) throws {
    let greeting = try connection().greeting
    let names = changes.intents.compactMap { if case .changeCluster(let name, _, _, _) = $0 { name } else { nil } }
    guard greeting.build != .current, !names.isEmpty else { return }
    for entry in try exchange(GetSnapshot(), as: JSON.self).snapshot.objects.array ?? []
    where entry.kind.string == Kind.cluster.rawValue {
      let cluster = entry["object"]
      guard let name = cluster.metadata.name.string, names.contains(name),
        let spec = try snapshot().clusters.first(named: name)?.spec,
        let field = cluster.spec.fieldMissing(from: try JSON(parsing: JSONWriter.encode(spec)))
      else { continue }
      throw greeting.difference(
        "cluster \(name) has the field spec.\(field), which this one would drop", at: transport.name,
        upgradesSite: false)
    }
  }
}

private final class Watcher: Sendable {
  let handler = Mutex<(@Sendable () -> Void)?>(nil)

  @Sendable func fire() { handler.withLock { $0.take() }?() }
}
