package import EaselModel

extension TaskVerb {
  /// Stop a former member that has come back.
  package static let fence = TaskVerb("fence")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let fence = TaskDefinition(
    .fence, words: "stop the former member on", impact: .servicesRestart, timeLimitSeconds: 480,
    simulation: Simulation((3, 2)),
    plan: Plan(title: { "stop the former member on \($0.here)" }, steps: { $0.fence() }),
    succeeded: { task, site in
      site.updateHost { $0.status.fence?.stoppedAt = task.endedAt }
      site.hostEvent("Fenced") {
        "host \($0) came back with an old member, which is stopped; to use it: easel host reset \($0)"
      }
    })
}
