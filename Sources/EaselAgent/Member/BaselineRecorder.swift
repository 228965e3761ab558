import EaselHostPlan
import Glibc

/// Lets the baseline follow the runner's plans. A failure here does not fail the plan.
struct BaselineRecorder: Sendable {
  /// Nil unless this is the host's own agent. Creates the link through which plans run the agent.
  init?(_ configuration: AgentConfiguration) {
    guard configuration.state == .installed else { return nil }
    try? Files.makeDirectories(Files.parent(of: MemberDeclaration.agentLink), mode: 0o700)
    _ = unlink(MemberDeclaration.agentLink)
    _ = symlink(Sandbox.ownProgram(), MemberDeclaration.agentLink)
  }

  func begin() async { _ = await Subprocess.run(MemberVerb.begin.command(), seconds: 120) }
  func end(plan: Int64) async { _ = await Subprocess.run(MemberVerb.end.command(["\(plan)"]), seconds: 120) }
}
