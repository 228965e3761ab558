import EaselEngine
import EaselModel
import EaselTerminal
import Testing

@testable import EaselConsole

@Suite struct AttentionTests {
  private let play = PlaySite(hosts: 1)

  private func broken(_ mode: Cluster.Mode, by cause: Finding.Cause) throws -> (Cluster, SiteSnapshot) {
    var spec = Cluster.Spec(
      profile: .init(name: "kubeadm", version: "1.0.0"), kubernetesVersion: .init(major: 1, minor: 34, patch: 4),
      controlPlane: .init(replicas: 1), pools: [])
    if mode == .controller {
      _ = try play.elsewhere(.addAccount(name: "demo", spec: Account.Spec(environment: "aws")))
      (spec.mode, spec.infrastructure) = (mode, Cluster.Infrastructure(environment: "aws", account: "demo"))
    }
    _ = try play.elsewhere(.createCluster(name: "shop", spec: spec, labels: [:]))
    play.finish()
    play.wait(seconds: 40)
    var site = try play.snapshot()
    var cluster = try #require(site.clusters.first(named: "shop"))
    #expect(Diagnosis(of: cluster, in: site).healthy)
    cluster.status.conditions.removeAll { $0.status != .yes }
    cluster.status.observedAt = site.now
    switch cause {
    case .agentDown: cluster.status.observed?.definition = nil
    case .providerDown: cluster.status.observed?.controllers?[0].problem = "it is gone"
    case .credentialsRefused: cluster.status.observed?.credentialsProblem = "it has expired"
    default:
      cluster.status.observed?.machines?[0].phase = cause == .drainStuck ? .deleting : .provisioning
      cluster.status.observed?.machines?[0].waitingSince = .zero
    }
    site.clusters.put(cluster)
    return (cluster, site)
  }

  @Test(arguments: [
    (Cluster.Mode.agent, Finding.Cause.agentDown), (.controller, .agentDown), (.controller, .providerDown),
    (.controller, .credentialsRefused), (.controller, .machineNotJoining), (.controller, .drainStuck),
  ])
  func `the overview has the findings that make no condition false`(mode: Cluster.Mode, cause: Finding.Cause) throws {
    let (cluster, site) = try broken(mode, by: cause)
    let findings = Diagnosis(of: cluster, in: site).findings
    #expect(findings.map(\.cause) == [cause])
    #expect(Attention.list(site) { _ in Array(site.machines) }.map(\.text) == findings.map(\.summary))
  }

  @Test(arguments: [Cluster.Mode.agent, .controller])
  func `a lost agent hides no condition`(mode: Cluster.Mode) throws {
    var (cluster, site) = try broken(mode, by: .agentDown)
    cluster.status.conditions.set("MembersConsistent", .no, reason: "StrayMember", at: site.now)
    site.clusters.put(cluster)
    #expect(Diagnosis(of: cluster, in: site).findings.map(\.cause) == [.agentDown, .condition])
  }
}
