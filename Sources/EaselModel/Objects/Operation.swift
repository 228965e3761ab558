/// A change requested by a user, with its plan, progress and result.
package struct Operation: Resource {
  package static let kind = Kind.operation
  package static let words = ["operation", "operations", "op", "ops"]
  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }
  package var scope: UID? { spec.target.kind == .cluster ? spec.target.uid : nil }
  package var owner: UID? { spec.target.uid }

  /// The workflow of the operation, by its stored name. Everything else about it is in one file in
  /// `EaselEngine/Workflows`.
  package struct Verb: Codable, Sendable, Hashable, Spoken {
    package let rawValue: String

    package init(rawValue: String) { self.rawValue = rawValue }
    package init(_ name: String) { rawValue = name }

    package var words: String { rawValue.asAction }
  }

  /// When an abort was requested; nil if none was.
  package var abortedAt: Timestamp? {
    for case .abort(let at) in spec.controls { return at }
    return nil
  }

  /// Whether it has a retry, skip or abort that the engine has not processed yet.
  package var hasOpenControls: Bool { spec.controls.count > status.answeredControls ?? 0 }

  /// A user's decision about a stopped step; applied in order.
  package enum Control: Codable, Sendable, Hashable {
    /// Retry, with a new count of attempts. Nil for `item` means all stopped items.
    case retry(step: String?, item: String?, at: Timestamp)
    /// Continue without the step; only for steps that can be skipped.
    case skip(step: String, item: String, at: Timestamp)
    /// Stop after the running step. Nothing is undone.
    case abort(at: Timestamp)
  }

  package struct Spec: Codable, Sendable, Hashable {
    package var verb: Verb
    /// A cluster, or a host for operations on hosts.
    package var target: ObjectReference
    /// The machine or host of an operation on a single machine.
    package var subject: ObjectReference?
    /// The machines of an operation on several, in order; nil if `subject` is enough.
    package var subjects: [ObjectReference]?
    /// The target's generation that this operation applies.
    package var targetGeneration: Int64
    package var actor: String
    package var requestedAt: Timestamp
    /// The cluster's spec before the change, to compute the result of an abort.
    package var before: Cluster.Spec? {
      get { boxedBefore?.value }
      set { boxedBefore = newValue.map { Boxed($0) } }
    }
    private var boxedBefore: Boxed<Cluster.Spec>?
    package var controls: [Control]
    /// What the site's content store must be given first: Kubernetes versions with an architecture, as `v1.35.6-amd64`. Nil when all
    /// is there.
    package var fetches: [String]?
    /// Layers that leave the profile, and whose volume claims and custom resources are deleted with them. Nil for none.
    package var deletesData: [String]?
    /// The arguments that its workflow declares, by name. Nil if none was given.
    package var arguments: [String: ObjectReference]?
    /// Nil unless it is a repair.
    package var repair: Repair?
    /// In a rollout: the cluster that must be healthy with the new version first.
    package var follows: String?
    /// True if it waits for its wave instead, which is in the cluster's status.
    package var isInWave: Bool?
    /// When it may disrupt nodes; nil for at once.
    package var schedule: Schedule?
    /// Who has let it continue regardless of its schedule.
    package var approvedBy: String?
    /// The name of a held operation that continues after this one. This one works on the spec in `before`.
    package var interrupts: String?
    /// The role that was needed to request it, and so to approve, retry, skip, abort or replace it. Nil if its verb tells that.
    package var role: UserRole?

    private enum CodingKeys: String, CodingKey {
      case verb, target, subject, subjects, targetGeneration, actor, requestedAt
      case boxedBefore = "before"
      case controls, fetches, deletesData, arguments, repair, follows, isInWave, schedule, approvedBy, interrupts, role
    }

    package init(
      verb: Verb, target: ObjectReference, subject: ObjectReference? = nil, targetGeneration: Int64, actor: String,
      requestedAt: Timestamp, before: Cluster.Spec? = nil, controls: [Control] = []
    ) {
      self.verb = verb
      self.target = target
      self.subject = subject
      self.targetGeneration = targetGeneration
      self.actor = actor
      self.requestedAt = requestedAt
      boxedBefore = before.map { Boxed($0) }
      self.controls = controls
    }
  }

  package enum Phase: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
    case pending = "Pending"
    case running = "Running"
    /// Waits for the condition in `status.message`, and continues automatically.
    case blocked = "Blocked"
    /// Stopped at a step until the user retries, skips or aborts.
    case stopped = "Stopped"
    case succeeded = "Succeeded"
    case aborted = "Aborted"
    case failed = "Failed"

    /// Whether only an engine is needed to continue.
    package var isMoving: Bool { self == .pending || self == .running }

    /// Whether the operation is finished.
    package var isFinal: Bool { self == .succeeded || self == .aborted || self == .failed }
  }

  package enum StepState: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
    case waiting = "Waiting", doing = "Doing", blocked = "Blocked", stopped = "Stopped", done = "Done", skipped =
      "Skipped"

    package var words: String {
      switch self {
      case .waiting: "pending"
      case .doing: "running"
      default: rawValue.inWords
      }
    }

    /// It is done or skipped.
    package var isOver: Bool { self == .done || self == .skipped }
  }

  /// The state of one host in a step.
  package struct Item: Codable, Sendable, Hashable {
    /// The machine's or host's name.
    package var name: String
    package var state: StepState
    /// The current stage of the step, for example `drain`; nil if there is none.
    package var stage: String?
    /// The latest task, which has the log and the progress.
    package var task: String?
    package var attempt: Int
    package var message: String
    package var startedAt: Timestamp?
    package var finishedAt: Timestamp?

    package init(name: String, state: StepState, task: String? = nil, attempt: Int = 0, message: String = "") {
      (self.name, self.state, self.task, self.attempt, self.message) = (name, state, task, attempt, message)
    }
  }

  package struct Step: Codable, Sendable, Hashable {
    /// The name used by the workflow, the screen and the log, for example `join-control-planes`.
    package var name: String
    package var title: String
    package var state: StepState
    package var message: String
    package var skippable: Bool
    package var items: [Item]
    package var startedAt: Timestamp?
    package var finishedAt: Timestamp?

    package init(
      name: String, title: String, state: StepState = .waiting, message: String = "", skippable: Bool = false
    ) {
      (self.name, self.title, self.state, self.message, self.skippable) = (name, title, state, message, skippable)
      items = []
    }
  }

  package struct Status: ObjectStatus {
    package var phase: Phase
    /// A CamelCase reason and a sentence: why it waits, stopped or failed.
    package var reason: String
    package var message: String
    package var steps: [Step]
    package var startedAt: Timestamp?
    package var finishedAt: Timestamp?
    /// How many of `spec.controls` have been processed.
    package var answeredControls: Int?
    /// In order; nil if it has never waited for its time.
    package var waits: [Wait]?

    package init() { self.init(phase: .pending) }

    package init(phase: Phase) {
      self.phase = phase
      reason = ""
      message = ""
      steps = []
    }
  }
}

