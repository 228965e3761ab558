import EaselSite
import EaselModel
import EaselSimulation
import EaselSiteAPI
import Synchronization

/// The state behind a console in a test.
protocol FakeSite: AnyObject, Sendable {
  func snapshot() throws -> SiteSnapshot
  func summary() throws -> SiteSnapshot?
  func watch(_ onChange: @escaping @Sendable () -> Void) -> Bool
  func ping() throws
  func submit(_ intents: [Intent], as actor: Actor, placing: (Int, EaselError) -> EaselError) throws -> [Submission]
  func noteSecrets(_ names: [String: Set<String>])
  func events(after sequence: Int64, object: UID?, limit: Int) throws -> [Event]
  func auditRecords(after sequence: Int64, limit: Int) throws -> [AuditRecord]
  func log(ofTask name: String, from line: Int) throws -> [String]
  func units(ofHost name: String) throws -> [HostUnit]
  func usage(ofHost name: String) throws -> HostUsage
  func log(ofUnit unit: String, onHost name: String, after cursor: String?, lines: Int) throws -> HostLogPage
  func log(ofAddOn name: String, inCluster cluster: String, after cursor: String?, lines: Int) throws -> HostLogPage
  func objects(ofCluster name: String) throws -> [ManagedObject]
}

extension FakeSite {
  func summary() throws -> SiteSnapshot? { nil }
  func watch(_ onChange: @escaping @Sendable () -> Void) -> Bool { false }
  func ping() throws { _ = try snapshot() }
  func noteSecrets(_ names: [String: Set<String>]) {}
  func units(ofHost name: String) throws -> [HostUnit] { throw FakeServices.unavailable }
  func usage(ofHost name: String) throws -> HostUsage { throw FakeServices.unavailable }
  func log(ofUnit unit: String, onHost name: String, after cursor: String?, lines: Int) throws -> HostLogPage {
    throw FakeServices.unavailable
  }
  func log(ofAddOn name: String, inCluster cluster: String, after cursor: String?, lines: Int) throws -> HostLogPage {
    throw FakeServices.unavailable
  }
  func objects(ofCluster name: String) throws -> [ManagedObject] { throw FakeServices.unavailable }

  @discardableResult
  func submit(_ intent: Intent, as actor: Actor) throws -> Submission { try submit([intent], as: actor) { $1 }[0] }
}

/// Answers the console's requests from a fake site. Plans come from the real engine.
final class FakeClient: SiteClient {
  let site: Mutex<(any FakeSite)?>
  let actor: Actor
  private let fake: FakeServices

  init(_ site: (any FakeSite)?, as actor: Actor, _ fake: FakeServices) {
    self.site = Mutex(site)
    (self.actor, self.fake) = (actor, fake)
  }

  func watch(_ onChange: @escaping @Sendable () -> Void) -> Bool { site.withLock { $0 }?.watch(onChange) ?? false }

  func send<Request: SiteRequest>(_ request: Request, observer: @escaping RequestObserver) throws -> Request.Reply {
    guard let reply = try fake.reply(request) ?? reply(to: request, observer), let reply = reply as? Request.Reply
    else { throw FakeServices.unavailable }
    return reply
  }

