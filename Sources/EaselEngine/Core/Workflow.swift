internal import EaselModel
internal import EaselPlans

/// A change that an operator asks for: a literal, ordered list of named steps, and what is said of it. Each is one file in
/// `Workflows` and a line in `Workflow.all`.
struct Workflow: Sendable {
  /// What of a cluster's definition it brings about, which is what an abort has to set right.
  enum Changes: Sendable { case members, definition, nothing }

  let verb: Operation.Verb
  let changes: Changes
  /// What the cluster's phase is meanwhile; nil where that follows from how it stands.
  let phase: @Sendable (DecisionState) -> Cluster.Phase?
  /// What cannot be taken back, for the plan.
  var permanent: @Sendable (Operation, Cluster?, SiteSnapshot) -> [String]
  /// Nil for a workflow that an intent of its own starts.
  private(set) var command: WorkflowCommand?
  var steps: [WorkflowStep]
  /// Why it has failed although all its steps have ended; nil if it has not.
  private(set) var failure: @Sendable (DecisionState) -> String? = { _ in nil }
  /// What an abort at this point does not undo, and that the cluster's size and version do not show.
  private(set) var leftByAbort: @Sendable (DecisionState) -> [String] = { _ in [] }
  /// Refuses a repair, or decides what it does; nil for other workflows.
  private(set) var admit: (@Sendable (inout RepairRequest) throws -> Void)?

  init(
    _ verb: Operation.Verb, changes: Changes = .nothing,
    phase: @escaping @Sendable (DecisionState) -> Cluster.Phase? = { _ in nil },
    permanent: @escaping @Sendable (Operation, Cluster?, SiteSnapshot) -> [String] = { _, _, _ in [] },
    steps: [WorkflowStep]
  ) {
    (self.verb, self.changes, self.phase, self.permanent) = (verb, changes, phase, permanent)
    self.steps = steps
  }

  /// A workflow that users start by name. Other platforms implement the same verb without declaring the command again.
  init(
    _ command: WorkflowCommand, phase: @escaping @Sendable (DecisionState) -> Cluster.Phase? = { _ in nil },
    permanent: @escaping @Sendable (Operation, Cluster?, SiteSnapshot) -> [String] = { _, _, _ in [] },
    failure: @escaping @Sendable (DecisionState) -> String? = { _ in nil }, steps: [WorkflowStep]
  ) {
    self.init(command.verb, phase: phase, permanent: permanent, steps: steps)
    self.failure = failure
    self.command = command
  }

  /// A repair: its plan lists what admission has decided, and it leaves out hosts that do not respond.
  init(
    repair command: WorkflowCommand, changes: Changes = .nothing,
    phase: @escaping @Sendable (DecisionState) -> Cluster.Phase? = { _ in nil },
    admit: @escaping @Sendable (inout RepairRequest) throws -> Void,
    failure: @escaping @Sendable (DecisionState) -> String? = { _ in nil },
    leftByAbort: @escaping @Sendable (DecisionState) -> [String] = { _ in [] }, steps: [WorkflowStep]
  ) {
    self.init(command.verb, changes: changes, phase: phase, permanent: Self.consequences, steps: steps)
    self.failure = failure
    self.leftByAbort = leftByAbort
    (self.command, self.admit) = (command, admit)
    self.command?.isRepair = true
  }

  @Sendable static func consequences(of operation: Operation, _: Cluster?, _: SiteSnapshot) -> [String] {
    operation.spec.repair?.consequences ?? []
  }

  private static let byVerb = Dictionary(uniqueKeysWithValues: all.map { ($0.verb, $0) })

  /// Nil for a verb that only a newer build knows.
  static func of(_ verb: Operation.Verb) -> Workflow? { byVerb[verb] }
}

/// One line of a workflow: which machines (or the cluster, or a host) it is about, how many at once, and the stages each goes through.
struct WorkflowStep: Sendable {
  /// The word that the file, the screen, the log and the command line share.
  let name: String
  let title: String
  /// What the step is about, in order. Evaluated anew at each decision; items that are gone stay recorded as they ended.
  let items: @Sendable (DecisionState) -> [Item]
  /// How many items of a lane may be under way at once.
  let lane: @Sendable (DecisionState, Item) -> Lane
  /// Whether it will have something to do, as far as that can be told before it is due: else the operation does not list it.
  let isExpected: @Sendable (DecisionState) -> Bool
  let stages: [Stage]
  /// Listed also when it has nothing to do: others tell by it how far the operation is.
  var isKept = false
  /// Set if its items must pass the gates of `RollingGates`: the seconds that one is expected to take.
  private(set) var estimatedSeconds: Double?
  /// Whether it can begin while earlier steps are still under way. None begins once one of them has stopped.
  private(set) var canBeginEarly: @Sendable (DecisionState) -> Bool = { _ in false }

