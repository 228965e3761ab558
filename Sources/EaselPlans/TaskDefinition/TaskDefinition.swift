internal import EaselHostPlan
package import EaselModel

/// One kind of task: its input and result, its description, its plan, and what its success changes. Each is a file in `Tasks` and
/// a line in `TaskType.all`. The parameters of the initializer are documented in `TaskType`.
package struct TaskDefinition<Input: TaskInput, Output: TaskData>: Sendable {
  typealias Simulation = TaskType.Simulation

  /// What kubeadm's distribution does on the host.
  struct Plan: Sendable {
    let title: @Sendable (TaskContext, Input) -> String
    let steps: @Sendable (KubeadmPlan, Input) throws -> [PlanStep]
  }

  package let type: TaskType

  init(
    _ verb: TaskVerb, words: String, impact: Impact, effect: Effect? = nil, isReadOnly: Bool = false,
    isCancellable: Bool = false, timeLimitSeconds: Int, simulation: Simulation = Simulation(), plan: Plan? = nil,
    read: (@Sendable (inout TaskOutput) throws -> Output)? = nil,
    risk: @escaping @Sendable (DurableTask, Int) -> String = { _, _ in "" },
    pause: @escaping @Sendable (String, Int) -> (seconds: Int, message: String)? = { _, _ in nil },
    succeeded: (@Sendable (FinishedTask<Input, Output>, any StatusWriter) -> Void)? = nil,
    failed: @escaping @Sendable (DurableTask.Failure, any StatusWriter) -> Void = { _, _ in }
  ) {
    var erasedPlan: TaskType.Plan?
    if let plan {
      erasedPlan = { builder, stored in
        let input = try Self.input(stored, of: verb)
        try input.validate()
        var steps = try plan.steps(builder, input)
        if [.joins, .servicesRestart].contains(impact) {
          steps += builder.restrictPermissions().map { builder.context.isAutomatic == true ? $0.unlessEdited : $0 }
        }
        if builder.context.keepsEdits == true, impact != .dataLost { steps = steps.map(\.keepingEdits) }
        return try HostPlan(title: plan.title(builder.context, input), readOnly: isReadOnly, steps: steps)
      }
    }
    type = TaskType(
      verb: verb, words: words, impact: impact, effect: effect ?? impact.effect, isReadOnly: isReadOnly,
      isCancellable: isCancellable, timeLimitSeconds: timeLimitSeconds, simulation: simulation, inputType: Input.self,
      plan: erasedPlan,
      read: { output in
        if let result = try read?(&output) { output.outcome.facts = TaskValue(result) }
      }, risk: risk, pause: pause,
      succeeded: { task, endedAt, status in
        succeeded?(
          FinishedTask(
            context: task.spec.context, input: try? task.spec.input.decode(Input.self),
            result: try? task.status.outcome?.facts.decode(Output.self), host: task.status.outcome?.host,
            endedAt: endedAt, hasOperation: task.spec.operation != nil), status)
      }, failed: failed)
  }

  package var verb: TaskVerb { type.verb }

  /// - Throws: `TaskInputInvalid`.
  package func input(of task: DurableTask) throws -> Input { try Self.input(task.spec.input, of: verb) }

  /// Nil for a task that has not succeeded.
  package func result(of task: DurableTask) -> Output? { try? task.status.outcome?.facts.decode(Output.self) }

  private static func input(_ stored: TaskValue, of verb: TaskVerb) throws -> Input {
    do { return try stored.decode(Input.self) } catch {
      throw EaselError(
        .failed, .taskInputInvalid, "reading the input of \(verb.rawValue): \(error)",
        advice: "retry: the next attempt gets a new input")
    }
  }
}

extension TaskDefinition.Plan where Input == NoInput {
  init(
    title: @escaping @Sendable (TaskContext) -> String, steps: @escaping @Sendable (KubeadmPlan) throws -> [PlanStep]
  ) {
    self.title = { context, _ in title(context) }
    self.steps = { builder, _ in try steps(builder) }
  }
}
