import EaselHostPlan
import Glibc

/// Lets the baseline follow the runner's plans. A failure here does not fail the plan.
struct BaselineRecorder: Sendable {
  /// Nil unless this is the host's own agent. Creates the link through which plans run the agent.
  init?(_ configuration: AgentConfiguration) {
    guard configuration.state == .installed else { return nil }
    try? Files.makeDirectories(Files.parent(of: MemberDeclaration.agentLink), mode: 0o700)
    // containerd creates a directory there if it starts a pod of a check while the agent restarts.
    _ = remove(MemberDeclaration.agentLink)
    _ = symlink(Sandbox.ownProgram(), MemberDeclaration.agentLink)
  }

  /// - Returns: the recorder for the plan's steps; nil if the plan is recorded as a whole.
  func beginPlan() async -> BaselineRecorder? {
    _ = await run(.begin)
    return Files.status(Baseline.pendingFile) == nil ? self : nil
  }

  func endPlan() async { _ = await run(.end) }

  /// - Returns: lines for the plan's log.
  func begin(_ action: StepAction) async -> [String] {
    guard let scope = action.scope else { return [] }
    return await run(.beginStep, [scope.mode.rawValue] + scope.items)
  }

  /// - Returns: lines for the plan's log.
  func end(_ action: StepAction, hasSucceeded: Bool) async -> [String] {
    guard action.scope != nil else { return [] }
    switch action {
    case .write, .block, .place, .remove: return await run(.endStep, hasSucceeded ? ["complete"] : [])
    default: return await run(.endStep)
    }
  }

  private func run(_ verb: MemberVerb, _ arguments: [String] = []) async -> [String] {
    guard let outcome = await Subprocess.run(verb.command(arguments), seconds: 120) else { return [] }
    let lines = String(decoding: outcome.output, as: UTF8.self).split(separator: "\n").map(String.init)
    return outcome.succeeded(.reading([])) ? lines : outcome.lastErrors.map { "the baseline was not updated: \($0)" }
  }
}