  init(
    _ name: String, _ title: String, items: @escaping @Sendable (DecisionState) -> [Item],
    lane: @escaping @Sendable (DecisionState, Item) -> Lane = { _, _ in .serial },
    expected: @escaping @Sendable (DecisionState) -> Bool = { _ in true }, _ stages: [Stage]
  ) {
    (self.name, self.title, self.items, self.lane, self.stages) = (name, title, items, lane, stages)
    isExpected = expected
  }

  /// Marks a step that disrupts its items, each for about that long.
  func disruptive(minutes: Double) -> WorkflowStep {
    var step = self
    step.estimatedSeconds = minutes * 60
    return step
  }

  /// The same step, which begins beside earlier ones once a condition holds.
  func beginning(when condition: @escaping @Sendable (DecisionState) -> Bool) -> WorkflowStep {
    var step = self
    step.canBeginEarly = condition
    return step
  }

  /// The same step under another name, with items only while a condition holds.
  func renamed(_ name: String, when condition: @escaping @Sendable (DecisionState) -> Bool) -> WorkflowStep {
    WorkflowStep(
      name, title, items: { condition($0) ? items($0) : [] }, lane: lane, expected: { condition($0) && isExpected($0) },
      stages)
  }
}

struct Lane: Sendable, Hashable {
  let name: String
  let limit: Int

  static let serial = Lane(name: "", limit: 1)
  static let unlimited = Lane(name: "", limit: .max)
  /// Nothing may begin yet.
  static let closed = Lane(name: "closed", limit: 0)
  /// As many at once as the site allows for workers.
  static func parallel(_ state: DecisionState) -> Lane {
    Lane(name: "", limit: max(1, state.site.spec.workerParallelism))
  }
}

/// What a step is about.
struct Item: Sendable, Hashable {
  let name: String
  var machine: UID?
  var host: UID?

  static func machine(_ machine: Machine) -> Item { Item(name: machine.name, machine: machine.uid) }
  static func cluster(_ state: DecisionState) -> [Item] { state.cluster.map { [Item(name: $0.name)] } ?? [] }
}

/// A part of a step for one item. It asks what is so, never what happened: once `isDone`, it is passed.
struct Stage: Sendable {
  enum Skip: Sendable {
    case no
    /// The operator may go on without it; the text says what that means.
    case stage(String)
    /// The operator may leave the whole item; the text says what that means.
    case item(String)

    var means: String? {
      switch self {
      case .no: nil
      case .stage(let text), .item(let text): text
      }
    }
  }

  let name: String
  /// A gerund: `draining`.
  let title: String
  var skip: Skip = .no
  /// Once the item is recorded as done, the stage is not asked again.
  var sticky = false
  let isDone: @Sendable (DecisionState, Item) -> Bool
  /// What must hold before it starts.
  var gate: @Sendable (DecisionState, Item) -> Block? = { _, _ in nil }
  let act: @Sendable (DecisionState, Item) -> Act
  /// What the item's line says when it has ended without success, and the operation continues.
  var remark: @Sendable (DecisionState, String) -> String? = { _, _ in nil }
  var onSkip: @Sendable (DecisionState, Item) -> Void = { _, _ in }
}

/// Why something waits.
struct Block: Sendable {
  let reason: String
  let message: String
  /// It does not go on by itself: the operator must act.
  var needsOperator = false
  /// It waits for something of our own that is under way, such as a look.
  var quiet = false

  init(_ reason: String, _ message: String, needsOperator: Bool = false, quiet: Bool = false) {
    (self.reason, self.message, self.needsOperator, self.quiet) = (reason, message, needsOperator, quiet)
  }

  /// Waiting for an answer of the cluster or a task of our own: progress, not an obstacle.
  static func waiting(_ message: String) -> Block { Block("Waiting", message, quiet: true) }

  /// Nobody here can log in to a host now. It goes on by itself.
  static func credentials(for host: String, _ why: String) -> Block {
    Block(
      "CredentialsNeeded",
      "credentials for \(host): \(why). It continues from any console that can log in there, or automatically with "
        + "the site's key: easel host key install \(host)")
  }

  /// The same, where that is why the host does not respond.
  static func credentials(for host: Host) -> Block? {
    guard let reachable = host.status.conditions["Reachable"],
      DurableTask.Failure.credentialCodes.contains(reachable.reason)
    else { return nil }
    return .credentials(for: host.name, reachable.message)
  }
}

enum Act: Sendable {
  case task(TaskRequest)
  /// The call has changed the status itself.
  case done
  case blocked(Block)
}
