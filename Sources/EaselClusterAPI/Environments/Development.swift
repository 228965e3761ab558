internal import EaselModel

extension Environment {
  /// Cluster API's own provider for trials: containers on the management cluster's machine, or nothing but objects in memory.
  static let development = Environment(
    "dev", "Cluster API's development provider",
    provider: Provider(
      version: "v1beta2", prefix: "Dev", namespace: "capd-system",
      repository: "kubernetes-sigs/cluster-api", file: "infrastructure-components-development.yaml",
      clusterctlName: "docker"),
    fields: [.choice("backend", "What machines are: containers, or only objects in memory", ["docker", "inMemory"])],
    notes: ["This provider is for trials only."]
  ) { cluster in
    let isDocker = cluster.text("backend") == "docker"
    let soon: JSON = ["provisioning": ["startupDuration": "10s", "startupJitter": "0.2"]]
    let machine: JSON =
      isDocker
      ? ["backend": ["docker": ["customImage": "kindest/node:\(cluster.spec.kubernetesVersion)"]]]
      : ["backend": ["inMemory": ["vm": soon, "node": soon, "apiServer": soon, "etcd": soon]]]
    // The containers share a disk with everything else on the machine: how full that is says nothing about them.
    let eviction = "nodefs.available<0%,nodefs.inodesFree<0%,imagefs.available<0%"
    return Infrastructure(
      cluster: ["backend": isDocker ? ["docker": [:]] : ["inMemory": [:]]],
      // The in-memory backend of v1.14.0 crashes on a cluster without any.
      clusterAnnotations: isDocker ? .null : ["easel.dev/backend": "in-memory"], controlPlane: machine,
      workers: machine,
      node: Node(kubeletArguments: ["eviction-hard": eviction]))
  }
}
