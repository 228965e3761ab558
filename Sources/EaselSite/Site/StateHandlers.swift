import EaselContent
import EaselModel
import EaselPlans
import EaselRuntime
import EaselSimulation
import EaselSiteAPI
import EaselStore
import Synchronization

extension GetSnapshot: HandledRequest {
  func handle(_ call: Call) throws -> SiteUpdate {
    let whole = try call.snapshot
    var update = SiteUpdate(whole)
    update.writeError = try (call.store as? SQLiteStore)?.refusal
    update.user = call.user
    if let since, since.site == update.snapshot.site.uid,
      case let changes = try call.store.read({ try $0.changes(since: since.number) }), changes.complete
    {
      (update.snapshot.objects, update.snapshot.version) = (SiteIndex(), changes.version)
      for record in changes.records { update.snapshot.objects.put(record) }
      update.deleted = Dictionary(grouping: changes.deleted, by: \.kind.rawValue).mapValues { $0.map(\.uid) }
    }
    guard let feed else { return update }
    update.events = try ListEvents(after: feed.event, tail: SiteUpdate.feedLimit).handle(call)
    update.audit = try ListAuditRecords(after: feed.audit, tail: SiteUpdate.feedLimit).handle(call)
    update.leader = update.snapshot.engineRuns ? update.snapshot.lease.leader : nil
    update.content = call.storedVersions(of: update.snapshot)
    let monitoring = try call.handler.monitor().current(in: whole)
    update.monitoringVersion = monitoring.hashValue
    if feed.monitoring != update.monitoringVersion { update.monitoring = monitoring }
    return update
  }
}

extension GetSummary: HandledRequest {
  func handle(_ call: Call) throws -> SiteSnapshot? {
    try call.store.read { reader in
      var objects = try SiteIndex(reading: reader, kinds: [.site, .cluster, .operation])
      let all = objects[Cluster.self]
      let machines = all.reduce(0) { $0 + $1.spec.machineCount }
      guard let site = objects[Site.self].first, all.count > 100 || limit != nil && machines > 300 else { return nil }
      if let limit { Self.shorten(&objects, to: max(0, limit)) }
      let lease = try reader.lease()
      var snapshot = SiteSnapshot(
        version: try reader.latestVersion(), site: site, now: .zero, objects: objects, lease: lease,
        engineRuns: lease.isLed(in: call.directory)
      ).at(.wallClock())
      snapshot.isGlance = true
      snapshot.omittedClusters = limit == nil ? nil : all.count - snapshot.clusters.count
      return snapshot
    }
  }

  private static func shorten(_ objects: inout SiteIndex, to limit: Int) {
    let (all, operations) = (objects[Cluster.self], objects[Operation.self])
    var kept = Array(
      (all.filter { $0.status.phase != .running } + all.filter { $0.status.phase == .running }).prefix(limit))
    for index in kept.indices { kept[index].status.observed = nil }
    objects[Cluster.self] = Objects(kept)
    objects[Operation.self] = Objects(kept.compactMap { operations.active(on: $0.uid) }.prefix(5))
  }
}

extension Ping: HandledRequest {
  func handle(_ call: Call) throws -> Int64 {
    try call.site.requireSite()
    let cluster = try viewing.flatMap { uid in try call.store.read { try $0.object(Cluster.self, uid: uid) } }?.uid
    call.handler.session.withLock { session in
      guard session.viewed?.cluster != cluster else { return }
      session.viewed = cluster.map { ($0, PresenceLock(.viewerOfCluster($0), in: call.directory)) }
    }
    return try call.store.latestVersion()
  }
}

extension ListEvents: HandledRequest {
  func handle(_ call: Call) throws -> [Event] {
    let end = try object == nil ? call.store.read { try $0.lastSequences().event } : nil
    return try newest(tail, after: after, upTo: end, by: \.sequence) { last in
      try call.store.read { try $0.events(after: last, object: object, limit: 1000) }
    }
  }
}

extension ListAuditRecords: HandledRequest {
  func handle(_ call: Call) throws -> [AuditRecord] {
    let end = try call.store.read { try $0.lastSequences().audit }
    return try newest(tail, after: after, upTo: end, by: \.sequence) { last in
      try call.store.read { try $0.auditRecords(after: last, limit: 1000) }
    }
  }
}

/// Reads page by page, and keeps only the last `count` items in memory.
///
/// - Parameter end: the number of the newest item, if the numbers have no gaps. Then only the last ones are read.
private func newest<Item>(
  _ count: Int?, after: Int64, upTo end: Int64?, by sequence: (Item) -> Int64, page: (Int64) throws -> [Item]
) throws -> [Item] {
  var (items, last) = ([Item](), after)
  if let count, let end { last = max(after, end - Int64(max(0, count))) }
  while case let more = try page(last), let end = more.last {
    items += more
    items.removeFirst(max(0, items.count - max(0, count ?? .max)))
    last = sequence(end)
  }
  return items
}

extension VerifyAudit: HandledRequest {
  func handle(_ call: Call) throws -> AuditReport {
    let result = try call.directory.openStoreToRead().verifyAudit()
    return AuditReport(records: result.records, intact: result.isIntact, findings: result.findings.map(\.description))
  }
}

extension ListTasks: HandledRequest {
  func handle(_ call: Call) throws -> [DurableTask] {
    if let name { return try call.store.read { try $0.object(DurableTask.self, name: name) }.map { [$0] } ?? [] }
    let owner = try operation.map { try call.snapshot.require(Operation.self, $0) }
    let tasks = try call.store.read { try $0.records(.task, scope: owner?.scope) }.of(DurableTask.self)
    guard let owner else { return try tasks.map(call.directory.layers.withTexts) }
    return tasks.filter { $0.spec.operation?.uid == owner.uid }
      .sorted { ($0.status.startedAt ?? .never, $0.name) < ($1.status.startedAt ?? .never, $1.name) }
  }
}

extension GetTaskLog: HandledRequest {
  func handle(_ call: Call) throws -> [String] {
    if let lines = TaskLogs(call.directory).lines(ofTask: task, from: max(0, from)) { return call.masked(lines) }
    guard let task = try ListTasks(name: task).handle(call).first else { throw try call.snapshot.notFound(.task, task) }
    let host = try task.spec.target.host.flatMap { host in
      try call.store.read { try $0.object(Host.self, uid: host.uid) }
    }
    let simulated =
      try host.flatMap { $0.spec.transport == .simulated ? try call.simulated($0).log(of: task) : nil } ?? []
    return Array((simulated.isEmpty ? task.summary : simulated).dropFirst(max(0, from)))
  }
}

extension DurableTask {
  /// What the store itself knows of a task's course: the log of one that wrote none.
  fileprivate var summary: [String] {
    var lines: [String] = []
    if let started = status.startedAt { lines.append("\(started) started to \(title)") }
    if let progress = status.progress {
      lines.append("step \(progress.step) of \(progress.count): \(progress.title)")
      if !progress.line.isEmpty { lines.append(progress.line) }
    }
    if let failure = status.failure { lines.append("\(failure.code): \(failure.message)") }
    if let finished = status.finishedAt { lines.append("\(finished) \(status.state.words.lowercased())") }
    return lines
  }
}
