internal import EaselHostPlan
package import EaselModel

extension TaskVerb {
  /// Replace a host's agent by the site's own build, unless it has that or a later release.
  package static let upgradeHostAgent = TaskVerb("upgrade-host-agent")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let upgradeHostAgent = TaskDefinition(
    .upgradeHostAgent, words: "upgrade the agent on", impact: .none, timeLimitSeconds: 900,
    simulation: Simulation((4, 2), parts: ["copy the agent", "restart the agent"]),
    succeeded: { task, site in site.updateHost { $0.takeIn(task) } })
}

extension Host {
  /// Whether its agent can compare it with a baseline, and run in a test pod.
  package func canInspect(in site: Site) -> Bool {
    status.agentCapabilities?.contains(AgentCapability.member.rawValue) ?? (site.spec.simulation != nil)
  }

  /// Whether its agent tells what a repair would destroy, and restores single items.
  package func comparesItems(in site: Site) -> Bool {
    status.agentCapabilities?.contains(AgentCapability.items.rawValue) ?? (site.spec.simulation != nil)
  }

  package func spreadsDNS(in site: Site) -> Bool {
    status.agentCapabilities?.contains(AgentCapability.dnsPlacement.rawValue) ?? (site.spec.simulation != nil)
  }

  package func handlesVolumes(in site: Site) -> Bool {
    status.agentCapabilities?.contains(AgentCapability.volumes.rawValue) ?? (site.spec.simulation != nil)
  }

  /// Whether its agent lacks a capability that this build's has. A simulated host has all, unless it reports otherwise.
  package var lacksAgentCapabilities: Bool {
    if appliance != nil { return false }
    guard let reported = status.agentCapabilities else { return spec.transport != .simulated }
    return !AgentCapability.allNames.allSatisfy(reported.contains)
  }
}
