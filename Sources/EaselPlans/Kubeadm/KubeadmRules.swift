internal import EaselModel

/// The differences between kubeadm versions, all in one place. Each rule names the release that changed it.
struct KubeadmRules: Sendable {
  var version: KubernetesVersion
  private var minor: Int { version.minor }

  init(version: KubernetesVersion) { self.version = version }

  enum ConfigAPI: String, Sendable {
    case v1beta2 = "kubeadm.k8s.io/v1beta2"
    case v1beta3 = "kubeadm.k8s.io/v1beta3"
    case v1beta4 = "kubeadm.k8s.io/v1beta4"
  }

  /// v1beta3 came with 1.22, v1beta4 with 1.31; each release reads the one before it as well.
  var configAPI: ConfigAPI { minor >= 31 ? .v1beta4 : minor >= 22 ? .v1beta3 : .v1beta2 }

  /// Extra arguments are a list of name and value from v1beta4 on (so that a flag may be given twice), a map before.
  var argumentsAreLists: Bool { configAPI == .v1beta4 }

  /// Time limits moved from `apiServer.timeoutForControlPlane` and `discovery.timeout` to `timeouts` in v1beta4.
  var hasTimeouts: Bool { configAPI == .v1beta4 }

  /// `kubeadm upgrade` takes a file of its own, the only way to its time limits, from v1beta4 on.
  var hasUpgradeConfiguration: Bool { configAPI == .v1beta4 }

  /// `skipPhases` in the file came with v1beta3; v1beta2 takes only the flag.
  var hasSkipPhases: Bool { configAPI != .v1beta2 }

  /// `imagePullPolicy` came with v1beta3; v1beta2 always pulls only missing images.
  var hasImagePullPolicy: Bool { configAPI != .v1beta2 }

  /// kubeadm passes the socket to the kubelet unchanged; a URL is required from 1.24 on, a path was usual before.
  var criSocket: String {
    minor >= 24 ? "unix:///run/containerd/containerd.sock" : "/run/containerd/containerd.sock"
  }

  /// k8s.gcr.io was frozen; kubeadm names registry.k8s.io from 1.25 on.
  var defaultImageRepository: String { minor >= 25 ? "registry.k8s.io" : "k8s.gcr.io" }

  /// From 1.31 on the kubelet can be told to start on cgroups v1, and from 1.35 on it must be.
  var hasFailCgroupV1: Bool { minor >= 31 }

  /// From 1.35 on kubeadm's system check refuses cgroups v1.
  var systemCheckRefusesCgroupV1: Bool { minor >= 35 }

  /// A host's own kubelet settings as a patch: kubeadm has applied it to its kubelet's configuration since 1.25; upgrades take it from
  /// their configuration, which came with v1beta4.
  var hasKubeletPatch: Bool { configAPI == .v1beta4 }

  /// The keys of kubeadm's taints on a control plane: `master` was renamed, and 1.24 sets both.
  var controlPlaneTaints: [String] {
    ((minor <= 24 ? ["master"] : []) + (minor >= 24 ? ["control-plane"] : [])).map { "node-role.kubernetes.io/\($0)" }
  }

  /// From 1.35 on the kubelet can refuse images that it has not pulled itself.
  var mayRefuseImages: Bool { minor >= 35 }

  /// From 1.34 on kubeadm brings etcd 3.6, which takes over the data of 3.5 only as 3.5.24 and later leave it.
  var hasEtcd36: Bool { minor >= 34 }

  /// Until 1.34, which keeps it in a file on the host, an upgrade reads the runtime's socket from an annotation of the node.
  var readsSocketFromNode: Bool { minor < 34 }

  /// `kubeadm kubeconfig` left `alpha` in 1.21.
  var kubeconfigCommand: [String] { minor >= 21 ? ["kubeconfig"] : ["alpha", "kubeconfig"] }
}
