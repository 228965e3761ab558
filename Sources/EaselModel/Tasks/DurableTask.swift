/// A unit of work for an executor. It is stored before it starts.
package struct DurableTask: Resource {
  package static let kind = Kind.task
  package static let words = ["task", "tasks"]
  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }
  /// The name is `operation/machine or host/step/attempt`, derived by the engine.
  package var scope: UID? { spec.scope }
  package var owner: UID? { spec.operation?.uid }

  /// Where the work is done.
  package enum Target: Codable, Sendable, Hashable {
    case host(ObjectReference)
    /// The Kubernetes API of a cluster.
    case kubernetes(ObjectReference)
    /// The machine that the engine runs on, for example to fetch content.
    case site

    package var host: ObjectReference? { if case .host(let reference) = self { reference } else { nil } }
  }

  /// What a task is started for.
  package enum Cause: Sendable, Hashable {
    case operation(ObjectReference)
    /// A reconciler, by name: nobody has asked for the task.
    case reconciler(String)
  }

  package struct Spec: Codable, Sendable, Hashable {
    /// The operation that the task belongs to; nil for a reconciler's.
    package private(set) var operation: ObjectReference?
    /// The reconciler that the task belongs to; nil for an operation's.
    package private(set) var reconciler: String?
    /// The cluster that the task belongs to; nil for tasks on a free host.
    package var scope: UID?
    package var target: Target
    /// The machine, host or cluster that the step is about, as the operation's items name it.
    package var item: String
    package var step: String
    /// The number of the attempt, from 1.
    package var attempt: Int
    package var verb: TaskVerb
    /// Nil for tasks without a plan.
    package var context: TaskContext? { payload?.value.context }
    /// Read it through the task's definition.
    package var input: TaskValue {
      get { payload?.value.input ?? .empty }
      set { payload = Boxed(TaskPayload(context: context, input: newValue)) }
    }
    private var payload: Boxed<TaskPayload>?
    /// The names of the secrets to send with the request.
    package var secrets: [String]
    /// The timeout of the whole task, in seconds.
    package var timeLimitSeconds: Int
    /// See `DurableTask.key`. Nil in tasks that Easel 0.1 stored.
    package var key: String?

    private enum CodingKeys: String, CodingKey {
      case operation, reconciler, scope, target, item, step, attempt, verb
      case payload = "context"
      case secrets, timeLimitSeconds, key
    }

    package init(
      cause: Cause, scope: UID?, target: Target, item: String, step: String, attempt: Int, verb: TaskVerb,
      context: TaskContext?, input: TaskValue? = nil, secrets: [String] = [], timeLimitSeconds: Int
    ) {
      switch cause {
      case .operation(let reference): operation = reference
      case .reconciler(let name): reconciler = name
      }
      self.scope = scope
      self.target = target
      self.item = item
      self.step = step
      self.attempt = attempt
      self.verb = verb
      self.secrets = secrets
      self.timeLimitSeconds = timeLimitSeconds
      if context != nil || input != nil { payload = Boxed(TaskPayload(context: context, input: input ?? .empty)) }
    }
  }

  package enum State: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
    /// Stored, not started yet.
    case pending = "Pending"
    case running = "Running"
    /// Started by an earlier leader; the host has not reported the state yet.
    case unknown = "Unknown"
    case succeeded = "Succeeded"
    case failed = "Failed"
    case cancelled = "Cancelled"

    package var isFinal: Bool { self == .succeeded || self == .failed || self == .cancelled }
  }

  package struct Status: ObjectStatus {
    package var state: State
    package var startedAt: Timestamp?
    package var finishedAt: Timestamp?
    package var progress: Progress?
    package var failure: Failure?
    package var outcome: Outcome? {
      get { boxedOutcome?.value }
      set { boxedOutcome = newValue.map { Boxed($0) } }
    }
    private var boxedOutcome: Boxed<Outcome>?

    private enum CodingKeys: String, CodingKey {
      case state, startedAt, finishedAt, progress, failure
      case boxedOutcome = "outcome"
    }

    package init() { self.init(state: .pending) }
    package init(state: State) { self.state = state }
  }

  /// The progress of a running plan.
  package struct Progress: Codable, Sendable, Hashable {
    /// The number of the running step, from 1, and of all steps.
    package var step: Int
    package var count: Int
    package var title: String
    /// The last output line of the step; never contains a secret.
    package var line: String

    package init(step: Int, count: Int, title: String, line: String = "") {
      (self.step, self.count, self.title, self.line) = (step, count, title, line)
    }
  }

  package struct Failure: Error, Codable, Sendable, Hashable {
    /// A stable CamelCase word, for example `TimedOut`, `HostUnreachable`, `DiskFull`, `DrainBlocked`, `NeedsSecrets`.
    package var code: String
    package var message: String
    /// Whether a retry can succeed.
    package var retryable: Bool

    package init(code: String, message: String, retryable: Bool) {
      (self.code, self.message, self.retryable) = (code, message, retryable)
    }

    /// The credentials for the host are not available: the user's session has ended, or a password is needed.
    package var needsCredentials: Bool { Self.credentialCodes.contains(code) }

    /// The error codes for that, also used as reasons of the host's `Reachable` condition.
    package static let credentialCodes: Set<String> = [
      "AuthenticationFailed", "SudoPasswordNeeded", "SudoPasswordWrong",
    ]
  }

  /// The output of a finished task.
  package struct Outcome: Codable, Sendable, Hashable {
    /// The result; read it through the task's definition. Never secret.
    package var facts: TaskValue
    /// The new secrets, by name, with their expiry time. The values were stored encrypted in the same transaction.
    package var secrets: [String: Timestamp]
    package var cluster: ClusterObservation?
    package var host: HostObservation?

    package init(
      facts: TaskValue = .empty, secrets: [String: Timestamp] = [:], cluster: ClusterObservation? = nil,
      host: HostObservation? = nil
    ) {
      (self.facts, self.secrets, self.cluster, self.host) = (facts, secrets, cluster, host)
    }
  }
}

extension DurableTask {
  /// What the names of reconcilers' tasks begin with, where others have the name of their operation.
  package static let reconcilerPrefix = "reconciler/"

  /// The idempotency key: an agent answers a known one with the recorded result. Easel 0.1 sent the name, so its tasks keep that.
  package var key: String { spec.key ?? name }

  /// Assigns a key that no copy of the site can repeat. A restored site repeats names, and also uids for an operation that was in
  /// progress in the backup; it never leads under the same epoch at the same time.
  package mutating func assignKey(epoch: Int64, at time: Timestamp) {
    spec.key = "\(name)@\(uid.derived("\(epoch)/\(time.milliseconds)"))"
  }

  /// The name of the operation or the reconciler that it belongs to.
  package var causeName: String { spec.operation?.name ?? spec.reconciler ?? "" }

  package static let columns: [PrintedColumn<DurableTask>] = [
    .name, PrintedColumn("VERB") { task, _ in task.spec.verb.rawValue.inWords },
    PrintedColumn("ITEM") { task, _ in task.spec.item },
    PrintedColumn("STATE") { task, _ in task.status.state.words },
    PrintedColumn("TRY") { task, _ in "\(task.spec.attempt)" },
    PrintedColumn("PROGRESS", wide: true) { task, _ in
      task.status.progress.map { "\($0.step)/\($0.count) \($0.title)" } ?? "-"
    },
    PrintedColumn("MESSAGE", wide: true) { task, _ in
      task.status.failure.map { "\($0.code): \($0.message)" } ?? "-"
    },
  ]
}

extension Kind {
  package static let task = Kind("Task")
}
