internal import EaselHostPlan
package import EaselModel

/// A `TaskDefinition` with the types of its input and result erased, for code that handles every kind of task.
package struct TaskType: Sendable {
  typealias Plan = @Sendable (KubeadmPlan, TaskValue) throws -> HostPlan

  /// How the simulated world plays it.
  package struct Simulation: Sendable {
    /// Seconds that it takes at least, and by how many more that varies.
    package let seconds: @Sendable (Machine.Role) -> (least: Int, spread: Int)
    /// What it says that it is doing, in order.
    package let parts: [String]

    init(_ seconds: (Int, Int) = (1, 2), parts: [String] = []) { self.init({ _ in seconds }, parts: parts) }

    init(_ seconds: @escaping @Sendable (Machine.Role) -> (Int, Int), parts: [String] = []) {
      (self.seconds, self.parts) = (seconds, parts)
    }
  }

  package let verb: TaskVerb
  /// What is done, before the name of the machine or host that it is done to.
  package let words: String
  package let impact: Impact
  package let effect: Effect
  /// Whether it changes nothing on its target.
  package let isReadOnly: Bool
  /// Whether an abort ends it at once: it can be left half done.
  package let isCancellable: Bool
  /// Seconds after which the executor gives up, unless the request names another limit.
  package let timeLimitSeconds: Int
  package let simulation: Simulation
  let inputType: any TaskInput.Type
  /// Nil where the transport does the work itself.
  let plan: Plan?
  /// Reads what the plan printed.
  let read: @Sendable (inout TaskOutput) throws -> Void
  /// What can go wrong or be noticed; empty where nothing. The number is that of the control planes that stand afterwards.
  package let risk: @Sendable (DurableTask, _ controlPlanes: Int) -> String
  /// The pause of the API or of etcd that it brings on a control plane of so many, for the named machine.
  package let pause: @Sendable (_ item: String, _ controlPlanes: Int) -> (seconds: Int, message: String)?
  /// Writes what its success has made true.
  package let succeeded: @Sendable (DurableTask, _ endedAt: Timestamp, any StatusWriter) -> Void
  /// Writes what its failure teaches.
  package let failed: @Sendable (DurableTask.Failure, any StatusWriter) -> Void

  private static let byVerb = Dictionary(uniqueKeysWithValues: all.map { ($0.verb, $0) })

  /// For a verb that only a newer build knows: nothing is said of it but its name.
  static func of(_ verb: TaskVerb) -> TaskType {
    byVerb[verb]
      ?? TaskDefinition<NoInput, NoResult>(verb, words: verb.rawValue.inWords, impact: .none, timeLimitSeconds: 600)
      .type
  }
}

extension TaskVerb {
  package var type: TaskType { TaskType.of(self) }
  package var words: String { type.words }
  package var impact: Impact { type.impact }
  package var isReadOnly: Bool { type.isReadOnly }
  /// What the simulated world says that it is doing, in order.
  package var simulatedParts: [String] { type.simulation.parts.isEmpty ? [words] : type.simulation.parts }
}

extension DurableTask {
  /// The input in the type that its definition declares; nil if it cannot be read.
  package var input: (any TaskInput)? { try? spec.input.decode(spec.verb.type.inputType) }
  /// The node that it is about, if its input names one.
  package var subject: TaskContext.Member? { (input as? any SubjectInput)?.subject }

  /// What it does to whom: `upgrade the components of edge-cp-1`.
  package var title: String { "\(spec.verb.words) \(spec.item)" }
}
