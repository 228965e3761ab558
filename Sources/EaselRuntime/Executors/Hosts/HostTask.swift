import EaselEngine
import EaselModel
import EaselPlans

/// How one kind of task is carried out on a host. A task that only runs its plan needs none. After a lost connection or a new
/// leader, `perform` is called again.
struct HostTask: Sendable {
  struct Completion {
    var outcome: DurableTask.Outcome
    var secrets: [ObservationWithSecrets.MintedSecret] = []
  }

  let verb: TaskVerb
  let perform: @Sendable (TaskRun) async throws -> Completion

  private static let all: [HostTask] = [
    .adopt, .installPackages, .takeOver, .upgradeAgent, .dismiss, .backup, .upgradeKubelet, .reset, .stageSnapshot,
    .stageImage, .saveVolume, .confirmCopy, .fetchVolume, .placeVolumes, .discardVolumes, .checkCluster,
  ]

  static func of(_ verb: TaskVerb) -> HostTask {
    all.first { $0.verb == verb } ?? HostTask(verb: verb) { try await $0.runPlan() }
  }

  /// A task without a plan. It returns its result and what it observed of the host.
  static func direct<Output>(
    _ task: TaskDefinition<NoInput, Output>,
    _ perform: @escaping @Sendable (TaskRun) async throws -> (Output, HostObservation?)
  ) -> HostTask {
    HostTask(verb: task.verb) { run in
      let (result, host) = try await perform(run)
      return Completion(outcome: DurableTask.Outcome(facts: TaskValue(result), host: host))
    }
  }

  /// A task that completes its result after its plan has succeeded.
  static func afterPlan<Output>(
    _ task: TaskDefinition<some TaskInput, Output>,
    _ complete: @escaping @Sendable (TaskRun, inout Output) async throws -> Void
  ) -> HostTask {
    HostTask(verb: task.verb) { run in
      var completion = try await run.runPlan()
      var result = try completion.outcome.facts.decode(Output.self)
      try await complete(run, &result)
      completion.outcome.facts = TaskValue(result)
      return completion
    }
  }
}
