package import EaselModel

extension TaskVerb {
  /// Stop a former member that has come back.
  package static let fence = TaskVerb("fence")
}

package struct FenceInput: TaskInput {
  /// The code of the failure of a member that is left running.
  package static let refusal = "SecondCluster"

  /// A member that has a quorum is not stopped if it has run this long. Nil in the tasks of earlier releases.
  package var servingSeconds: Int?

  package init(servingSeconds: Int) { self.servingSeconds = servingSeconds }
}

extension TaskDefinition<FenceInput, NoResult> {
  package static let fence = TaskDefinition(
    .fence, words: "stop the former member on", impact: .servicesRestart, timeLimitSeconds: 480,
    simulation: Simulation((3, 2)),
    plan: Plan(
      title: { context, _ in "stop the former member on \(context.here)" },
      steps: { [$0.checkNotServing($1)] + $0.fence() }),
    succeeded: { task, site in
      site.updateHost { $0.status.fence?.stoppedAt = task.endedAt }
      site.hostEvent("Fenced") {
        "host \($0) came back with an old member, which is stopped; to use it: easel host reset \($0)"
      }
    },
    failed: { failure, site in
      if failure.code == FenceInput.refusal { site.updateHost { $0.status.fence?.isServing = true } }
    })
}
