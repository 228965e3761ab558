extension Operation {
  package enum Schedule: String, Codable, Sendable, CaseIterable { case window, approval }

  /// The stages before a node is disrupted. An item at one of them has not been touched.
  package enum Gate: String, Sendable {
    case rollout = "wait-for-rollout"
    case schedule = "wait-for-schedule"
    case health = "check-health"
  }

  /// The schedule that it still keeps to.
  package var pendingSchedule: Schedule? {
    spec.approvedBy == nil && abortedAt == nil && !status.phase.isFinal ? spec.schedule : nil
  }

  /// The gate at which it is held between two nodes; nil while it moves, or has stopped in the middle of one.
  package var heldAt: Gate? {
    guard status.phase == .blocked || status.phase == .stopped, abortedAt == nil else { return nil }
    let gates = status.steps.flatMap(\.items).filter { $0.state != .waiting && !$0.state.isOver }.map {
      $0.stage.flatMap(Gate.init)
    }
    return gates.contains(nil) ? nil : gates.first ?? nil
  }

  /// Whether it only waits for its time, which is no problem.
  package var isWaitingAsPlanned: Bool { status.phase == .blocked && (heldAt == .schedule || heldAt == .rollout) }
}

extension Sequence<Operation> {
  /// The unfinished operation that has the target now.
  package func active(on target: UID?) -> Operation? {
    let open = filter { $0.spec.target.uid == target && !$0.status.phase.isFinal }
    return open.first { $0.spec.interrupts != nil } ?? open.first
  }
}

extension Objects<Operation> {
  package func active(on target: UID?) -> Operation? { of(target).active(on: target) }
}

extension Intent {
  /// The change itself, without its schedule.
  package var unscheduled: Intent { if case .scheduled(let intent, _) = self { intent.unscheduled } else { self } }
  package var schedule: Operation.Schedule? { if case .scheduled(_, let schedule) = self { schedule } else { nil } }

  /// - Parameter schedule: nil for at once.
  package func at(_ schedule: Operation.Schedule?) -> Intent {
    schedule.map { .scheduled(unscheduled, at: $0) } ?? unscheduled
  }
}
