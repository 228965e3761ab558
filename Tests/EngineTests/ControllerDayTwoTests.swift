import EaselEngine
import EaselModel
import EaselPlans
import Testing

@testable import EaselSimulation

/// The environment is SIMULATED; `make controller-test` has the real controllers.
@Suite struct ControllerDayTwoTests {
  private let scene: Scene

  init() throws {
    scene = try Scene(hosts: 1)
    try scene.site.submit(.addAccount(name: "demo", spec: Account.Spec(environment: "aws")))
  }

  private func managedSpec(_ planes: Int, _ workers: Int) -> Cluster.Spec {
    var spec = scene.spec(planes, workers, "v1.34.4")
    (spec.mode, spec.infrastructure) = (.controller, Cluster.Infrastructure(environment: "aws", account: "demo"))
    return spec
  }

  private func creation(_ planes: Int, _ workers: Int, profile: Cluster.ProfileReference? = nil) -> Intent {
    var spec = managedSpec(planes, workers)
    spec.profile = profile ?? spec.profile
    return .createCluster(name: "edge", spec: spec, labels: [:])
  }

  private func plan(_ intent: Intent) throws -> String {
    try Preview.of(intent, as: Actor(name: "test"), in: scene.site.snapshot()).text
  }

  private func observe(_ edit: (inout ClusterObservation) -> Void) throws {
    var cluster = try scene.cluster()
    var observed = try #require(cluster.status.observed)
    edit(&observed)
    (cluster.status.observed, cluster.status.observedAt) = (observed, try scene.site.snapshot().now)
    try scene.site.store.write(epoch: nil) { try $0.put(cluster, expecting: cluster.metadata.resourceVersion) }
  }

