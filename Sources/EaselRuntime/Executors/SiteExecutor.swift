import EaselModel
import EaselPlans

/// How the engine's own machine does one kind of task, such as fetching content or asking an API server. Each is in `Executors/Site` or
/// `Executors/ClusterAPI`, with a line in a list. When the engine was killed, the next one does the task again from its beginning: what was done must not be in its way.
struct SiteTask: Sendable {
  let verb: TaskVerb
  /// An error that it throws is the task's failure; a `DurableTask.Failure` also says whether trying again can help.
  let perform: @Sendable (SiteTaskRun) async throws -> DurableTask.Outcome

  static let all: [SiteTask] =
    [
      .fetchContent,
      .fetchImages,
      .packAgent,
    ] + clusterAPI
}

extension SiteTask {
  init<Input, Output>(
    _ task: TaskDefinition<Input, Output>, _ perform: @escaping @Sendable (SiteTaskRun, Input) async throws -> Output
  ) {
    self.init(verb: task.verb) { run in
      DurableTask.Outcome(facts: TaskValue(try await perform(run, try task.input(of: run.task))))
    }
  }
}

/// A task on the engine's own machine, on its way.
struct SiteTaskRun: Sendable {
  let task: DurableTask
  let directory: StateDirectory
  let content: ContentSource
  let store: any SiteStore
  fileprivate let inbox: Inbox
  fileprivate let startedAt = Timestamp.wallClock()

  /// Says how far the task is. Not more than twice a second: each time is a write.
  func show(_ progress: DurableTask.Progress) { tell(.running) { $0.progress = progress } }

  /// Adds a line to the task's log.
  func log(_ line: String) { TaskLogs(directory).append(["\(Timestamp.wallClock()) \(line)"], toTask: task.name) }

  fileprivate func tell(_ state: DurableTask.State, _ add: (inout DurableTask.Status) -> Void = { _ in }) {
    var status = DurableTask.Status(state: state)
    status.startedAt = startedAt
    if state.isFinal { status.finishedAt = .wallClock() }
    add(&status)
    inbox.put(.task(status), about: task.uid, source: "task")
  }
}

/// Carries out the tasks that the engine's own machine does.
struct SiteExecutor {
  let directory: StateDirectory
  let content: ContentSource
  let store: any SiteStore
  let inbox: Inbox
  var tasks = SiteTask.all

  /// - Throws: `UnknownTask` for a verb that this build does not know.
  func run(_ task: DurableTask) throws -> Task<Void, Never> {
    guard let kind = tasks.first(where: { $0.verb == task.spec.verb }) else {
      throw EaselError(.failed, .unknownTask, "this build does not know how to \(task.spec.verb.rawValue) here")
    }
    let run = SiteTaskRun(task: task, directory: directory, content: content, store: store, inbox: inbox)
    return Task {
      run.tell(.running)
      do {
        let outcome = try await kind.perform(run)
        run.tell(.succeeded) { $0.outcome = outcome }
      } catch {
        let failure = DurableTask.Failure(error)
        run.log("\(failure.code): \(failure.message)")
        run.tell(.failed) { $0.failure = failure }
      }
    }
  }
}

extension DurableTask.Failure {
  /// What an error on this machine means for a task.
  init(_ error: any Error) {
    switch error {
    case let failure as DurableTask.Failure: self = failure
    case let error as EaselError:
      let messages = error.each.prefix(10).map { $0.message + ($0.advice.isEmpty ? "" : " (\($0.advice))") }
      self.init(code: error.code, message: messages.joined(separator: "; "), retryable: false)
    default: self.init(code: "Unexpected", message: "\(error)", retryable: false)
    }
  }
}
