import EaselAgentProtocol
import Testing

/// The lab tests the replacement of an installed agent.
@Suite struct HostUpgradeTests {
  @Test func `a build replaces every other one but those of later releases`() {
    let releases = ["0.1.0", "0.2.0", "0.2.9", "0.2.10", "0.10.0", "1.0.0"]
    for (rank, release) in releases.enumerated() {
      let build = AgentBuild("\(release)+aa")
      #expect(!build.replaces(build) && build.replaces(AgentBuild("unknown")))
      for (otherRank, other) in releases.enumerated() {
        #expect(build.replaces(AgentBuild("\(other)+99")) == (rank >= otherRank), "\(release), \(other)")
      }
    }
  }

  @Test(.enabled(if: AgentHost.isPossible, "needs sshd"))
  func `an agent reports its build and capabilities, and stays if it is this build`() async throws {
    let site = try TestSite()
    let host = try await AgentHost(site.path + "-host")
    try #require(try await site.easel(try await host.words("one")).status == 0)
    let status = try JSON(try await site.easel("get", "host", "one", "-o", "json").output)["status"]
    #expect(status?["agentCapabilities"]?.array.contains(.string("send-files")) == true)
    let run = try await site.easel("host", "upgrade", "one", "one", "--yes", "--wait")
    #expect(run.status == 0, "\(run)")
    let log = try await site.easel("logs", "upgrade-one-2/one/upgrade-agent/1")
    #expect(log.output.contains(/the agent stays at \d+\.\d+\.\d+\+[0-9a-f]{8}/), "\(log)")
  }

  @Test func `--all leaves out the boxes of a site that has other hosts`() async throws {
    let site = try TestSite()
    try await site.output(of: "site init --simulated 2 --appliance")
    #expect(try await site.easel("host", "upgrade", "--all", "--yes").status == 3)
    try await site.sqlite(
      "UPDATE objects SET body = json_remove(body, '$.status.inventory.appliance') WHERE kind = 'Host' AND name = 'host1'"
    )
    let run = try await site.easel("host", "upgrade", "--all", "--dry-run")
    #expect(run.status == 0 && run.errors.contains("boxes are left out"), "\(run)")
    #expect(run.output.contains("host1") && !run.output.contains("host2"), "\(run)")
  }

  @Test func `--all upgrades the reachable hosts and names the others`() async throws {
    let site = try await TestSite.simulated(hosts: 2)
    #expect(try await site.easel("host", "upgrade", "--yes").status == 2)
    #expect(try await site.easel("host", "upgrade", "host1", "--all", "--yes").status == 2)
    #expect(try await site.easel("host", "upgrade", "host9", "--yes").status == 4)
    try #require(try await site.easel("host", "shutdown", "host2", "--yes", "--wait").status == 0)
    let run = try await site.easel("host", "upgrade", "--all", "--yes", "--wait")
    #expect(run.status == 1 && run.errors.contains("host2"), "\(run)")
    #expect(run.output.contains(/upgrade-host1-\d succeeded/), "\(run)")
  }
}