  @Test func `a cluster of one machine is warned of, runs workloads and has the agent`() throws {
    #expect(try plan(creation(1, 0)).contains("the only copy") && !plan(creation(3, 0)).contains("the only copy"))
    try scene.run(creation(1, 0))
    #expect(
      try scene.cluster().spec.controlPlane.schedulable == true
        && scene.cluster().status.agent?.image == SimulatedWorld.agentImage)
    #expect(try plan(scene.change { $0.controlPlane.schedulable = false }).contains("replaces every machine"))
  }

  @Test func `no machine is replaced before the approval of an upgrade`() throws {
    try scene.run(creation(3, 2))
    let old = try scene.machines().map(\.name)
    let next = KubernetesVersion(major: 1, minor: 35, patch: 1)
    let held = try scene.run(scene.change { $0.kubernetesVersion = next }.at(.approval))
    #expect(held.status.reason == "WaitingForApproval")
    #expect(try scene.machines().map(\.name) == old && scene.cluster().status.kubernetesVersion != next)
    #expect(try scene.run(.approve(operation: held.name)).status.phase == .succeeded)
    #expect(try scene.cluster().status.kubernetesVersion == next)
  }

  @Test func `a backup is restored on new machines`() throws {
    try scene.run(creation(3, 2))
    #expect(scene.refusal(.run(.restoreCluster, cluster: "edge")) == "NoBackup")
    try scene.run(.run(.backupCluster, cluster: "edge"))
    let old = Set(try scene.machines().map(\.name))
    let text = try plan(.run(.restoreCluster, cluster: "edge"))
    #expect(text.ranges(of: "data lost").count == 1 && !text.contains("drained"))
    #expect(try scene.run(.run(.restoreCluster, cluster: "edge")).status.phase == .succeeded)
    #expect(try scene.machines().count == 5 && old.isDisjoint(with: scene.machines().map(\.name)))
    #expect(try scene.cluster().status.pivotedAt != nil && scene.condition("BackedUp") == .yes)
  }

  @Test func `a new version of the os layer replaces the machines, also with the same image`() throws {
    for version in ["1.0.0", "2.0.0"] {
      var spec = Profile.Spec(version: version, distribution: "kubeadm")
      spec.layers = [Profile.Layer(name: "ubuntu", kind: .os, version: version)]
      spec.layers[0].machineImages = ["aws/eu-central-1": "ami-1"]
      try scene.site.submit(.importProfile(name: "shop", spec: spec))
    }
    try scene.run(creation(1, 1, profile: .init(name: "shop", version: "1.0.0")))
    #expect(try scene.cluster().spec.infrastructure?.values["ami"] == "ami-1")
    let (old, change) = (Set(try scene.machines().map(\.name)), try scene.change { $0.profile.version = "2.0.0" })
    #expect(try plan(change).contains("replaces every machine"))
    #expect(try scene.run(change).status.phase == .succeeded)
    #expect(try scene.machines().count == 2 && old.isDisjoint(with: scene.machines().map(\.name)))
  }

  @Test func `an upgrade of Kubernetes asks for newer providers first`() throws {
    try scene.run(creation(1, 1))
    try observe { $0.controllers?[0].version = "v1.11.1" }
    #expect(
      scene.refusal(try scene.change { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 35, patch: 1) })
        == "ProvidersOutdated")
    #expect(try plan(.run(.upgradeProviders, cluster: "edge")).contains("cluster-api goes from v1.11.1 to"))
  }

  @Test(arguments: [
    (Finding.Cause.machineNotJoining, "easel replace machine"), (.drainStuck, "get poddisruptionbudgets"),
    (.providerDown, "easel upgrade providers"), (.agentDown, "easel upgrade agent"),
    (.credentialsRefused, "easel account add demo"),
  ])
  func `a diagnosis names the cause and its remedy`(cause: Finding.Cause, command: String) throws {
    try scene.run(creation(1, 1))
    try observe {
      switch cause {
      case .providerDown: $0.controllers?[0].problem = "the evidence"
      case .agentDown:
        $0.controllers = [.init(name: "easel-agent", namespace: "easel-system", version: nil, problem: "the evidence")]
      case .credentialsRefused: $0.credentialsProblem = "the evidence"
      default:
        $0.machines?[1].phase = cause == .drainStuck ? .deleting : .provisioning
        $0.machines?[1].waitingSince = .zero
        $0.machines?[1].waiting = "the evidence"
      }
    }
    let finding = try #require(try scene.diagnosis().findings.first)
    #expect(finding.cause == cause && finding.evidence.contains("the evidence"))
    #expect(finding.command.contains(command))
  }

  @Test func `a cluster on hosts has no providers to upgrade`() throws {
    try scene.run(.createCluster(name: "edge", spec: scene.spec(1, 0, "v1.34.4"), labels: [:]))
    let error = #expect(throws: EaselError.self) { try scene.site.submit(.run(.upgradeProviders, cluster: "edge")) }
    #expect(error?.advice.contains("has no Cluster API") == true)
  }

  @Test func `a cluster's bad name is its only error, in either mode`() throws {
    for spec in [managedSpec(1, 0), scene.spec(1, 0, "v1.34.4")] {
      let error = #expect(throws: EaselError.self) {
        try scene.site.submit(.createCluster(name: "My shop", spec: spec, labels: [:]))
      }
      #expect(error?.each.map(\.field) == ["metadata.name"])
    }
  }

  @Test func `a release of Cluster API that breaks joins is named in the diagnosis and in plans`() throws {
    try scene.run(creation(1, 1))
    #expect(try scene.diagnosis().healthy)
    try observe { $0.controllers?.append(.init(name: "control-plane-kubeadm", namespace: "a", version: "v1.14.0")) }
    #expect(try scene.diagnosis().findings.map(\.cause) == [.providerOutdated])
    #expect(try plan(scene.change { $0.controlPlane.replicas = 3 }).contains("v1.14.0"))
  }

  @Test(arguments: [
    (["v1.34.99", "v1.35.2"], "--version v1.34.99"), (["v1.35.2", "v1.36.1"], "--version v1.35.2"),
    (["v1.36.1"], "--set ami=IMAGE"), ([], "--set ami=IMAGE"),
  ])
  func `a withdrawn image is a finding, with a version that has one`(published: [String], remedy: String) throws {
    try scene.run(creation(1, 1))
    let version = try scene.cluster().spec.kubernetesVersion
    try observe { $0.publishedImages = [version] }
    #expect(try scene.diagnosis().healthy && version.minor == 34)
    try observe { $0.publishedImages = published.compactMap(KubernetesVersion.init) }
    let finding = try #require(try scene.diagnosis().findings.first)
    #expect(finding.cause == .imageWithdrawn && finding.command.hasSuffix(remedy))
  }
}
