package import EaselModel

extension TaskVerb {
  /// Upgrade the kubelet and restart it.
  package static let upgradeKubelet = TaskVerb("upgrade-kubelet")
}

package struct KubeletInput: TaskInput {
  package var fromVersion: KubernetesVersion?

  package init(fromVersion: KubernetesVersion?) { self.fromVersion = fromVersion }

  package func validate() throws { if let fromVersion { try ContextCheck.check(fromVersion) } }
}

package struct KubeletResult: TaskData {
  package var kubeletVersion: KubernetesVersion?
  /// What was pruned from the host's content store; nil for nothing.
  package var freedBytes: Quoted<Int64>?
  /// The copies of files that were edited by hand; nil for none.
  package var savedEdits: String?

  package init(kubeletVersion: KubernetesVersion?, freedBytes: Quoted<Int64>?, savedEdits: String? = nil) {
    (self.kubeletVersion, self.freedBytes, self.savedEdits) = (kubeletVersion, freedBytes, savedEdits)
  }
}

extension TaskDefinition<KubeletInput, KubeletResult> {
  package static let upgradeKubelet = TaskDefinition(
    .upgradeKubelet, words: "upgrade the kubelet of", impact: .servicesRestart, timeLimitSeconds: 300,
    simulation: Simulation((10, 4), parts: ["upgrade the kubelet", "restart the kubelet"]),
    plan: Plan(
      title: { context, _ in "upgrade the kubelet of \(context.here) to \(context.version)" },
      steps: { plan, _ in try plan.routes() + plan.upgradeKubelet() }),
    read: { KubeletResult(kubeletVersion: $0.context.version, freedBytes: nil, savedEdits: $0.savedEdits) },
    succeeded: { task, site in
      site.notePruned(task.result?.freedBytes)
      site.noteSavedEdits(task.result?.savedEdits)
      site.updateMachine { $0.status.kubeletVersion = task.context?.version }
      if let machine = site.machine, let version = task.context?.version {
        site.event("Upgraded", "\(machine.name) now runs \(version)")
      }
    })
}
