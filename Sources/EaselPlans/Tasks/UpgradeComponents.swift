package import EaselModel

extension TaskVerb {
  /// `kubeadm upgrade apply` on the first control plane, `upgrade node` elsewhere.
  package static let upgradeComponents = TaskVerb("upgrade-components")
}

package struct ComponentsInput: TaskInput {
  package var fromVersion: KubernetesVersion?
  /// Whether no control plane has the new version yet.
  package var isFirst: Bool

  package init(fromVersion: KubernetesVersion?, isFirst: Bool) {
    (self.fromVersion, self.isFirst) = (fromVersion, isFirst)
  }

  package func validate() throws { if let fromVersion { try ContextCheck.check(fromVersion) } }
}

package struct ComponentsResult: TaskData {
  package var componentVersion: KubernetesVersion
  /// The copies of files that were edited by hand; nil for none.
  package var savedEdits: String?

  package init(componentVersion: KubernetesVersion, savedEdits: String? = nil) {
    (self.componentVersion, self.savedEdits) = (componentVersion, savedEdits)
  }
}

extension TaskDefinition<ComponentsInput, ComponentsResult> {
  package static let upgradeComponents = TaskDefinition(
    .upgradeComponents, words: "upgrade the components of", impact: .servicesRestart, timeLimitSeconds: 3600,
    simulation: Simulation(
      { $0 == .controlPlane ? (30, 10) : (8, 3) },
      parts: ["upgrade kubeadm", "kubeadm upgrade", "wait for the components"]),
    plan: Plan(
      title: { context, _ in "upgrade the components of \(context.here) to \(context.version)" },
      steps: { try $0.upgradeComponents($1) }),
    read: { ComponentsResult(componentVersion: $0.context.version, savedEdits: $0.savedEdits) },
    pause: { item, planes in
      switch planes {
      case 1: (60, "the API is unavailable for about 60 s while \(item), the only control plane, is upgraded")
      case 2: (60, "etcd has no quorum for about 60 s while \(item), one of two, is upgraded")
      default: nil
      }
    },
    succeeded: { task, site in
      site.noteSavedEdits(task.result?.savedEdits)
      site.updateMachine { $0.status.componentVersion = task.context?.version }
    })
}
