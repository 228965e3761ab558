import EaselHostPlan
import EaselPlans
import EaselModel

/// Chooses the transport for a host from its specification.
package struct HostConnection: Sendable {
  /// The local agent binary, for hosts that are this machine.
  package var agentBinary: String
  /// The state directory of an agent started by Easel on this machine; nil to use the installed runner.
  package var localState: String?
  package var settings: SSHSettings
  /// The site's own key, for hosts that have it.
  package var siteKey: String?
  /// The agent's path over ssh.
  package var agent = SSHTransport.Agent()

  package init(agentBinary: String, localState: String?, settings: SSHSettings) {
    (self.agentBinary, self.localState, self.settings) = (agentBinary, localState, settings)
  }

  /// The transport for a host.
  ///
  /// - Parameter password: the sudo password, if the user has entered one.
  /// - Throws: `EaselError` with the code `HostSimulated` for a simulated host.
  package func transport(for host: Host, password: Secret? = nil) throws -> any HostTransport {
    switch host.spec.transport {
    case .local: return LocalTransport(host: host.metadata.name, agent: agentBinary, state: localState)
    case .ssh:
      var target = SSHTarget(host)
      if host.spec.siteKey == true, password == nil { target.siteKey = siteKey }
      var agent = agent
      if host.status.inventory.map({ InstallLayout($0) }) != .standard {
        agent.preferredPath = InstallLayout.readOnlyUsr.agent
      }
      return SSHTransport(target, settings, agent: agent, password: password)
    case .simulated:
      throw EaselError(.refused, .hostSimulated, "\(host.metadata.name) is simulated and cannot be connected to")
    }
  }
}
