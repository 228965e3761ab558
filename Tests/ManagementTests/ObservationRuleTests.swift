import EaselClusterAPI
import EaselModel
import SimulatedClusterAPI
import Testing

@testable import EaselKube
@testable import EaselManagement
@testable import EaselRuntime

@Suite struct ObservationRuleTests {
  @Test func `a failure message or the newest warning says why a machine does not come`() throws {
    let now = try #require(Timestamp("2026-01-01T12:00:00Z"))
    var machine = KubeObject(.devMachine, "m1")
    func warning(_ text: JSON, of name: JSON = "m1", minutesAgo: Double) -> KubeObject {
      KubeObject([
        "involvedObject": ["apiVersion": machine.json.apiVersion, "name": name], "message": text,
        "lastTimestamp": "\(now.adding(seconds: -60 * minutesAgo))",
      ])
    }
    let others = [warning("long ago", minutesAgo: 50), warning("of another", of: "m2", minutesAgo: 0)]
    #expect(ManagedCluster.failure(of: machine, warnings: others, at: now) == nil)
    let all = [warning("quota", minutesAgo: 1), warning("earlier", minutesAgo: 5)] + others
    #expect(ManagedCluster.failure(of: machine, warnings: all, at: now) == "DevMachine warns: quota")
    machine.json.status.failureMessage = "no such image"
    #expect(ManagedCluster.failure(of: machine, warnings: all, at: now) == "DevMachine has failed: no such image")
  }

  @Test func `a condition's heading is shown with its first item`() {
    #expect(
      "Drain not completed yet:\n* Pod a/b: evicted\n* Pod a/c".firstLine == "Drain not completed yet: Pod a/b: evicted"
    )
    #expect("* one\n* two".firstLine == "one")
  }

  @Test func `the first node must be initialized by its cloud provider, and Ready`() {
    var node = KubeObject(
      .node, "n1", ["spec": ["taints": [["key": "node.cloudprovider.kubernetes.io/uninitialized"]]]])
    #expect(NodeReadiness.problem([], cloudProvider: nil) == "no node has registered")
    #expect(
      NodeReadiness.problem([node], cloudProvider: "ccm") == "node n1 has the taint uninitialized until ccm works")
    node.json.spec = ["providerID": "x://1"]
    #expect(NodeReadiness.problem([node], cloudProvider: "ccm") == "node n1 is not Ready")
    node.json.status.conditions = [["type": "Ready", "status": "True"]]
    #expect(NodeReadiness.problem([node], cloudProvider: "ccm") == nil)
  }

  @Test func `the agent refuses what a site would refuse`() throws {
    var spec = Cluster.Spec(
      mode: .controller, profile: .init(name: "p", version: "1"),
      kubernetesVersion: .init(major: 1, minor: 34, patch: 3),
      controlPlane: .init(replicas: 3), pools: [.init(name: "workers", replicas: 1)], variables: ["a": "b"])
    spec.infrastructure = .init(environment: "aws", account: "a", values: ["ami": "ami-1"])
    let applied = AppliedDefinition(try Blueprint(name: "sky", spec: spec, account: .init(environment: "aws")))
    func outcome(_ edit: (inout ClusterResource.Spec) -> Void) -> String {
      var desired = ClusterResource.Spec(spec)
      edit(&desired)
      do { return try MachineReconciler.change(applied, of: "sky", to: desired) == nil ? "nothing" : "applied" } catch {
        return EaselError(wrapping: error).code
      }
    }
    #expect(outcome { $0.variables = nil } == "nothing")
    #expect(outcome { $0.pools?[0].replicas = 4 } == "applied")
    #expect(outcome { $0.pools = nil } == "PoolMissing")
    #expect(
      [1, 4].map { count in outcome { $0.controlPlane.replicas = count } } == [
        "RemovesControlPlane", "ControlPlaneSize",
      ])
    let versions = [33, 35, 36].map { minor in
      outcome { $0.kubernetesVersion = .init(major: 1, minor: minor, patch: 0) }
    }
    #expect(versions == ["Downgrade", "ImageUnchanged", "SkipsMinor"])
  }

  @Test(arguments: [1, 50, 51, 300, 1000]) func `the schedule shows a failure in time`(clusters: Int) {
    for (isOnScreen, limit) in [(false, 60.0), (true, 5)] {
      let schedule = PollSchedule(clusters: clusters, isOnScreen: isOnScreen)
      #expect(schedule.intervalSeconds + schedule.timeoutSeconds < limit)
    }
  }
}
