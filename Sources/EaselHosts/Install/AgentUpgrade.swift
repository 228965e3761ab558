import EaselAgentProtocol
import EaselHostPlan
import EaselModel
import EaselProcess
import FoundationEssentials

/// Replaces an agent by a plan that the agent itself runs. Unlike `AgentInstaller` it needs no shell and no sudo password, so it
/// works with the site's key and with nobody logged in. The plan uses only what every released agent supports.
package struct AgentUpgrade: Sendable {
  package let build: AgentBuild
  private let binary: String
  private let content: ContentReference

  /// - Parameters:
  ///   - binary: the path of the agent to install.
  ///   - runsHere: false for that of another architecture, which is taken to be of this release.
  package init(binary: String, runsHere: Bool = true) async throws {
    let bytes = try Data(contentsOf: URL(filePath: binary), options: .mappedIfSafe)
    let found =
      runsHere ? try await Self.reportedBuild(of: binary) : BuildID.of(program: bytes).map(AgentBuild.init(digest:))
    guard let found else {
      throw EaselError(
        .failed, .agentBinaryMismatch, "\(binary) is not the agent of Easel \(AgentProtocol.release)",
        advice: "install easel and easel-agent of the same release")
    }
    (self.binary, build) = (binary, found)
    content = ContentReference(sha256: SHA256.hex(bytes), size: Int64(bytes.count), name: "easel-agent")
  }

  /// Nil unless it is of this release.
  private static func reportedBuild(of binary: String) async throws -> AgentBuild? {
    var launch = ChildProcess.Launch([binary, "version"])
    launch.output = .pipe
    let child = try ChildProcess(launch)
    var output: [UInt8] = []
    while let bytes = try await child.output?.read(), !bytes.isEmpty { output += bytes }
    let fields = String(decoding: output, as: UTF8.self).split(separator: " ")
    guard await child.wait() == .exited(0), fields.count > 1, fields[1].hasPrefix(AgentProtocol.release + "+") else {
      return nil
    }
    return AgentBuild(String(fields[1]))
  }

  /// What the host's content store needs before the plan runs.
  package var file: ContentPush.File { ContentPush.File(content, path: binary) }

  /// The new program installs itself, so one that cannot run on the host replaces nothing. The runner restarts after the plan.
  package func plan(for layout: InstallLayout) throws -> HostPlan {
    let staged = layout.agent + ".staged"
    return try HostPlan(
      title: "upgrade the agent to \(build)", readOnly: false,
      steps: [
        PlanStep("stage", "Copy the new agent", .place(content, path: staged, mode: 0o755)),
        PlanStep(
          "install", "Install the new agent", .run(Command([staged, "install-unit", "--place"])),
          check: .idempotent(because: "it writes the same files again"), timeLimitSeconds: 180),
        PlanStep("clean-up", "Remove the copy", .remove([staged])),
      ])
  }

  /// Polls until the agent reports the new build, for a minute at most.
  package func waitForRestart(_ client: AgentClient) async throws {
    let deadline = ContinuousClock.now + .seconds(60)
    while ContinuousClock.now < deadline {
      try await Task.sleep(for: .milliseconds(500))
      if (try? await client.hello())?.build == build.description { return }
    }
    throw EaselError(
      .failed, .agentNotRestarted, "the agent on \(client.host) has not restarted as \(build) within a minute",
      advice: "see `systemctl status easel-agent` there, then retry")
  }
}
