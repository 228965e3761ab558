import EaselModel
import EaselSimulation
import Testing

@testable import EaselPlans

/// What a site makes of a cluster that kubeadm has created.
@Suite struct ProposalTests {
  private static func cluster() -> FoundCluster {
    var found = FoundCluster()
    (found.version, found.endpoint, found.networkDaemonSet) = ("v1.33.4", "api.example:6443", "kube-system/cilium")
    (found.podNetworks, found.serviceNetworks) = (["10.244.0.0/16"], ["10.96.0.0/12"])
    found.configuration = [
      "apiVersion": "kubeadm.k8s.io/v1beta4", "controlPlaneEndpoint": "api.example:6443",
      "apiServer": ["extraArgs": [["name": "audit-log-maxage", "value": "7"]]],
    ]
    found.nodes = ["a", "b", "c", "d", "e"].enumerated().map { index, name in
      var node = FoundCluster.Node()
      (node.name, node.address, node.isControlPlane) = (name, "192.0.2.\(index + 1)", index < 3)
      (node.isReady, node.kubeletVersion, node.runtime) = (true, "v1.33.4", "containerd://1.7.24")
      return node
    }
    found.nodes[4].labels = ["node-role.kubernetes.io/gpu": ""]
    return found
  }

  private func proposal(_ found: FoundCluster = cluster(), _ edit: (String, inout FoundHost) -> Void = { _, _ in })
    throws -> ManagementProposal
  {
    let names = found.nodes.map(\.name)
    let hosts = names.map { name in
      var host = FoundHost()
      edit(name, &host)
      return (name, host)
    }
    return ManagementProposal(
      try WatchProposal(found, reaching: Set(names)), hosts: Dictionary(uniqueKeysWithValues: hosts),
      patchDirectory: nil)
  }

  @Test func `a patch that all control planes have is shared, also if one worker has it too`() throws {
    let proposal = try proposal { name, host in
      if name != "e" { host.patches["etcd0a+json.json"] = "digest" }
      if name == "d" { host.patches["kubeletconfiguration0a.yaml"] = "digest" }
    }
    #expect(proposal.spec.origin?.unsharedPatches == ["kubeletconfiguration0a.yaml"])
  }

  @Test
  func `the definition has the flags of the configuration and of the manifests, and a pool for each kind of worker`()
    throws
  {
    let proposal = try proposal { _, host in host.flags["scheduler"] = ["profiling": "false"] }
    #expect(proposal.obstacles == [])
    #expect(proposal.spec.settings.apiServer.extraArgs == ["audit-log-maxage": "7"])
    #expect(proposal.spec.settings.scheduler.extraArgs == ["profiling": "false"])
    #expect(proposal.spec.pools.map(\.name) == ["workers", "gpu"] && proposal.spec.controlPlane.schedulable == true)
  }

  @Test func `a flag that only some control planes have is named`() throws {
    let proposal = try proposal { name, host in if name == "b" { host.flags["scheduler"] = ["v": "4"] } }
    #expect(proposal.obstacles == ["--v of kube-scheduler is not the same on all control planes; it was edited on b"])
  }

  private static let unusual: [String: (limit: String?, edit: @Sendable (inout FoundCluster) -> Void)] = [
    "etcd is outside": ("etcd is outside", { $0.externalEtcd = ["https://192.0.2.9:2379"] }),
    "lack pki/ca.key": ("backups lack", { $0.externalKeys = ["pki/ca.key"] }),
    "not containerd": ("other than containerd", { $0.nodes[3].runtime = "cri-o://1.33.0" }),
    "etcd does not respond": ("backups fail", { $0.etcdProblem = "refused" }),
    "IPv6": (nil, { $0.podNetworks.append("fd00::/56") }),
    "no DaemonSet": (nil, { $0.networkDaemonSet = nil }),
    "not Ready": (nil, { $0.nodes[4].isReady = false }),
    "own releases": (nil, { $0.version = "v1.33.4+vendor.1" }),
  ]

  @Test(arguments: unusual.keys.sorted())
  func `an unusual cluster is watched with its limits, and not managed`(reason: String) throws {
    var found = Self.cluster()
    let (limit, edit) = try #require(Self.unusual[reason])
    edit(&found)
    let limits = try WatchProposal(found, reaching: ["a", "b", "c", "d", "e"]).limits.dropFirst(2)
    #expect(limits.map { $0.contains(limit ?? "?") } == (limit == nil ? [] : [true]))
    #expect(try proposal(found).obstacles.map { $0.contains(reason) } == [true])
  }

  @Test(arguments: ["v1beta3", "v1beta4"], 0..<20)
  func `writing its own settings back leaves a configuration's flags and other fields`(format: String, seed: UInt64) {
    var random = RandomSource(seed: seed)
    let choices = [("v", "2"), ("profiling", "false"), ("bind-address", "0.0.0.0"), ("tls-sni-cert-key", "$(A),b")]
    let flags = choices.filter { _ in Bool.random(using: &random) }
    func json(_ flags: [(String, String)], _ format: String) -> JSON {
      let list: JSON =
        format == "v1beta4"
        ? .array(flags.map { ["name": .string($0), "value": .string($1)] })
        : .object(Dictionary(uniqueKeysWithValues: flags.map { ($0, .string($1)) }))
      return ["apiVersion": .string("kubeadm.k8s.io/\(format)"), "apiServer": ["extraArgs": list]]
    }
    var original = json(flags, format)
    original.imageRepository = "registry.example"
    let before = ClusterConfiguration(original)
    let own = ClusterConfiguration(json(before.settings.apiServer.extraArgs.map { ($0, $1) }, "v1beta4"))
    let after = before.updating(ClusterConfiguration.components, from: own)
    #expect(after.flags(of: .apiServer).sorted { $0 < $1 }.elementsEqual(flags.sorted { $0 < $1 }) { $0 == $1 })
    #expect(after.json.imageRepository == "registry.example" && after.json.apiVersion == "kubeadm.k8s.io/v1beta4")
  }
}
