import EaselAgentProtocol
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselPlans

/// The tasks that install, upgrade and remove a host's agent.
extension HostTask {
  static let adopt = direct(.adopt) { run in
    run.log(["install the agent and read the inventory"])
    let observed = try await run.session.ways.adopt(run.host, fence: run.fence, name: run.siteName, by: run.actor)
    return (AdoptResult(siteKey: try await run.installSiteKey()), observed)
  }

  static let installPackages = HostTask(verb: .installPackages) { run in
    var completion = try await run.runPlan()
    completion.outcome.host = try await HostAccess.observe(run.session.client())
    return completion
  }

  static let takeOver = direct(.takeOver) { run in
    run.log(["adopt the host and read the inventory"])
    let observed = try await run.session.ways.adopt(
      run.host, fence: run.fence, name: run.siteName, by: run.actor, force: true)
    // A host that has had an agent has the key too.
    return (AdoptResult(siteKey: run.host.status.agentVersion == nil ? try await run.installSiteKey() : nil), observed)
  }

  static let upgradeAgent = direct(.upgradeHostAgent) { run in
    let connection = run.session.ways.connection
    let machine = run.host.status.inventory?.architecture ?? AgentBinary.ownMachine
    let upgrade = try await AgentUpgrade(
      binary: AgentBinary.path(for: machine, on: run.host.name, own: connection.agentBinary),
      runsHere: machine == AgentBinary.ownMachine)
    let client = try await run.session.client()
    let installed = AgentBuild(try await client.hello().build)
    if upgrade.build.replaces(installed) {
      run.log(["upgrade the agent from \(installed) to \(upgrade.build)"])
      if run.host.spec.transport == .local, connection.localState != nil {
        // It is not installed: it exits with its last connection, and the next one starts this build.
        await client.close()
      } else {
        _ = try await ContentPush(client).push([upgrade.file])
        _ = try await run.send(upgrade.plan(for: InstallLayout(run.host.status.inventory)), over: client)
      }
      try await upgrade.waitForRestart(client)
    } else {
      run.log(["the agent stays at \(installed)"])
    }
    return (NoResult(), try await HostAccess.observe(client))
  }

  static let dismiss = direct(.dismiss) { run in
    if run.host.spec.tunnel != nil {
      let script = run.host.appliance == nil ? "/etc/easel-join/join" : "/usr/lib/easel/join"
      let step = PlanStep.delayed("leave", "End the tunnel and forget the site", ["/bin/sh", script, "leave"])
      _ = try await run.send(HostPlan(title: "leave the site", steps: [step]), over: run.session.client())
      return (NoResult(), nil)
    }
    await run.session.close()
    try await run.session.ways.dismiss(run.host, site: run.fence.site)
    return (NoResult(), nil)
  }
}

extension TaskRun {
  /// - Returns: its fingerprint; nil if the host is not to have it.
  fileprivate func installSiteKey() async throws -> String? {
    guard host.spec.siteKey == true else { return nil }
    log(["install the site's key on the host, restricted to the agent"])
    return try await session.ways.installSiteKey(on: host)
  }
}
