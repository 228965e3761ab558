internal import EaselEngine
internal import EaselModel
internal import EaselSimulation
internal import EaselTerminal

/// The measured durations of workflow steps, to compare with a plan's estimates.
///
/// Steps are compared only for the same number of machines: joining three takes longer than joining one.
struct LearntTimes: Sendable {
  struct Entry: Sendable, Hashable {
    /// The average, in seconds.
    var seconds: Double
    /// The number of operations.
    var count: Int
  }

  private struct Key: Hashable {
    var step: String
    var items: Int
  }

  private struct Past {
    var target: String
    var status: Operation.Status
    /// The steps that had something to do.
    var work: [Operation.Step]
  }

  /// The successful operations of the verb, oldest first.
  private let past: [Past]
  private let steps: [Key: Entry]

  init(_ verb: Operation.Verb?, in operations: Objects<Operation>) {
    past = operations.filter { $0.spec.verb == verb && $0.status.phase == .succeeded }
      // An earlier release has counted a wait as a part of the step after it.
      .filter { $0.spec.schedule == nil || $0.status.waits != nil }
      .sorted { $0.spec.requestedAt < $1.spec.requestedAt }
      .map { Past(target: $0.spec.target.name, status: $0.status, work: $0.status.steps.filter(\.hasWork)) }
    var lengths: [Key: [Double]] = [:]
    for status in past.map(\.status) {
      for step in status.steps where step.state == .done && !step.items.isEmpty {
        guard let start = step.startedAt, let end = step.finishedAt else { continue }
        lengths[Key(step: step.name, items: step.items.count), default: []].append(
          status.workSeconds(from: start, to: end))
      }
    }
    steps = lengths.compactMapValues(Self.entry)
  }

  private static func entry(_ lengths: [Double]) -> Entry? {
    lengths.isEmpty ? nil : Entry(seconds: lengths.reduce(0, +) / Double(lengths.count), count: lengths.count)
  }

  /// A step with the same number of machines or hosts.
  func step(_ name: String, items: Int) -> Entry? { steps[Key(step: name, items: items)] }

  /// Operations with the same number of machines in each step.
  func whole(like timing: [PlanPreview.Timing]) -> Entry? {
    let shape = timing.map { Key(step: $0.step, items: $0.items) }
    let alike = past.filter { $0.status.steps.map { Key(step: $0.name, items: $0.items.count) } == shape }
    return Self.entry(
      alike.compactMap { past in
        past.status.startedAt.flatMap { start in
          past.status.finishedAt.map { past.status.workSeconds(from: start, to: $0) }
        }
      })
  }

  /// The steps of the last operation with the same course so far; nil if there are several candidates.
  func timing(like operation: Operation) -> [PlanPreview.Timing]? {
    let begun = operation.status.steps.filter { $0.state != .waiting }
    let target = operation.spec.target
    guard target.kind == .host || begun.contains(where: { $0.items.contains { $0.name != target.name } }) else {
      return nil
    }
    let work = operation.status.steps.filter(\.hasWork)
    // The same steps have started, and no others.
    let alike = past.last { past in
      zip(past.work, work).allSatisfy { old, new in
        old.name == new.name && (new.state == .waiting || old.items.count == new.items.count)
      }
    }
    guard let alike else { return nil }
    let names = Set(begun.flatMap(\.items).map(\.name) + [target.name])
    // Machines are named after their cluster. Those that this operation has not named may not take part in it.
    return alike.status.timing.map { timing in
      var timing = timing
      timing.parts = timing.parts?.compactMap { part in
        var part = part
        if part.name.hasPrefix(alike.target) { part.name = target.name + part.name.dropFirst(alike.target.count) }
        return names.contains(part.name) ? part : nil
      }
      return timing
    }
  }

  /// The text for an estimate: `about 2m10s; took 1m50s here (3 times)`.
  static func sentence(assumed: Double, learnt: Entry?) -> String {
    tr("about \(Words.duration(assumed))") + (learnt.map(sentence) ?? "").prefixed("; ")
  }

  static func sentence(_ learnt: Entry) -> String {
    let took = Words.duration(learnt.seconds)
    return tr(
      learnt.count, one: "took \(took) here (\(learnt.count) time)", other: "took \(took) here (\(learnt.count) times)")
  }
}

extension PlanPreview {
  /// A workflow step with its tasks.
  struct Phase {
    var reason: String
    var steps: [PlanPreview.Step]

    /// From the start of its first task to the end of its last, in the simulation.
    var seconds: Double {
      let start = steps.map(\.startsAfterSeconds).min() ?? 0
      let end = steps.map { $0.startsAfterSeconds + $0.lastsSeconds }.max() ?? 0
      return Double(end - start)
    }
  }

  /// The tasks by workflow step, in the order in which the steps start.
  var phases: [Phase] {
    var phases: [Phase] = []
    var places: [String: Int] = [:]
    for step in steps {
      if let index = places[step.reason] {
        phases[index].steps.append(step)
      } else {
        places[step.reason] = phases.count
        phases.append(Phase(reason: step.reason, steps: [step]))
      }
    }
    return phases
  }
}
