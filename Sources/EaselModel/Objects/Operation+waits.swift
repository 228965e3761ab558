extension Operation {
  /// A time in which it waited for a window, an approval or its turn in a rollout. It counts for no step.
  package struct Wait: Codable, Sendable, Hashable {
    /// The name of the step that was due.
    package var step: String
    package var startedAt: Timestamp
    package var finishedAt: Timestamp?
    /// When the window opens; nil for other waits.
    package var until: Timestamp?
    /// The time zone of the window; nil for UTC.
    package var timeZone: String?

    package init(step: String, startedAt: Timestamp) {
      self.step = step
      self.startedAt = startedAt
    }

    /// The opening of the window in its own time zone: `Sat 2026-01-03 02:00 Europe/Berlin`.
    package var opening: String? {
      var maintenance = Cluster.Maintenance()
      maintenance.timeZone = timeZone
      return until.map(maintenance.localText)
    }

    /// The same as `Sat 02:00`.
    package var shortOpening: String? { opening.map { $0.split(separator: " ") }.map { "\($0[0]) \($0[2])" } }
  }

  /// What an operation is doing. The stored phase `Blocked` does not tell a planned wait from a problem.
  package enum Activity: Sendable, CaseIterable {
    case moving, awaitsWindow, awaitsApproval, awaitsTurn, blocked, stopped, ended
  }

  package var activity: Activity {
    switch status.phase {
    case .pending, .running: .moving
    case .blocked where !isWaitingAsPlanned: .blocked
    case .blocked: heldAt == .rollout ? .awaitsTurn : spec.schedule == .window ? .awaitsWindow : .awaitsApproval
    case .stopped: .stopped
    case .succeeded, .aborted, .failed: .ended
    }
  }

  package var currentWait: Wait? { status.waits?.last.flatMap { $0.finishedAt == nil ? $0 : nil } }

  /// Such as `Scheduled for Sat 02:00`; nil unless it waits as planned.
  package var waitWords: String? {
    switch activity {
    case .awaitsWindow: "Scheduled for \(currentWait?.shortOpening ?? "the next window")"
    case .awaitsApproval: "Waits for approval"
    case .awaitsTurn: "Waits for its turn"
    case .moving, .blocked, .stopped, .ended: nil
    }
  }
}

extension Operation.Status {
  /// The seconds between two times, without the waits.
  package func workSeconds(from start: Timestamp, to end: Timestamp) -> Double {
    let waited = (waits ?? []).map { wait in
      max(0, min(end, wait.finishedAt ?? end).seconds(since: max(start, wait.startedAt)))
    }
    return max(0, end.seconds(since: start) - waited.reduce(0, +))
  }
}
