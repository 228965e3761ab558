internal import EaselHostPlan
package import EaselModel

/// All that there is to say of one kind of task: its words, what a node feels of it, its plan, and what its success makes true.
/// Each is one file in this folder and a line in `all`.
package struct TaskType: Sendable {
  /// What kubeadm's distribution does on the host.
  struct Plan: Sendable {
    let title: @Sendable (TaskContext) -> String
    let steps: @Sendable (KubeadmPlan) throws -> [PlanStep]
  }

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
  /// Nil where the transport does the work itself.
  let plan: Plan?
  /// Reads what the plan printed.
  let read: @Sendable (inout TaskOutput) throws -> Void
  /// What can go wrong or be noticed; empty where nothing. The number is that of the control planes that stand afterwards.
  package let risk: @Sendable (DurableTask, _ controlPlanes: Int) -> String
  /// The pause of the API or of etcd that it brings on a control plane of so many, for the named machine.
  package let pause: @Sendable (_ item: String, _ controlPlanes: Int) -> (seconds: Int, message: String)?
  /// Writes what its success has made true.
  package let succeeded: @Sendable (FinishedTask, any StatusWriter) -> Void
  /// Writes what its failure teaches.
  package let failed: @Sendable (DurableTask.Failure, any StatusWriter) -> Void

  init(
    _ verb: TaskVerb, words: String, impact: Impact, effect: Effect? = nil, isReadOnly: Bool = false,
    isCancellable: Bool = false, timeLimitSeconds: Int, simulation: Simulation = Simulation(), plan: Plan? = nil,
    read: @escaping @Sendable (inout TaskOutput) throws -> Void = { _ in },
    risk: @escaping @Sendable (DurableTask, Int) -> String = { _, _ in "" },
    pause: @escaping @Sendable (String, Int) -> (seconds: Int, message: String)? = { _, _ in nil },
    succeeded: @escaping @Sendable (FinishedTask, any StatusWriter) -> Void = { _, _ in },
    failed: @escaping @Sendable (DurableTask.Failure, any StatusWriter) -> Void = { _, _ in }
  ) {
    self.verb = verb
    self.words = words
    self.impact = impact
    self.effect = effect ?? impact.effect
    self.isReadOnly = isReadOnly
    self.isCancellable = isCancellable
    self.timeLimitSeconds = timeLimitSeconds
    self.simulation = simulation
    self.plan = plan
    self.read = read
    self.risk = risk
    self.pause = pause
    self.succeeded = succeeded
    self.failed = failed
  }

  package static let all: [TaskType] = [
    .adopt,
    .takeOver,
    .upgradeHostAgent,
    .dismiss,
    .fetchContent,
    .preflight,
    .prepare,
    .initialize,
    .mintJoinSecrets,
    .join,
    .connect,
    .describeNode,
    .publish,
    .packAgent,
    .importImages,
    .installAgent,
    .stage,
    .backup,
    .upgradeComponents,
    .upgradeKubelet,
    .cordon,
    .uncordon,
    .drain,
    .removeEtcdMember,
    .deleteNode,
    .reset,
    .readCredentials,
    .reboot,
    .powerOff,
    .powerOn,
    .renewCertificates,
    .checkAccount,
    .applyObjects,
    .deleteMachine,
    .installNetwork,
    .installProviders,
    .installAddOns,
    .pivot,
    .releaseResources,
    .pivotBack,
    .deleteObjects,
    .takeInventory,
  ]

  private static let byVerb = Dictionary(uniqueKeysWithValues: all.map { ($0.verb, $0) })

  /// For a verb that only a newer build knows: nothing is said of it but its name.
  static func of(_ verb: TaskVerb) -> TaskType {
    byVerb[verb] ?? TaskType(verb, words: verb.rawValue.inWords, impact: .none, timeLimitSeconds: 600)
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
  /// What it does to whom: `upgrade the components of edge-cp-1`.
  package var title: String { "\(spec.verb.words) \(spec.item)" }
}