extension Operation.Spec {
  /// The machines it works on, in order; empty for the whole target.
  package var named: [ObjectReference] { subjects ?? subject.map { [$0] } ?? [] }
}

extension Operation {
  /// A description: `shut down machine edge-cp-2 of cluster edge`.
  package var title: String {
    let (words, target) = (spec.verb.words, spec.target.name)
    guard spec.target.kind == .cluster else { return words.naming(target) }
    let names = spec.named.map(\.name)
    if names.isEmpty {
      return spec.verb.rawValue.hasPrefix("scale-")
        ? "\(words) of cluster \(target)" : words.naming(target)
    }
    let verb = names.count == 1 && words.hasSuffix("machines") ? String(words.dropLast()) : words
    let rest = names.count > 8 ? " and \(names.count - 8) more" : ""
    return "\(verb) \(names.prefix(8).joined(separator: ", "))\(rest) of cluster \(target)"
  }
}

extension Operation.Step {
  /// Whether the step had anything to do.
  package var hasWork: Bool { state != .done || !items.isEmpty }
}

extension Operation {
  package static let columns: [PrintedColumn<Operation>] = [
    .name, PrintedColumn("VERB") { operation, _ in operation.spec.verb.words },
    PrintedColumn("TARGET") { operation, _ in operation.spec.target.name },
    PrintedColumn("PHASE") { operation, _ in operation.waitWords ?? operation.status.phase.words },
    PrintedColumn("STEPS") { operation, _ in
      "\(operation.status.steps.count(where: \.state.isOver))/\(operation.status.steps.count)"
    }, .age, PrintedColumn("BY", wide: true) { operation, _ in operation.spec.actor },
    PrintedColumn("MESSAGE", wide: true) { operation, _ in operation.status.message },
  ]
}

extension Kind {
  package static let operation = Kind("Operation")
}
