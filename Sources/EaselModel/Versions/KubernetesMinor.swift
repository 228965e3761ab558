/// What holds for one minor release of Kubernetes: a row of the `VersionTable`.
package struct KubernetesMinor: Codable, Sendable {
  package enum ConfigAPI: String, Codable, Sendable { case v1beta2, v1beta3, v1beta4 }

  package let minor: Int
  /// `PauseVersion` of its kubeadm.
  package let pause: String
  /// The oldest containerd that containerd's own table (RELEASES.md) names for it: `2.2` or `1.7.28`.
  package let containerd: String
  /// About what its kubeadm lists, which differs between patches; only made-up content and estimates use them.
  package let etcd: String
  package let coreDNS: String
  /// The oldest etcd whose data its own etcd takes over; empty for any.
  package let etcdMinimum: String
  /// The tag of the etcd image that older members run first, on the way to this minor; empty for none.
  package let etcdStep: String
  /// The versions that a pull fetches, by the tool's name.
  package let tools: [String: String]
  /// What its kubeadm or kubelet needs on a host, beyond what every minor needs.
  package let hostPrograms: [String]
  /// The version of kubeadm's configuration.
  package let configAPI: ConfigAPI
  /// A URL is required from 1.24 on; a path was usual before.
  package let criSocket: String
  /// kubeadm's default.
  package let imageRepository: String
  /// The keys of kubeadm's taints, below `node-role.kubernetes.io/`.
  package let controlPlaneTaints: [String]
  /// The words of `kubeadm kubeconfig`.
  package let kubeconfigCommand: [String]
  /// Whether the kubelet can be told to start on cgroups v1.
  package let hasFailCgroupV1: Bool
  package let systemCheckRefusesCgroupV1: Bool
  /// Whether the kubelet can refuse images that it has not pulled itself.
  package let mayRefuseImages: Bool
  /// Whether an upgrade reads the runtime's socket from an annotation of the node, and not from a file on the host.
  package let readsSocketFromNode: Bool
  /// Whether the kubelet is told its cgroup driver. Otherwise it asks the runtime.
  package let takesCgroupDriver: Bool

  package var number: Int { minor }

  package var minimumContainerd: KubernetesVersion? {
    KubernetesVersion("v\(containerd)") ?? KubernetesVersion("v\(containerd).0")
  }

  /// Oldest first, without a gap.
  package static var known: [KubernetesMinor] { VersionTable.current.minors }
  package static var oldest: KubernetesMinor { known[0] }
  package static var newest: KubernetesMinor { known[known.count - 1] }
  /// `v1.20 to v1.38`.
  package static var range: String { "v1.\(oldest.number) to v1.\(newest.number)" }
}

extension KubernetesVersion {
  /// What is known of its minor; of an unknown one, the nearest.
  package var knownMinor: KubernetesMinor {
    KubernetesMinor.known.last { $0.number <= minor } ?? KubernetesMinor.oldest
  }

  /// Whether the version table has its minor.
  package var isSupported: Bool { major == 1 && knownMinor.number == minor }

  /// Whether it is of the minor after the newest known one, which can be tried with that one's rules.
  package var isNextMinor: Bool { major == 1 && minor == KubernetesMinor.newest.number + 1 }

  /// Nil unless it is of that minor.
  package var untestedWarning: String? {
    isNextMinor
      ? "Easel does not know v1.\(minor), and applies the rules of v1.\(minor - 1): the operation may fail, and Kubernetes cannot be downgraded"
      : nil
  }
}
