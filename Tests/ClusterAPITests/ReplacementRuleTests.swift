import EaselModel
import EaselSimulation
import Foundation
import Testing

@testable import EaselClusterAPI

/// What keeps workers and endpoints while machines are replaced.
@Suite struct ReplacementRuleTests {
  private func object(_ kind: JSON, in blueprint: Blueprint) throws -> JSON {
    try #require(blueprint.objects.first { $0.kind == kind })
  }

  @Test(arguments: [("controller", [0, 0, 1]), ("agent", [1, 1, 1])])
  func `the default of maxUnavailable depends on the mode`(mode: String, expected: [Int]) throws {
    let text = """
      {"mode": "\(mode)", "profile": {"name": "p", "version": "1"}, "kubernetesVersion": "v1.35.2", "pools": [{"name": "a", "replicas": 1},
      {"name": "b", "replicas": 1, "rollout": {"drainTimeoutSeconds": 9}}, {"name": "c", "replicas": 1, "rollout": {"maxUnavailable": 1}}]}
      """
    var spec = try JSONDecoder().decode(Cluster.Spec.self, from: Data(text.utf8))
    #expect(spec.pools.map(\.rollout.maxUnavailable) == expected && spec.pools[1].rollout.drainTimeoutSeconds == 9)
    var edited = ClusterResource.Spec(spec)
    edited.pools?[0].name = "new"
    #expect(spec.withMachines(of: edited).pools[0].rollout.maxUnavailable == expected[0])
    spec.pools[0].rollout.maxUnavailable = 0
    let isRefused = ClusterValidation.check(name: "c", spec: spec, profile: nil).contains {
      $0.code == "InvalidRollout"
    }
    #expect(isRefused == (mode == "agent"))
  }

  // MARK: Labels

  /// Where a label ends up.
  private func outcome(of key: String) throws -> String {
    let blueprint = try Samples.blueprint(.aws) { $0.pools[0].labels = [key: "x"] }
    let places = [
      ("kubelet", try object("KubeadmConfigTemplate", in: blueprint).text.contains("\(key)=x")),
      ("machine", try object("MachineDeployment", in: blueprint).spec.template.metadata.labels[key] == "x"),
      ("refused", blueprint.problems(replacing: nil).map(\.code) == ["ReservedLabel"]),
    ]
    return places.filter(\.1).map(\.0).joined(separator: " ")
  }

  @Test(arguments: [
    (
      "kubelet",
      "tier kubernetes.io example.com/a notkubernetes.io/a node.cluster.x-k8s.io/a node.kubernetes.io/a a.node.kubernetes.io/b"
    ),
    ("kubelet", "kubelet.kubernetes.io/a topology.kubernetes.io/zone beta.kubernetes.io/arch kubernetes.io.example/a"),
    ("machine", "node-role.kubernetes.io/worker node-restriction.kubernetes.io/a a.node-restriction.kubernetes.io/b"),
    (
      "refused",
      "kubernetes.io/role k8s.io/a a.k8s.io/b app.kubernetes.io/name topology.kubernetes.io/rack mynode.kubernetes.io/a"
    ),
    ("refused", "a.node-role.kubernetes.io/b node-role.kubernetes.io/control-plane"),
  ])
  func `a label is set by the kubelet, or by Cluster API, or refused`(expected: String, keys: String) throws {
    for key in keys.split(separator: " ") { #expect(try outcome(of: String(key)) == expected, "\(key)") }
  }

  @Test(arguments: 1...20) func `every label has exactly one outcome`(seed: UInt64) throws {
    var random = RandomSource(seed: seed)
    let parts = ["node", "node-role", "node-restriction", "kubelet", "beta", "x"]
    let domain =
      (0..<random.below(3)).map { _ in parts[random.below(parts.count)] } + [
        ["kubernetes.io", "k8s.io", "x-k8s.io"][random.below(3)]
      ]
    #expect(["kubelet", "machine", "refused"].contains(try outcome(of: domain.joined(separator: ".") + "/name")))
  }

  @Test func `a reserved label replaces no machine, and a stored one blocks no change`() throws {
    let labels = ["node-role.kubernetes.io/worker": "", "kubernetes.io/role": "web"]
    let (plain, stored) = (try Samples.blueprint(.aws), try Samples.blueprint(.aws) { $0.pools[0].labels = labels })
    #expect(stored.objects.map(\.templateNames) == plain.objects.map(\.templateNames))
    #expect(
      try object("MachineDeployment", in: stored).spec.selector == object("MachineDeployment", in: plain).spec.selector)
    #expect(stored.problems(replacing: stored.spec) == [] && stored.problems(replacing: plain.spec).count == 1)
  }

  // MARK: A floating endpoint

  private func floating(_ change: (inout Cluster.Spec) -> Void = { _ in }) throws -> Blueprint {
    try Samples.blueprint(.openstack, values: ["loadBalancer": "none"], change: change)
  }

  @Test func `a new cluster without a load balancer needs an address`() throws {
    #expect(try floating().problems(replacing: nil).map(\.field) == ["spec.infrastructure.values.controlPlaneAddress"])
  }

  @Test func `nothing replaces the control planes of a floating endpoint unattended`() throws {
    var expected = try object("KubeadmControlPlane", in: Samples.blueprint(.openstack))
    expected.spec.rollout = .null
    #expect(try object("KubeadmControlPlane", in: floating()) == expected)
    #expect(try floating().objects.filter { $0.kind == "MachineHealthCheck" }.map(\.metadata.name) == ["cloud-workers"])
  }

  @Test func `every change that would delete such a control plane is refused`() throws {
    let old = try floating()
    func isRefused(_ change: (inout Cluster.Spec) -> Void) throws -> Bool {
      try floating(change).problems(replacing: old.spec).contains { $0.code == "EndpointWouldBeLost" }
    }
    let patch: JSON = ["kind": "KubeadmControlPlane", "spec": ["kubeadmConfigSpec": ["preKubeadmCommands": ["true"]]]]
    #expect(try isRefused { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 35, patch: 3) })
    #expect(try isRefused { $0.controlPlane.replicas = 1 })
    #expect(try isRefused { $0.infrastructure?.patches = [patch] })
    for (field, value) in [
      "controlPlaneFlavor": "big", "image": "other", "proxy": "http://proxy.example", "sshPublicKey": "ssh-rsa A",
    ] {
      #expect(try isRefused { $0.infrastructure?.values[field] = value }, "\(field)")
    }
    #expect(try !isRefused { $0.controlPlane.replicas = 5 })
    #expect(try !isRefused { $0.pools[0].replicas = 1 })
    #expect(try !isRefused { $0.infrastructure?.values["workerFlavor"] = "big" })
  }
}
