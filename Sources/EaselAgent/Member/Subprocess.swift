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

  /// What a command prints; nil if it fails or takes more than four seconds.
  static func output(_ arguments: [String]) async -> String? {
    guard let outcome = await run(arguments, seconds: 4), outcome.succeeded(.reading(arguments)) else { return nil }
    return String(decoding: outcome.output, as: UTF8.self)
  }
}
