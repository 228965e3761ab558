import EaselConsole
import EaselFiles
import EaselModel
import EaselSiteAPI
import Synchronization

/// The site that a command names. It is opened when it is first needed, and its events are shown on the terminal.
final class SiteSession: Sendable {
  let backend: (any Backend)?
  let state: String?
  let url: String?
  /// The folder of a fleet, which takes the place of a site.
  let fleet: String?
  /// Nil for the user who runs this process.
  let user: UserLookup?
  private let opened = Mutex<SiteConnection?>(nil)
  private let hasWarned = Atomic(false)

  init(
    _ backend: (any Backend)? = nil, state: String? = nil, url: String? = nil, fleet: String? = nil,
    as user: UserLookup? = nil
  ) {
    (self.backend, self.state, self.url, self.fleet, self.user) = (backend, state, url, fleet, user)
  }

  /// Connects at once.
  convenience init(through transport: Transport, options: SessionOptions) throws {
    self.init()
    let connection = SiteConnection(try RemoteSite(transport, options: options))
    opened.withLock { $0 = connection }
  }

  /// The options that name the site.
  var arguments: [String] {
    if let fleet { return ["--fleet", OperatorFile.normalized(fleet)] }
    return url.map { ["--site", $0] } ?? state.map { ["--state", OperatorFile.normalized($0)] } ?? []
  }
  /// How this program is called for the site, in suggested commands.
  var program: String { (["easel"] + arguments.map(\.shellWord)).joined(separator: " ") }

  /// - Parameter options: only those of the first call count.
  @discardableResult
  func connect(_ options: SessionOptions = SessionOptions()) throws -> SiteConnection {
    guard fleet == nil else {
      throw EaselError(
        .usage, .usage, "this command acts on one site, not on a fleet",
        advice: "leave out --fleet, or list its sites: \(easel: "fleet status")")
    }
    return try opened.withLock { opened in
      if opened == nil, let url { opened = SiteConnection(try RemoteSite(Transport(url: url), options: options)) }
      guard let connection = try opened ?? backend?.connect(state: state, options: options, as: user) else {
        throw EaselError(.failed, .noSite, "there is no way to a site")
      }
      opened = connection
      return connection
    }
  }

  @discardableResult
  func send<Request: SiteRequest>(_ request: Request) throws -> Request.Reply {
    if Request.kind.auditVerb != nil || Request.role > .viewer { try Terminal.requireWritable() }
    let isElsewhere = (request as? any FolderRequest)?.folder != nil
    let local =
      try isElsewhere && (url != nil || fleet != nil || connect().stateDirectory == nil) ? backend?.localClient() : nil
    return try (local ?? connect().client).send(request, observer: Terminal.show)
  }

  /// - Parameter toChange: fails where the site can only be read.
  func snapshot(toChange: Bool = false) throws -> SiteSnapshot {
    let update = try send(GetSnapshot())
    guard let error = update.writeError else { return update.snapshot }
    if toChange { throw error }
    if !hasWarned.exchange(true, ordering: .relaxed) {
      Terminal.err("warning: this is a read-only copy: \(error.message)")
    }
    return update.snapshot
  }

  /// A snapshot for a list of one kind: with all tasks if it is about them, and without history where that is not needed.
  func snapshot(toShow type: Kind) throws -> SiteSnapshot {
    try connect(SessionOptions(readsHistory: type.hasHistory))
    var snapshot = try snapshot()
    if type == .task { snapshot.tasks = Objects(try send(ListTasks())) }
    return snapshot
  }

  func text(_ advice: Advice) -> String { advice.addressed(to: program).text }
}

extension Invocation {
  var snapshot: SiteSnapshot { get throws { try site.snapshot() } }

  /// The object that the first argument names.
  func named<Object: Resource>(_ type: Object.Type) throws -> Object { try snapshot.require(type, arguments[0]) }

  /// Whoever adds a first host or account wants a site.
  func createSiteIfMissing(named name: String? = nil) throws {
    guard Terminal.embedded == nil, try !site.connect().hasSite, !has("dry-run") else { return }
    var request = CreateSite()
    request.name = name ?? request.name
    Terminal.err("created the site in \(try site.send(request))")
  }
}
