package import EaselModel

extension TaskVerb {
  /// Put back the files, programs, images and network settings of a member, and restart its services.
  package static let restoreHost = TaskVerb("restore-host")
  /// Put back kubeadm's objects. Runs on a control-plane host.
  package static let restoreObjects = TaskVerb("restore-objects")
  /// Make the present state of a member, and on a control plane that of kubeadm's objects, the one that is restored.
  package static let acceptChanges = TaskVerb("accept-changes")
}

package struct RestoreInput: TaskInput {
  /// The subjects of the defects. They choose among the plan's steps, and never become a part of one.
  package var items: [String]

  package init(items: [String]) { self.items = items }

  func mentions(_ word: String) -> Bool { items.contains { $0.contains(word) } }
}

extension TaskDefinition<RestoreInput, NoResult> {
  package static let restoreHost = TaskDefinition(
    .restoreHost, words: "restore the files and settings of", impact: .servicesRestart, timeLimitSeconds: 2400,
    simulation: Simulation((12, 4)),
    plan: Plan(
      title: { context, _ in "restore the files and settings of \(context.here)" }, steps: { try $0.restoreHost($1) }),
    succeeded: { task, site in site.updateMachine { $0.status.connectedDigest = task.context?.membersDigest } })

  package static let restoreObjects = TaskDefinition(
    .restoreObjects, words: "restore the system objects of", impact: .none, timeLimitSeconds: 360,
    plan: Plan(
      title: { context, _ in "restore the system objects of \(context.clusterName)" }, steps: { $0.restoreObjects($1) })
  )
}

extension TaskDefinition<NoInput, NoResult> {
  package static let acceptChanges = TaskDefinition(
    .acceptChanges, words: "accept the changes on", impact: .none, timeLimitSeconds: 120,
    plan: Plan(title: { "accept the changes on \($0.here)" }, steps: { $0.acceptChanges() }))
}
