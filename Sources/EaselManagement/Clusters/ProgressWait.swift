import EaselModel

/// Waits for what others do, and says what is left each time that changes.
struct ProgressWait {
  /// Seconds that it may take.
  let limit: Int
  /// Seconds for which the same may be left; nil for all of the time.
  var stallLimit: Int?
  let advice: String
  let report: @Sendable (String) -> Void

  /// - Parameter left: does what can be done now, and says what is left; nil when nothing is.
  /// - Throws: `TimedOut` with what is left.
  func wait(_ left: () async throws -> String?) async throws {
    let start = ContinuousClock.now
    var (last, changedAt) = ("", start)
    while let message = try await left() {
      if message != last {
        report(message)
        (last, changedAt) = (message, .now)
      }
      guard ContinuousClock.now < min(start + .seconds(limit), changedAt + .seconds(stallLimit ?? limit)) else {
        let minutes = start.duration(to: .now).components.seconds / 60
        throw EaselError(.failed, .timedOut, "not done after \(minutes) min: \(message)", advice: Advice(advice))
      }
      try await Task.sleep(for: .seconds(2))
    }
  }
}
