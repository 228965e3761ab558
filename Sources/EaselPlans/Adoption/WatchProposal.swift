package import EaselModel

/// What a site records of a cluster that it begins to watch, and what its plan says.
package struct WatchProposal: Sendable {
  package let found: FoundCluster
  /// The nodes whose hosts the site reaches.
  package let nodes: [FoundCluster.Node]
  package private(set) var spec: Cluster.Spec

  /// - Throws: `NotKubeadm` (refused) for a cluster that Easel cannot observe.
  package init(_ found: FoundCluster, reaching names: Set<String>) throws {
    guard let version = KubernetesVersion(release: found.version), version.minor >= KubernetesMinor.oldest.number else {
      throw EaselError(
        .refused, .notKubeadm, "the cluster runs Kubernetes \(ProbeOutput.plain(found.version[...]))",
        advice: "Easel watches v1.\(KubernetesMinor.oldest.number) and later")
    }
    self.found = found
    nodes = found.nodes.filter { names.contains($0.name) }.sorted { NaturalOrder.precedes($0.name, $1.name) }
    func first(_ networks: [String]) -> String { networks.first { CIDR($0)?.address.family == .v4 } ?? "" }
    let planes = nodes.filter(\.isControlPlane)
    spec = Cluster.Spec(
      profile: Profile.builtIn(at: .zero).reference, kubernetesVersion: version,
      network: Cluster.Network(podCIDR: first(found.podNetworks), serviceCIDR: first(found.serviceNetworks)),
      controlPlane: Cluster.ControlPlane(replicas: planes.count, endpoint: found.endpoint))
    spec.controlPlane.schedulable = planes.allSatisfy { Self.roleTaints(of: $0).isEmpty } ? true : nil
    for node in nodes where !node.isControlPlane { add(node) }
    var origin = Cluster.Origin()
    origin.endpointAddress = found.endpointAddress
    let isOnMember = planes.contains { $0.address == found.endpointAddress } && found.endpoint.hasSuffix(":6443")
    origin.endpointFollowsMembers = isOnMember ? true : nil
    origin.lacksEndpoint = found.configuration?.controlPlaneEndpoint.string ?? "" == "" ? true : nil
    origin.externalKeys = found.externalKeys.isEmpty ? nil : found.externalKeys
    origin.apiPort = found.apiPort == 6443 ? nil : found.apiPort
    spec.origin = origin
  }

  static func roleTaints(of node: FoundCluster.Node) -> [String] {
    node.taints.map(\.key).filter { ["control-plane", "master"].map { "node-role.kubernetes.io/\($0)" }.contains($0) }
  }

  /// Workers with the same labels and taints form a pool, which is named after their role if they have one.
  private mutating func add(_ node: FoundCluster.Node) {
    if let index = spec.pools.firstIndex(where: { $0.name == pool(of: node) }) {
      return spec.pools[index].replicas += 1
    }
    let roles = node.labels.keys.filter { $0.hasPrefix("node-role.kubernetes.io/") }.sorted().map {
      String($0.drop { $0 != "/" }.dropFirst())
    }
    let role = roles.first { role in
      Argument.isLabel(role) && role.count <= 12 && !["worker", "cp", "node"].contains(role)
    }
    let names = [role, "workers"].compactMap(\.self) + (2...nodes.count + 1).map { "workers\($0)" }
    let name = names.first { name in !spec.pools.contains { $0.name == name } } ?? ""
    spec.pools.append(Cluster.Pool(name: name, replicas: 1, labels: node.labels, taints: node.taints))
  }

  /// Nil for a control plane.
  package func pool(of node: FoundCluster.Node) -> String? {
    guard !node.isControlPlane else { return nil }
    return spec.pools.first { $0.labels == node.labels && Set($0.taints) == Set(node.taints) }?.name
  }

  package var limits: [String] {
    var limits = [
      "it does not compare files and objects with an earlier state, and backs up no volumes",
      "it does not judge whether the services would start again with their present files",
    ]
    if !found.externalEtcd.isEmpty {
      limits.append(
        "etcd is outside the cluster (\(abridged(found.externalEtcd, limit: 3))): Easel does not see its hosts, their disks or certificates"
      )
    }
    if let problem = found.etcdProblem {
      limits.append("etcd does not respond to Easel (\(problem)): its members are not observed, and backups fail")
    }
    if !found.externalKeys.isEmpty {
      limits.append(
        "backups lack the keys that the control planes do not have: \(found.externalKeys.joined(separator: ", "))")
    }
    if nodes.contains(where: { !$0.runtime.hasPrefix("containerd:") }) {
      limits.append("of a runtime other than containerd it sees only whether its service runs")
    }
    return limits.map { ProbeOutput.plain($0[...]) }
  }

  package var summary: [String] {
    let runtimes = Set(nodes.map(\.runtime)).sorted().joined(separator: ", ")
    let proxy = found.proxyMode.map { "kube-proxy in mode \($0.isEmpty ? "iptables" : $0)" } ?? "no kube-proxy"
    let network =
      found.networkDaemonSet.map { "the pod network of the DaemonSet \($0)" } ?? "a pod network without a DaemonSet"
    return ["Kubernetes \(found.version) at \(found.endpoint), with \(runtimes)", "\(network), and \(proxy)"]
      .map { ProbeOutput.plain($0[...]) }
  }
}
