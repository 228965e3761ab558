import EaselKube
import EaselManagement
import EaselModel

/// Checks the components of one cluster beside its polls, so that a write that hangs does not look like an API that is down.
actor ComponentMonitor {
  /// Asks for the next poll.
  private let signal: Bell
  private var last: (health: ComponentHealth, time: ContinuousClock.Instant)?
  private var check: Task<Void, Never>?

  init(signal: Bell) { self.signal = signal }

  /// The latest result. Only the first poll and those that the engine has requested wait for a new one.
  func health(of client: KubeClient, _ schedule: PollSchedule, expectsAgent: Bool) async -> ComponentHealth? {
    let previous = last?.health
    let isFailing =
      previous?.controlPlaneProblem != nil || previous?.dns?.problem != nil
      || previous?.controllers?.contains { $0.problem != nil } == true
    let interval = Duration.seconds(schedule.componentSeconds(isFailing: isFailing))
    if check == nil, last.map({ $0.time.duration(to: .now) >= interval }) ?? true {
      // Their Deployments are large, and take three more requests.
      let reads = !schedule.isEconomical || schedule.isRequested || schedule.isOnScreen || isFailing
      check = Task {
        finish(await ComponentHealth(of: client, after: previous, readsControllers: reads, expectsAgent: expectsAgent))
      }
    }
    if last == nil || schedule.isRequested { await check?.value }
    return last?.health
  }

  private func finish(_ health: ComponentHealth) {
    if let old = last?.health,
      old.controlPlaneProblem != health.controlPlaneProblem || old.dns != health.dns
        || old.controllers != health.controllers
    {
      signal.ring()
    }
    (last, check) = ((health, .now), nil)
  }
}