  private func reply(to request: any SiteRequest, _ observer: RequestObserver) throws -> Any? {
    func indexed(_ index: Int, _ error: EaselError) -> EaselError {
      var error = error
      error.intentIndex = index
      return error
    }
    func machines(_ cluster: Cluster, _ site: SiteSnapshot) -> [Machine] {
      site.machines.filter { $0.spec.cluster.uid == cluster.uid }
    }
    if let request = request as? CreateSite {
      let created = try fake.createSite(request)
      site.withLock { $0 = created }
      return ""
    }
    guard let site = site.withLock({ $0 }) else { return nil }
    switch request {
    case let request as GetSnapshot:
      var update = SiteUpdate(try site.snapshot())
      update.events = try site.events(after: request.feed?.event ?? 0, object: nil, limit: .max).suffix(
        SiteUpdate.feedLimit)
      update.audit = try site.auditRecords(after: request.feed?.audit ?? 0, limit: .max).suffix(SiteUpdate.feedLimit)
      (update.leader, update.writeError) = (update.snapshot.engineRuns ? fake.leader : nil, fake.writeError)
      update.user = SiteUser(actor, role: fake.role)
      update.content = StoredVersions(
        folder: fake.contentFolder(update.snapshot), kubernetes: fake.versions(update.snapshot), images: OSImage.demos)
      update.content?.hasEdge = fake.hasEdge
      if fake.monitors {
        let site = update.snapshot
        update.monitoring = SimulatedMonitoring.of(site.clusters.map { ($0, machines($0, site)) }, in: site)
      }
      return update
    case let request as ListWorkloads:
      let (site, cluster) = (try site.snapshot(), try site.snapshot().require(Cluster.self, request.cluster))
      return try SimulatedMonitoring.listing(of: cluster, machines: machines(cluster, site), in: site)
    case let request as GetPodLog:
      let pod = try send(ListWorkloads(cluster: request.cluster)).pods.first { $0.name == request.pod }
      return try pod.map {
        SimulatedMonitoring.log(
          of: $0, container: request.container, after: request.cursor, at: try site.snapshot().now)
      }
    case is PollCluster: return Done()
    case is GetSummary: return try site.summary() as Any
    case let request as ExportBackup:
      throw EaselError(.refused, reported: "NoBackupFiles", "this site has no files of backup \(request.backup)")
    case is Ping:
      try site.ping()
      return Int64(0)
    case is StartEngine:
      try fake.startEngine()
      return Timestamp.zero
    case let request as PlanChanges:
      let intents = request.changes.intents
      let plans =
        try fake.preview?(intents)
        ?? Preview.of(intents, as: actor, in: site.snapshot(), tellsPlans: request.detailed, placing: indexed)
      return PlannedChanges(changes: request.changes, plans: plans)
    case let request as SubmitChanges:
      site.noteSecrets(request.secrets.mapValues { Set($0.keys) })
      return try site.submit(request.changes.intents, as: actor, placing: indexed)
    case let request as GetTaskLog: return try site.log(ofTask: request.task, from: request.from)
    case let request as ListUnits: return try site.units(ofHost: request.host)
    case let request as GetUsage:
      let own = try site.usage(ofHost: request.host)
      guard fake.monitors else { return own }
      let usage: HostUsage = try SimulatedMonitoring.usage(ofHost: request.host, in: site.snapshot()) ?? own
      return usage
    case let request as GetUnitLog:
      return try site.log(ofUnit: request.unit, onHost: request.host, after: request.cursor, lines: request.lines)
    case let request as GetAddOnLog:
      return try site.log(
        ofAddOn: request.addOn, inCluster: request.cluster, after: request.cursor, lines: request.lines)
    case let request as ListClusterObjects: return try site.objects(ofCluster: request.cluster)
    case is ListPublishedVersions: return try fake.published(site.snapshot())
    case let request as GetContent: return try request.folder.map(fake.readContent) ?? fake.content(site.snapshot())
    case let request as VerifyContentFile:
      try fake.verify(request.path)
      return Done()
    case let request as EstimateDownload: return try fake.size(request.version)
    case is PullContent, is AddContent: try fake.transfer(request, observer)
    case let request as ScanHostKey: return try fake.fetchHostKey(request.spec)
    case let request as ResolveHosts: return request.specs
    case let request as RelocateHost:
      var spec = try site.snapshot().require(Host.self, request.host).spec
      spec.address = request.address
      return spec
    case let request as ListChoices: return try fake.choices(request.question)
    case is ListInvitations: return fake.storedInvitations
    case is Invite:
      return IssuedInvitation(
        Invitation(id: "5f2c91ab", key: "", expiresAt: .never, uses: 1),
        code: "192.0.2.1/K3QF-8ZTM-0D4W-HX72-9BNC-5RAV-E61Y", script: "true")
    case let request as PrepareAcceptance:
      return Intent.addHost(
        name: request.registration.name, spec: Host.Spec(transport: .simulated, address: request.registration.address),
        labels: [:])
    default: return nil
    }
  }
}
