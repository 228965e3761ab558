import EaselModel

/// Waits for what others do, and says what is left each time that changes.
package struct ProgressWait {
  /// Seconds that it may take.
  let limit: Int
  /// Seconds for which the same may be left; nil for all of the time.
  let stallLimit: Int?
  let advice: Advice
  let report: @Sendable (String) -> Void
  package var interval = Duration.seconds(2)
  package var code = ErrorCode.timedOut

  package init(limit: Int, stallLimit: Int? = nil, advice: Advice, report: @escaping @Sendable (String) -> Void) {
    (self.limit, self.stallLimit, self.advice, self.report) = (limit, stallLimit, advice, report)
  }

  /// - Parameter left: does what can be done now, and says what is left; nil when nothing is.
  /// - Throws: `code` with what is left.
  package func wait(_ left: () async throws -> String?) async throws {
    let start = ContinuousClock.now
    var (last, changedAt) = ("", start)
    while let message = try await left() {
      if message != last {
        report(message)
        (last, changedAt) = (message, .now)
      }
      guard ContinuousClock.now < min(start + .seconds(limit), changedAt + .seconds(stallLimit ?? limit)) else {
        let minutes = start.duration(to: .now).components.seconds / 60
        throw EaselError(.failed, code, "not done after \(minutes) min: \(message)", advice: advice)
      }
      try await Task.sleep(for: interval)
    }
  }
}
