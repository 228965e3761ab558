internal import EaselModel
internal import EaselPlans

/// Where a task runs.
struct TaskPlacement: Sendable {
  let target: DurableTask.Target
  /// For a task with a plan.
  var context: TaskContext?
  var releasedFields: (any TaskData)?

  static let site = TaskPlacement(target: .site)

  /// For a task without a plan.
  static func host(_ host: ObjectReference) -> TaskPlacement { TaskPlacement(target: .host(host)) }
}

/// A task that a stage or a reconciler wants started. The compiler checks its input against its definition.
struct TaskRequest: Sendable {
  let verb: TaskVerb
  let placement: TaskPlacement
  let input: TaskValue?
  let secrets: [String]
  /// In seconds.
  let timeLimit: Int

  init<Input>(
    _ task: TaskDefinition<Input, some TaskData>, _ input: Input, on placement: TaskPlacement,
    secrets: [String] = [], timeLimit: Int? = nil
  ) {
    (verb, self.placement, self.secrets) = (task.verb, placement, secrets)
    self.input = input is NoInput && placement.context == nil ? nil : TaskValue(input, extra: placement.releasedFields)
    self.timeLimit = timeLimit ?? task.type.timeLimitSeconds
  }

  init(_ task: TaskDefinition<NoInput, some TaskData>, on placement: TaskPlacement) {
    self.init(task, NoInput(), on: placement)
  }
}
