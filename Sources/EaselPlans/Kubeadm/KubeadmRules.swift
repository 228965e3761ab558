internal import EaselModel

/// What the version table says about a version's kubeadm, and what follows from the format of its configuration.
@dynamicMemberLookup struct KubeadmRules: Sendable {
  private let known: KubernetesMinor

  init(version: KubernetesVersion) { known = version.knownMinor }

  subscript<Value>(dynamicMember rule: KeyPath<KubernetesMinor, Value>) -> Value { known[keyPath: rule] }

  var apiVersion: String { "kubeadm.k8s.io/\(known.configAPI.rawValue)" }

  /// Extra arguments are a list of name and value from v1beta4 on (so that a flag may be given twice), a map before.
  var argumentsAreLists: Bool { known.configAPI == .v1beta4 }

  /// Time limits moved from `apiServer.timeoutForControlPlane` and `discovery.timeout` to `timeouts` in v1beta4.
  var hasTimeouts: Bool { known.configAPI == .v1beta4 }

  /// `kubeadm upgrade` takes a file of its own, the only way to its time limits, from v1beta4 on.
  var hasUpgradeConfiguration: Bool { known.configAPI == .v1beta4 }

  /// `skipPhases` in the file came with v1beta3; v1beta2 takes only the flag.
  var hasSkipPhases: Bool { known.configAPI != .v1beta2 }

  /// `imagePullPolicy` came with v1beta3; v1beta2 always pulls only missing images.
  var hasImagePullPolicy: Bool { known.configAPI != .v1beta2 }

  /// `patches` in the files of init and join, and `--patches` for an upgrade, came with v1beta3.
  var hasPatches: Bool { known.configAPI != .v1beta2 }

  /// A host's own kubelet settings as a patch: upgrades take it from their configuration, which came with v1beta4.
  var hasKubeletPatch: Bool { known.configAPI == .v1beta4 }

  var controlPlaneTaints: [String] { known.controlPlaneTaints.map { "node-role.kubernetes.io/\($0)" } }
}
