package import EaselModel

extension TaskVerb {
  /// Put back the files, programs, images and network settings of a member, and restart its services.
  package static let restoreHost = TaskVerb("restore-host")
  /// Put back kubeadm's objects. Runs on a control-plane host.
  package static let restoreObjects = TaskVerb("restore-objects")
  /// Make the present state of kubeadm's objects the one that is restored. Runs on a control-plane host.
  package static let acceptObjects = TaskVerb("accept-objects")
  /// The same for the files of a member.
  package static let acceptChanges = TaskVerb("accept-changes")
}

package struct RestoreInput: TaskInput {
  /// The subjects of the defects, which choose among the plan's steps. Nil in an acceptance of an earlier release.
  package var items: [String]?
  /// By subject, and empty for an item that is missing. Nil for an agent before 1.0.0, which takes all of its differences.
  package var digests: [String: String]?
  /// True if only the services restart that read a restored file.
  package var keepsRunning: Bool?

  package init(items: [String], digests: [String: String]? = nil, keepsRunning: Bool? = nil) {
    self.items = items
    self.digests = digests
    self.keepsRunning = keepsRunning
  }

  var subjects: [String] { items ?? [] }

  func mentions(_ words: String...) -> Bool { subjects.contains { words.contains(where: $0.contains) } }
}

extension TaskDefinition<RestoreInput, NoResult> {
  package static let restoreHost = TaskDefinition(
    .restoreHost, words: "restore the files and settings of", impact: .servicesRestart, timeLimitSeconds: 2400,
    simulation: Simulation((12, 4)),
    plan: Plan(
      title: { context, _ in "restore the files and settings of \(context.here)" }, steps: { try $0.restoreHost($1) }),
    succeeded: { task, site in
      guard task.input?.keepsRunning != true else { return }
      site.updateMachine { $0.status.connectedDigest = task.context?.membersDigest }
    })

  package static let restoreObjects = TaskDefinition(
    .restoreObjects, words: "restore the system objects of", impact: .none, timeLimitSeconds: 900,
    plan: Plan(
      title: { context, _ in "restore the system objects of \(context.clusterName)" }, steps: { $0.restoreObjects($1) })
  )

  package static let acceptChanges = TaskDefinition(
    .acceptChanges, words: "accept the changes on", impact: .none, timeLimitSeconds: 360,
    plan: Plan(title: { context, _ in "accept the changes on \(context.here)" }, steps: { $0.acceptFiles($1) }),
    // They include the file of encryption keys.
    succeeded: { _, site in site.forgetJoinSecrets() })

  package static let acceptObjects = TaskDefinition(
    .acceptObjects, words: "accept the changed objects of", impact: .none, timeLimitSeconds: 120,
    plan: Plan(
      title: { context, _ in "accept the changed objects of \(context.clusterName)" }, steps: { $0.acceptObjects($1) }))
}
