internal import EaselEngine
internal import EaselModel
internal import EaselSimulation
internal import EaselTerminal

/// An operation or a plan as a lane for its target and for each machine. Times are seconds of work since its start, so a wait
/// for a window has a position but no length.
struct Timeline {
  /// What one machine does in one step.
  struct Segment {
    let step: String
    let title: String
    /// `waiting` for an estimate.
    var state: Operation.StepState
    let start: Double
    var end: Double
  }

  struct Lane {
    let name: String
    var segments: [Segment] = []
    var state = Span("")
  }

  struct Wait {
    let position: Double
    let label: String
    let isOver: Bool
  }

  /// The first is that of the target.
  private(set) var lanes: [Lane] = []
  private(set) var waits: [Wait] = []
  /// Nil before it starts and after it has ended.
  private(set) var now: Double?
  private(set) var end = 1.0
  private var indices: [String: Int] = [:]

  /// Their items are no machines, and run in the lane of the target.
  private static let targetSteps: Set = ["fetch-content", "install-add-ons"]

  /// Only estimates.
  init(_ plan: PlanPreview) {
    let members = Set(plan.machines.values).union(plan.hosts)
    let parts = plan.timing.filter { !Self.targetSteps.contains($0.step) }.flatMap { $0.parts ?? [] }
    let target = parts.first { !members.contains($0.name) }?.name ?? tr("this site")
    _ = index(of: target)
    add(OperationForecast(plan.timing), started: [:], target: target)
    if lanes[0].segments.isEmpty { lanes.removeFirst() }
  }

  init(_ operation: Operation, _ site: SiteView) {
    // What an abort has cut off did not end as its state says.
    guard operation.abortedAt == nil, operation.status.phase != .aborted, !operation.status.steps.isEmpty else {
      return
    }
    let target = operation.spec.target.name
    let elapsed = operation.elapsed(at: operation.status.finishedAt ?? site.now)
    now = operation.status.phase.isFinal ? nil : elapsed
    waits = (operation.status.waits ?? []).map { wait in
      Wait(
        position: operation.elapsed(at: wait.startedAt), label: wait.shortOpening ?? tr("wait"),
        isOver: wait.finishedAt != nil)
    }
    _ = index(of: target)
    var started: [String: Segment] = [:]
    var pending: Set<Int> = []
    for step in operation.status.steps {
      for item in step.items {
        let lane = index(of: Self.targetSteps.contains(step.name) ? target : item.name)
        guard let start = item.startedAt, !operation.isPending(item) else {
          pending.insert(lane)
          continue
        }
        let segment = Segment(
          step: step.name, title: step.title, state: item.state, start: operation.elapsed(at: start),
          end: item.finishedAt.map(operation.elapsed) ?? elapsed)
        started["\(step.name)/\(item.name)"] = segment
        append(segment, to: lane)
      }
    }
    if let forecast = OperationForecast(operation, site) { add(forecast, started: started, target: target) }
    for index in lanes.indices {
      lanes[index].state = Self.state(of: lanes[index], isPending: pending.contains(index), in: operation)
    }
    if lanes[0].segments.isEmpty, waits.isEmpty { lanes.removeFirst() }
  }

  private static func state(of lane: Lane, isPending: Bool, in operation: Operation) -> Span {
    if let open = lane.segments.last(where: { !$0.state.isOver && $0.state != .waiting }) {
      return Span(open.state.word, open.state.style)
    }
    if operation.status.phase.isFinal { return isPending ? Span(tr("not run"), .muted) : Span(tr("done"), .ok) }
    // Otherwise it is not known whether a later step needs it.
    return Span(isPending || lane.segments.last?.state == .waiting ? tr("pending") : "", .muted)
  }

  /// - Parameter started: by `step/item`.
  private mutating func add(_ forecast: OperationForecast, started: [String: Segment], target: String) {
    for step in forecast.steps {
      let scale = step.timing.seconds > 0 ? step.seconds / step.timing.seconds : 1
      for part in step.timing.parts ?? [] {
        let actual = started["\(step.timing.step)/\(part.name)"]
        let start = actual?.start ?? max(now ?? 0, step.start + part.startsAfterSeconds * scale)
        let estimate = Segment(
          step: step.timing.step, title: step.timing.title, state: .waiting, start: actual?.end ?? start,
          end: start + part.seconds * scale)
        guard actual == nil || actual?.state == .doing, estimate.end > estimate.start else { continue }
        append(estimate, to: index(of: Self.targetSteps.contains(step.timing.step) ? target : part.name))
      }
    }
  }

  private mutating func index(of name: String) -> Int {
    if let index = indices[name] { return index }
    indices[name] = lanes.count
    lanes.append(Lane(name: name))
    return lanes.count - 1
  }

  private mutating func append(_ segment: Segment, to lane: Int) {
    end = max(end, segment.end)
    // Items that share a lane become one segment, in the state that matters most.
    guard var last = lanes[lane].segments.last, last.step == segment.step,
      (last.state == .waiting) == (segment.state == .waiting)
    else {
      return lanes[lane].segments.append(segment)
    }
    last.end = max(last.end, segment.end)
    if last.state.isOver || segment.state == .stopped { last.state = segment.state }
    lanes[lane].segments[lanes[lane].segments.count - 1] = last
  }
}

extension Timeline.Segment {
  /// The colour of its state. Finished steps differ by their kind: checks, preparations and changes.
  var role: Role {
    guard state == .done else { return state == .doing ? .accent : state.style.role }
    switch step.prefix(while: \.isLetter) {
    case "preflight", "probe", "check", "confirm", "wait": return .bar
    case "fetch", "prepare", "stage", "pack", "import", "provide": return .mark
    default: return .ok
    }
  }

  /// Its names, longest first.
  var labels: [String] {
    let clause = title.prefix { $0 != "," }
    let full = clause.prefix(1).lowercased() + clause.dropFirst()
    return [full, Self.shortLabels[step] ?? String(full.prefix { $0 != " " })]
  }

  /// For the steps that the first word of their title does not name.
  private static let shortLabels = [
    "backup-etcd": tr("back up"), "backup-volumes": tr("back up"), "safeguard": tr("back up"),
    "connect-members": tr("routes"), "connect-successor": tr("routes"), "describe-nodes": tr("labels"),
    "import-images": tr("images"), "install-agent": tr("agent"), "install-add-ons": tr("add-ons"),
    "step-etcd": "etcd", "publish-definition": tr("publish"), "shut-down-machines": tr("shut down"),
  ]
}
