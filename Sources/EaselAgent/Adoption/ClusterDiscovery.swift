import EaselAgentProtocol
import EaselHostPlan
import EaselModel
import EaselYAML

/// Describes the cluster of which this host is a control plane. It only reads.
struct ClusterDiscovery {
  private static let system = "/api/v1/namespaces/kube-system"

  func run() async throws -> FoundCluster {
    guard let layout = ControlPlaneLayout() else { throw noControlPlane }
    let api = try layout.api()
    var found = FoundCluster()
    do {
      found.version = try api.request("GET", "/version").value().gitVersion.orEmpty
      let namespace = try api.request("GET", Self.system).value()
      found.uid = namespace.metadata.uid.orEmpty
      found.createdAt = Timestamp(namespace.metadata.creationTimestamp.orEmpty) ?? .zero
      let servers = try api.list("\(Self.system)/pods?labelSelector=component%3Dkube-apiserver")
      found.nodes = try api.list("/api/v1/nodes").map { Self.node($0, servers: servers) }
      found.configuration = try Self.configuration(api)
      found.proxyMode = try Self.document("config.conf", in: "kube-proxy", api).map { $0.mode.orEmpty }
      found.networkDaemonSet = try api.list("/apis/apps/v1/daemonsets").first(where: Self.configuresNetwork)?
        .qualifiedName
    } catch {
      throw DiscoveryProblem(
        "its API server cannot be read: \(error)",
        advice:
          "name another control plane with --via; if certificates have expired, run there: kubeadm certs renew all")
    }
    found.ownAddresses = NetworkInterfaces.read().flatMap(\.addresses).map { String($0.prefix { $0 != "/" }) }
    found.isMarked = Files.status(Baseline.memberFile) != nil
    found.apiPort = Int(layout.port)
    let own = "\(layout.server.value(of: "advertise-address") ?? ""):\(layout.port)"
    let shared = found.configuration?.controlPlaneEndpoint.string.flatMap { $0.isEmpty ? nil : $0 }
    found.endpoint = shared.map { Kubeconfig.withPort($0, layout.port) } ?? own
    let listed = Resolver.addresses(of: Endpoint(found.endpoint)?.host ?? "", inHosts: Files.text("/etc/hosts") ?? "")
    // An earlier line can be of a control plane that has left.
    found.endpointAddress =
      listed.first(where: found.nodes.filter(\.isControlPlane).map(\.address).contains) ?? listed.first
    func networks(_ flag: String, of pod: PodManifest?) -> [String] {
      (pod?.value(of: flag) ?? "").split(separator: ",").map(String.init)
    }
    found.serviceNetworks = networks("service-cluster-ip-range", of: layout.server)
    found.podNetworks = networks("cluster-cidr", of: PodManifest(pod: "kube-controller-manager"))
    found.externalEtcd = layout.hasOwnEtcd ? [] : layout.etcdServers
    do { try await EtcdGateway(layout).requireQuorum() } catch { found.etcdProblem = "\(error)" }
    found.externalKeys = MemberDeclaration.keyPairs.flatMap { [$0.publicKey, $0.privateKey] }.filter {
      Files.status(layout.path(ofKey: $0), followLinks: true) == nil
    }
    return found
  }

  private var noControlPlane: DiscoveryProblem {
    if let kubeconfig = Kubeconfig(at: "/etc/kubernetes/kubelet.conf") {
      return DiscoveryProblem(
        "it runs no API server; its kubelet uses \(kubeconfig.endpoint)", advice: "name a control plane with --via")
    }
    let others = [
      ("/var/lib/rancher/k3s", "k3s"), ("/var/lib/rancher/rke2", "RKE2"), ("/var/lib/k0s", "k0s"),
      ("/var/snap/microk8s", "MicroK8s"),
    ]
    guard let other = others.first(where: { Files.status($0.0) != nil }) else {
      return DiscoveryProblem("it is a member of no cluster", advice: "name a control plane with --via")
    }
    return DiscoveryProblem("it has \(other.1)", advice: "Easel adopts only clusters that kubeadm has created")
  }

  /// A YAML document in a ConfigMap of kube-system; nil if there is none.
  static func document(_ key: String, in configMap: String, _ api: APIClient) throws -> JSON? {
    try api.get("\(system)/configmaps/\(configMap)")?.data[key].string.flatMap { JSON(yaml: Array($0.utf8)) }
  }

  static func configuration(_ api: APIClient) throws -> JSON? {
    try document("ClusterConfiguration", in: "kubeadm-config", api)
  }

  static func configuresNetwork(_ daemonSet: JSON) -> Bool {
    (daemonSet.spec.template.spec.volumes.array ?? []).contains { $0.hostPath.path.orEmpty.hasPrefix("/etc/cni") }
  }

  /// - Parameter servers: the pods of the API servers.
  static func node(_ object: JSON, servers: [JSON]) -> FoundCluster.Node {
    var node = FoundCluster.Node()
    let (info, labels) = (object.status.nodeInfo, object.metadata.labels.object ?? [:])
    node.name = object.metadata.name.orEmpty
    let server = servers.first { $0.spec.nodeName.string == node.name }
    node.isControlPlane =
      server != nil || ["control-plane", "master"].contains { labels["node-role.kubernetes.io/\($0)"] != nil }
    let advertised = server?.metadata.annotations["kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint"]
    let reported = (object.status.addresses.array ?? []).filter { $0.type == "InternalIP" }.map(\.address.orEmpty)
    node.address =
      ([Endpoint(advertised?.string ?? "")?.host ?? ""] + reported).first { IPAddress($0)?.family == .v4 } ?? ""
    node.isReady = object.condition("Ready").status == "True"
    node.kubeletVersion = info.kubeletVersion.orEmpty
    node.runtime = info.containerRuntimeVersion.orEmpty
    node.operatingSystem = info.operatingSystem.orEmpty
    node.belongsToClusterAPI = object.metadata.annotations["cluster.x-k8s.io/machine"] != .null
    // What a controller sets describes one node, and comes back without Easel.
    let byControllers = (object.metadata.managedFields.array ?? []).filter { entry in
      !["kubectl", "kubelet", "easel"].contains(where: entry.manager.orEmpty.hasPrefix)
    }.map(\.fieldsV1["f:metadata"]["f:labels"])
    for (key, value) in labels where !isAutomatic(key) && byControllers.allSatisfy({ $0["f:\(key)"] == .null }) {
      node.labels[key] = value.orEmpty
    }
    node.taints = (object.spec.taints.array ?? []).compactMap { taint in
      let key = taint.key.orEmpty
      guard !isKubernetes(key), !key.hasSuffix("/agent-not-ready"),
        let effect = Cluster.Taint.Effect(rawValue: taint.effect.orEmpty)
      else { return nil }
      return Cluster.Taint(key: key, value: taint["value"].string, effect: effect)
    }
    return node
  }

  /// The labels that each kubelet gives its node. Others of that domain, such as a zone, come from people.
  private static func isAutomatic(_ label: String) -> Bool {
    ["hostname", "arch", "os"].contains { label == "kubernetes.io/\($0)" || label == "beta.kubernetes.io/\($0)" }
  }

  /// Roles are in Kubernetes' domain too, but people set them.
  private static func isKubernetes(_ key: String) -> Bool {
    let domain = key.contains("/") ? "." + key.prefix { $0 != "/" } : ""
    return domain != ".node-role.kubernetes.io" && [".kubernetes.io", ".k8s.io"].contains(where: domain.hasSuffix)
  }
}
