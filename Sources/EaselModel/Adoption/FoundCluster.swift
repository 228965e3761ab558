/// A cluster as the agent on one of its control planes finds it, before any site knows it.
package struct FoundCluster: Codable, Sendable {
  package struct Node: Codable, Sendable {
    package var name = ""
    /// IPv4; empty if it has none. Of a control plane, the one that its API server advertises.
    package var address = ""
    package var isControlPlane = false
    package var isReady = false
    package var kubeletVersion = ""
    /// As the kubelet reports it: `containerd://1.7.24`.
    package var runtime = ""
    package var operatingSystem = "linux"
    /// Only those that people or the kubelet's flags have set.
    package var labels: [String: String] = [:]
    /// Without those that Kubernetes sets for a node's condition.
    package var taints: [Cluster.Taint] = []
    package var belongsToClusterAPI = false

    package init() {}
  }

  /// Of the namespace kube-system.
  package var uid = ""
  package var createdAt = Timestamp.zero
  /// Of the API server.
  package var version = ""
  /// The addresses of the host that was asked.
  package var ownAddresses: [String] = []
  /// Whether that host is marked as a member of a cluster of Easel.
  package var isMarked = false
  package var nodes: [Node] = []
  /// kubeadm's ClusterConfiguration; nil if its ConfigMap is missing.
  package var configuration: JSON?
  /// `host:port`.
  package var endpoint = ""
  /// Of the API server that was asked.
  package var apiPort = 6443
  /// Where /etc/hosts sends the endpoint's name; nil if it does not.
  package var endpointAddress: String?
  /// One for each address family; none if Kubernetes does not know the pods' network.
  package var podNetworks: [String] = []
  package var serviceNetworks: [String] = []
  /// The servers of an etcd that is not a static pod of the control planes.
  package var externalEtcd: [String] = []
  /// Why etcd does not answer the agent; nil if it does.
  package var etcdProblem: String?
  /// See `Cluster.Origin.externalKeys`.
  package var externalKeys: [String] = []
  /// The DaemonSet that configures the pod network on the nodes; nil if none does.
  package var networkDaemonSet: String?
  /// Nil without kube-proxy.
  package var proxyMode: String?

  package init() {}
}

/// How a member of such a cluster differs from what kubeadm would write from the cluster's configuration.
package struct FoundHost: Codable, Sendable {
  /// What Easel cannot keep, a sentence each.
  package var obstacles: [String] = []
  /// The flags that were added or changed in the manifests, by the name of the component's part of the settings.
  package var flags: [String: [String: String]] = [:]
  /// Those that were added to the API server's manifest.
  package var volumes: [Cluster.Settings.Volume] = []
  /// All other differences, which become patches: `kube-apiserver: spec.containers.resources`.
  package var edits: [String] = []
  /// Of the running kubelet, without those that describe one node.
  package var kubeletFlags: [String: String] = [:]
  /// The names in the API server's certificate that kubeadm does not add itself.
  package var certificateNames: [String] = []
  package var patchDirectory: String?
  /// A digest of each patch, by its name in Easel's directory. It is empty for one that names this host.
  package var patches: [String: String] = [:]
  /// A digest of each file that a new host of this role needs, by its path.
  package var files: [String: String] = [:]
  package var kubeletProgram = ""
  /// Whether a package manager has installed that.
  package var isPackaged = false
  package var containerdConfigVersion = 0
  /// Whether the kubelet asks the cluster for its serving certificate.
  package var requestsServingCertificate = false

  package init() {}
}

/// What the agent prints for a discovery: the result, or why there is none.
package struct Discovery<Value: Codable & Sendable>: Codable, Sendable {
  package var value: Value?
  package var problem: String?
  package var advice: String?

  package init(_ value: Value) { self.value = value }

  package init(problem: String, advice: String) {
    self.problem = problem
    self.advice = advice
  }
}
