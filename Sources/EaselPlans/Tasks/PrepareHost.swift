package import EaselModel

extension TaskVerb {
  /// Runtime, kernel settings, binaries, images, pod network and endpoint on one host, before it becomes a member.
  package static let prepare = TaskVerb("prepare")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let prepare = TaskDefinition(
    .prepare, words: "prepare", impact: .softwareInstalled, effect: .restart, timeLimitSeconds: 900,
    simulation: Simulation(
      (20, 5), parts: ["set up the kernel", "place binaries", "import images", "start containerd"]),
    plan: Plan(title: { "prepare \($0.here) for \($0.clusterName) \($0.version)" }, steps: { try $0.prepare() }),
    succeeded: { task, site in
      site.updateMachine {
        $0.status.preparedVersion = task.context?.version
        $0.status.connectedDigest = task.context?.membersDigest
        $0.status.phase = .provisioning
      }
    })
}
