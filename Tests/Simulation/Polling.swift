import EaselModel

/// Polls until a condition holds.
///
/// - Throws: `TestTimedOut` after ten minutes: where all tests run at once, a task can wait for minutes for a processor.
package func waitUntil(
  _ description: String, isolation: isolated (any _Concurrency.Actor)? = #isolation,
  _ condition: () async throws -> Bool
) async throws {
  let deadline = ContinuousClock.now + .seconds(600)
  while try await !condition() {
    guard ContinuousClock.now < deadline else {
      throw EaselError(.timedOut, reported: "TestTimedOut", "timed out waiting until \(description)")
    }
    try await Task.sleep(for: .milliseconds(50))
  }
}
