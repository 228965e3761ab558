/// How often, and after which delays, something is repeated that has failed for a temporary reason.
package struct RetryPolicy: Sendable {
  /// The number of consecutive failures after which the last one is thrown.
  package var maxAttempts: Int
  /// In seconds. It doubles with each failure, up to `maxDelay`.
  package var firstDelay: Double
  package var maxDelay: Double
  /// Sleeps between attempts. Throw to cancel.
  package var sleep: @Sendable (Double) async throws -> Void = { try await Task.sleep(for: .seconds($0)) }

  package init(maxAttempts: Int = 5, firstDelay: Double = 0.25, maxDelay: Double = 30) {
    self.maxAttempts = maxAttempts
    self.firstDelay = firstDelay
    self.maxDelay = maxDelay
  }

  package static let never = RetryPolicy(maxAttempts: 1)

  /// The seconds before the next attempt. Half of the backoff is random, so that clients do not retry together.
  ///
  /// - Parameter requested: the seconds that the server asks for. At most two minutes of them are added.
  package func delay(afterFailures failures: Int, requested: Double? = nil) -> Double {
    let backoff = min(maxDelay, firstDelay * Double(1 << min(max(failures - 1, 0), 20)))
    return min(requested ?? 0, 120) + backoff * Double.random(in: 0.5...1)
  }

  package func wait(afterFailures failures: Int, requested: Double? = nil) async throws {
    try await sleep(delay(afterFailures: failures, requested: requested))
  }
}
