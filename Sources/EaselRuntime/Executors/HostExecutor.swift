import EaselAgentProtocol
import EaselContent
import EaselEngine
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess

/// Carries tasks to the agents of real hosts, and looks at hosts and clusters through them.
final class HostExecutor {
  private let store: any SiteStore
  private let ways: HostAccess
  private let content: ContentSource
  private let fence: Fence
  private let siteName: String
  /// Whether hosts are not to be taken over, which a restored site does only when that was confirmed.
  private let onlyLooks: Bool
  private let logs: TaskLogs
  private let log: EngineLog
  private let pauses: HostHealthPoll.Pauses
  private let inbox: Inbox
  private let backups: BackupFolder
  private let layers: LayerStore
  private let gateway: GatewaySupervisor
  /// As the engine knows them: plans are made from their inventories.
  private var hosts: [UID: Host] = [:]
  private var sessions: [UID: HostSession] = [:]
  private var health: [UID: HostHealthPoll] = [:]
  private var looks: [UID: Task<Int64?, Never>] = [:]

  init(
    store: any SiteStore, inbox: Inbox, ways: HostAccess, content: ContentSource, backups: BackupFolder,
    layers: LayerStore, fence: Fence,
    siteName: String, onlyLooks: Bool = false, logs: TaskLogs, log: EngineLog,
    pauses: HostHealthPoll.Pauses = HostHealthPoll.Pauses()
  ) {
    (self.inbox, self.siteName, self.onlyLooks, self.backups) = (inbox, siteName, onlyLooks, backups)
    (self.pauses, self.layers) = (pauses, layers)
    gateway = GatewaySupervisor(ways.gateway, log: log)
    (self.store, self.ways, self.content, self.fence, self.logs, self.log) = (store, ways, content, fence, logs, log)
  }

  func update(_ site: Site) {
    content.use(path: site.spec.contentDirectory)
    // It may bring a version table, which decisions need too.
    _ = content.current()
  }

  func watch(_ hosts: [Host]) {
    let present = Set(hosts.map(\.uid))
    for uid in sessions.keys where !present.contains(uid) {
      health.removeValue(forKey: uid)?.stop()
      self.hosts[uid] = nil
      if let session = sessions.removeValue(forKey: uid) { Task { await session.close() } }
    }
    notice(hosts)
    gateway.update(hosts)
  }

  func notice(_ hosts: [Host]) {
    for host in hosts {
      let known = self.hosts.updateValue(host, forKey: host.uid)
      let session = session(of: host)
      // By another way, or known by another key, it may answer at once: the pause, and a look by the old way, are not waited for.
      if let known, known.spec.way != host.spec.way { health.removeValue(forKey: host.uid)?.stop() }
      // Before it was adopted there is no agent to ask.
      guard host.status.agentVersion != nil, health[host.uid] == nil else { continue }
      health[host.uid] = HostHealthPoll(
        session, host: host, inbox: inbox, fence: onlyLooks ? nil : fence, pauses: pauses)
    }
    if hosts.contains(where: { $0.spec.tunnel != nil }) { gateway.update(self.hosts.values) }
  }

  private func session(of host: Host) -> HostSession {
    if let known = sessions[host.uid] {
      Task { await known.update(host) }
      return known
    }
    let session = HostSession(host, ways: ways)
    sessions[host.uid] = session
    return session
  }

  /// - Throws: what keeps the task from being sent.
  func run(_ task: DurableTask, on reference: ObjectReference) throws -> Task<Void, Never> {
    guard let host = hosts[reference.uid] ?? load(reference) else {
      throw EaselError(.failed, .noSuchHost, "the task's host is no longer in the site")
    }
    var secrets: [String: Secret] = [:]
    for name in task.spec.secrets {
      guard let value = try store.read({ try $0.secret(name) }) else {
        throw EaselError(.failed, .secretsLost, "the secret \(name) is no longer in the store")
      }
      secrets[name] = value
    }
    let cluster = task.spec.verb == .backup ? task.scope : nil
    let kubeconfig = try cluster.flatMap { uid in try store.read { try $0.secret("cluster/\(uid)/kubeconfig") } }
    let run = TaskRun(
      task: task, host: host, session: session(of: host), store: store, inbox: inbox, logs: logs,
      content: content.current(),
      backups: backups, layers: layers, fence: fence, siteName: siteName, actor: actor(of: task), secrets: secrets,
      kubeconfig: kubeconfig)
    return Task { await run.perform() }
  }

  private func load(_ reference: ObjectReference) -> Host? {
    try? store.read { try $0.record(.host, uid: reference.uid) }?.as(Host.self)
  }

  private func actor(of task: DurableTask) -> String {
    guard let reference = task.spec.operation else { return "the engine" }
    let operation = try? store.read { try $0.object(Operation.self, uid: reference.uid) }
    return operation?.spec.actor ?? ""
  }

  func look(_ asked: [ObservationRequest]) {
    for look in asked {
      switch look {
      case .managedCluster: continue
      case .host(let uid): health[uid]?.hurry()
      case .cluster(let request):
        let uid = request.context.clusterUID
        if looks[uid] != nil, !isDone(uid) { continue }
        let poll = poll(request)
        let finished = Flag()
        lookEnds[uid] = finished
        looks[uid] = Task { [inbox, previous = looks[uid]] in
          let start = Timestamp.wallClock()
          var observed = await poll.run()
          // The store has the revision only of the last poll that brought news.
          observed.lastRevision = await previous?.value
          // Its facts are as old as its start. A slow poll must still count as recent, or nothing that waits for one would continue.
          let time = max(start, Timestamp.wallClock().adding(seconds: -10))
          finished.raise()
          inbox.put(.cluster(observed), about: uid, source: "cluster", observedAt: time)
          return observed.revision ?? observed.lastRevision
        }
      }
    }
  }

  private func poll(_ request: PollRequest) -> MemberPoll {
    var (asked, inventories) = ([UID: HostSession](), [UID: Inventory]())
    for target in request.targets {
      (asked[target.host], inventories[target.host]) = (sessions[target.host], hosts[target.host]?.status.inventory)
    }
    return MemberPoll(request: request, inventories: inventories) { [asked, fence] target, plan in
      guard let session = asked[target.host] else {
        throw EaselError(.failed, .noSuchHost, "the host is no longer in the site")
      }
      let report = try await session.client().query(plan, fence: fence)
      if let failure = report.failure { throw EaselError(.failed, reported: failure.code, failure.message) }
      return report.outputs
    }
  }

  private var lookEnds: [UID: Flag] = [:]
  private func isDone(_ uid: UID) -> Bool { lookEnds[uid]?.isRaised ?? true }

  func end() {
    gateway.end()
    for poll in health.values { poll.stop() }
    for look in looks.values { look.cancel() }
    let sessions = Array(self.sessions.values)
    _ = try? blocking { for session in sessions { await session.close() } }
  }
}
