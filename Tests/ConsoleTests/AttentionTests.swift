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
    case .clockSkew:
      var host = try #require(Array(site.hosts).first)
      host.status.inventory?.clockSkewSeconds = 600
      site.hosts.put(host)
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
    #expect(Attention.list(site).map(\.text) == findings.map(\.summary))
  }

  @Test(arguments: [Cluster.Mode.agent, .controller])
  func `a lost agent hides no condition`(mode: Cluster.Mode) throws {
    var (cluster, site) = try broken(mode, by: .agentDown)
    cluster.status.conditions.set("MembersConsistent", .no, reason: "StrayMember", at: site.now)
    site.clusters.put(cluster)
    #expect(Diagnosis(of: cluster, in: site).findings.map(\.cause) == [.agentDown, .condition])
  }

  @Test func `a wrong clock hides no condition in the overview`() throws {
    var (cluster, site) = try broken(.agent, by: .clockSkew)
    cluster.status.conditions.set("MembersConsistent", .no, reason: "StrayMember", at: site.now)
    site.clusters.put(cluster)
    #expect(Diagnosis(of: cluster, in: site).findings.map(\.cause) == [.clockSkew, .condition])
    #expect(Attention.list(site).contains { $0.text.hasPrefix("etcd's members are not as expected") })
  }

  @Test(arguments: ["MembersConsistent", "ControlPlaneReady", "WorkersReady", "AddOnsReady"])
  func `a condition that no rule explains is said in words`(type: String) throws {
    var (cluster, site) = try broken(.agent, by: .clockSkew)
    cluster.status.conditions.set(type, .no, reason: "Odd", message: "odd", at: site.now)
    site.clusters.put(cluster)
    let finding = try #require(Diagnosis(of: cluster, in: site).findings.first { $0.evidence == ["odd"] })
    #expect(!finding.summary.contains(type) && !finding.summary.contains("False"))
  }

  @Test(arguments: [Finding.Cause.agentDown, .providerDown])
  func `the repair comes first, and the console shows the pods without kubectl`(cause: Finding.Cause) throws {
    let (cluster, site) = try broken(.controller, by: cause)
    let finding = try #require(Diagnosis(of: cluster, in: site).findings.first)
    #expect(finding.remedies.map { $0.intent != nil } == [true, false])
    let option = try #require(finding.remedies.first { $0.intent == nil })
    #expect(option.advice == "shows why its pod does not run")
    let surroundings = Surroundings(
      environment: ConsoleEnvironment(site: play, actor: Actor(name: "test")), keys: KeyBook())
    let requests = RemedyPage.requests(option, for: finding, surroundings)
    let screen: ClusterDetailScreen? =
      if case .open(let any)? = requests.first { any as? ClusterDetailScreen } else { nil }
    let namespace = try #require(
      cause == .agentDown ? "easel-system" : cluster.status.observed?.controllers?[0].namespace)
    #expect(screen?.list?.filter.text == "namespace:=\(namespace)")
  }

  @Test(arguments: [true, false])
  func `giving up a drain is the last remedy`(isPivoted: Bool) throws {
    var (cluster, site) = try broken(.controller, by: .drainStuck)
    if !isPivoted { cluster.status.pivotedAt = nil }
    site.clusters.put(cluster)
    let finding = try #require(Diagnosis(of: cluster, in: site).findings.first)
    #expect(finding.remedies.map { $0.command.contains("get poddisruptionbudgets") } == [true, false])
  }
}
