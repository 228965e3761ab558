import EaselEngine
import EaselModel
import EaselProcess

/// Carries out the tasks of a real site: each goes to the executor of its target. The engine's thread calls it and never waits; the
/// work is done by Swift tasks, which suspend while hosts are slow.
final class RealExecutor: Executor {
  private let inbox: Inbox
  private let hosts: HostExecutor
  private let clusters: ClusterPollers
  private let site: SiteExecutor
  private var runs: [UID: Task<Void, Never>] = [:]

  init(inbox: Inbox, hosts: HostExecutor, clusters: ClusterPollers, site: SiteExecutor) {
    (self.inbox, self.hosts, self.clusters, self.site) = (inbox, hosts, clusters, site)
  }

  // MARK: Tasks

  func start(_ tasks: [DurableTask]) {
    for task in tasks where runs[task.uid] == nil {
      do {
        runs[task.uid] =
          switch task.spec.target {
          case .host(let host): try hosts.run(task, on: host)
          case .site, .kubernetes: try site.run(task)
          }
      } catch {
        refuse(task, error)
      }
    }
  }

  /// The same request under the same key: a host's agent answers with its outcome, attaches, or runs it for the first time.
  func recover(_ tasks: [DurableTask]) { start(tasks) }

  private func refuse(_ task: DurableTask, _ error: any Error) {
    var status = DurableTask.Status(state: .failed)
    status.finishedAt = now
    status.failure = DurableTask.Failure(error)
    inbox.put(.task(status), about: task.uid, source: "task")
  }

  func cancel(_ tasks: [DurableTask]) { for task in tasks { runs.removeValue(forKey: task.uid)?.cancel() } }

  // MARK: What is seen

  func take() -> [ObservationWithSecrets] {
    let seen = inbox.take()
    for one in seen {
      if case .task(let status) = one.observation.value, status.state.isFinal { runs[one.observation.object] = nil }
    }
    return seen
  }

  func look(_ looks: [ObservationRequest]) {
    hosts.look(looks)
    clusters.poll(looks)
  }
  func watch(_ hosts: [Host]) { self.hosts.watch(hosts) }
  func notice(_ hosts: [Host]) { self.hosts.notice(hosts) }
  func update(_ site: Site) { hosts.update(site) }

  // MARK: Time

  var now: Timestamp { .wallClock() }
  var isUnderWay: Bool { false }

  func save(in writer: any StoreWriter) throws {}
  func saved() {}

  func idle(until deadline: Timestamp?, milliseconds: Int64) -> Bool {
    let untilDeadline = deadline.map { max(0, $0.milliseconds - now.milliseconds) } ?? milliseconds
    inbox.wakeup.wait(milliseconds: min(milliseconds, untilDeadline))
    return true
  }

  func end() {
    for run in runs.values { run.cancel() }
    clusters.end()
    hosts.end()
  }
}
