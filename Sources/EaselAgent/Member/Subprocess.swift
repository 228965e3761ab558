import EaselHostPlan

enum Subprocess {
  /// Nil if the command cannot be started.
  static func run(_ arguments: [String], seconds: Int64) async -> CommandRunner.Outcome? {
    let runner = CommandRunner(
      searchPath: AgentConfiguration(state: .installed).searchPath, marker: "member", secrets: [:],
      redactor: Redactor(),
      graceSeconds: 0.5)
    return try? await runner.run(.reading(arguments), milliseconds: seconds * 1000, capture: true) { _ in }
  }

  /// - Returns: what it prints.
  /// - Throws: `StepFailure` with its last error, unless it succeeds.
  @discardableResult
  static func require(_ arguments: [String], seconds: Int64) async throws -> [UInt8] {
    guard let outcome = await run(arguments, seconds: seconds) else {
      throw StepFailure("CommandFailed", "\(arguments[0]) cannot be started")
    }
    guard outcome.succeeded(.reading(arguments)) else {
      let reason = outcome.timedOut ? "it has not ended within \(seconds) s" : outcome.lastErrors.last
      throw StepFailure("CommandFailed", reason ?? "\(outcome.status)")
    }
    return outcome.output
  }

  /// What a command prints; nil if it fails or takes more than four seconds.
  static func output(_ arguments: [String]) async -> String? {
    guard let outcome = await run(arguments, seconds: 4), outcome.succeeded(.reading(arguments)) else { return nil }
    return String(decoding: outcome.output, as: UTF8.self)
  }
}
