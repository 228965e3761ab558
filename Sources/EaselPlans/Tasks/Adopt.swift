package import EaselModel

extension TaskVerb {
  /// Install or upgrade the agent on a host and read its inventory. Done by the transport, without a plan.
  package static let adopt = TaskVerb("adopt")
}

package struct AdoptResult: TaskData {
  /// The fingerprint of the site's key, if the task installed it.
  package var siteKey: String?

  package init(siteKey: String?) { self.siteKey = siteKey }
}

extension TaskDefinition<NoInput, AdoptResult> {
  package static let adopt = TaskDefinition(
    .adopt, words: "install the agent on", impact: .softwareInstalled, effect: .reload, timeLimitSeconds: 300,
    simulation: Simulation((4, 2), parts: ["install the agent", "read the inventory"]),
    succeeded: { task, site in
      site.updateHost {
        $0.takeIn(task)
        $0.noteSiteKey(of: task)
      }
    })
}

extension Host {
  mutating func noteSiteKey(of task: FinishedTask<NoInput, AdoptResult>) {
    guard let key = task.result?.siteKey else { return }
    status.conditions.set(Host.siteKeyInstalled, .yes, reason: "Installed", message: key, at: task.endedAt)
  }
}
