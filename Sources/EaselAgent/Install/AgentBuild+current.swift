import EaselAgentProtocol
import EaselProcess

extension AgentBuild {
  /// This program.
  package static let current = AgentBuild(digest: BuildID.current)
}
