internal import EaselHostPlan
package import EaselModel

/// kubeadm's configuration files, in the format of its version.
extension KubeadmPlan {
  /// kubeadm init: all four documents.
  var initConfiguration: String {
    documents([initDocument(), clusterDocument(), kubeletDocument(), proxyDocument()])
  }

  /// kubeadm init phase upload-certs: the version is fixed, or kubeadm asks the Internet for one.
  var mintConfiguration: String { documents([initDocument(), clusterDocument()]) }

  private func documents(_ documents: [[String]]) -> String {
    documents.map { $0.joined(separator: "\n") + "\n" }.joined(separator: "---\n")
  }

  func initDocument() -> [String] {
    // kubeadm always creates a token, which expires after a day by default.
    var lines = [
      "apiVersion: \(rules.apiVersion)", "kind: InitConfiguration", "bootstrapTokens:", "- ttl: 15m0s",
    ]
    lines += nodeRegistration(taints: nil)
    lines += ["localAPIEndpoint:", "  advertiseAddress: \(member.address)", "  bindPort: 6443"]
    if !hasCoreDNS && rules.hasSkipPhases { lines += ["skipPhases:", "- addon/coredns"] }
    return lines + patches() + timeouts()
  }

  private func clusterDocument() -> [String] {
    let lines = [
      "apiVersion: \(rules.apiVersion)", "kind: ClusterConfiguration", "clusterName: \(context.clusterName)",
      "kubernetesVersion: \(context.version)", "controlPlaneEndpoint: \(context.endpoint)",
      "imageRepository: \(content.imageRepository(for: context.version, arch: architecture))",
      "networking:", "  podSubnet: \(context.clusterPodCIDR.isEmpty ? "\"\"" : context.clusterPodCIDR)",
      "  serviceSubnet: \(context.serviceCIDR)",
      "  dnsDomain: cluster.local",
    ]
    return lines + configuredPods.flatMap(section)
  }

  private func kubeletDocument() -> [String] {
    var lines =
      ["apiVersion: kubelet.config.k8s.io/v1beta1", "kind: KubeletConfiguration"] + cgroupDriver + [
        "failSwapOn: \(!hasSwap)"
      ]
    if rules.hasFailCgroupV1 && !usesSystemdCgroups { lines.append("failCgroupV1: false") }
    return lines
  }

  private var cgroupDriver: [String] {
    rules.takesCgroupDriver ? ["cgroupDriver: \(usesSystemdCgroups ? "systemd" : "cgroupfs")"] : []
  }

  /// kubeadm join: the token, the hash of the CA and (for a control plane) the certificate key are inserted on the
  /// host.
  func joinConfiguration(_ input: JoinInput) -> String {
    var lines = [
      "apiVersion: \(rules.apiVersion)", "kind: JoinConfiguration", "discovery:",
      "  bootstrapToken: {apiServerEndpoint: \"\(context.endpoint)\", {{secret:\(SecretName.joinToken)}}}",
    ]
    if !rules.hasTimeouts { lines.append("  timeout: 10m0s") }
    lines += nodeRegistration(taints: isControlPlane ? nil : input.taints, joining: true)
    if isControlPlane {
      lines += [
        "controlPlane:", "  certificateKey: \"{{secret:\(SecretName.certificateKey)}}\"", "  localAPIEndpoint:",
        "    advertiseAddress: \(member.address)", "    bindPort: 6443",
      ]
    }
    return (lines + patches() + timeouts()).joined(separator: "\n") + "\n"
  }

  /// kubeadm upgrade, of the first control plane (`apply`) or of any other machine (`node`).
  func upgradeConfiguration(_ command: String) -> String {
    var lines = [
      "apiVersion: \(rules.apiVersion)", "kind: UpgradeConfiguration", "\(command):",
      "  imagePullPolicy: IfNotPresent",
    ]
    if !ignoredUpgradeChecks.isEmpty {
      lines.append("  ignorePreflightErrors:")
      lines += ignoredUpgradeChecks.map { "  - \($0)" }
    }
    return (lines + patches().map { "  " + $0 } + timeouts()).joined(separator: "\n") + "\n"
  }

  private func patches() -> [String] { appliesPatches ? ["patches:", "  directory: \(Paths.patches)"] : [] }

  /// An adopted cluster can have patches of its own before Easel has any.
  var appliesPatches: Bool { rules.hasKubeletPatch || isAdopted && rules.hasPatches }

  /// What this host's kubelet needs whatever the first host of the cluster needed.
  func kubeletPatch() -> [PlanStep] {
    guard rules.hasKubeletPatch else { return appliesPatches ? [makePatchDirectory] : [] }
    var lines = cgroupDriver + ["failCgroupV1: \(usesSystemdCgroups)", "failSwapOn: \(!hasSwap)"]
    // Its cgroup driver must stay that of its containerd. Only what lets the kubelet start on this host is added.
    if isAdopted { lines = ["kind: KubeletConfiguration"] + lines.filter { $0.hasSuffix("false") } }
    lines += volumePluginSettings
    return volumePluginPatch + [
      kubeletSettingsPatch,
      PlanStep(
        "write-kubelet-patch", "Write the kubelet settings of this host",
        .write(FileSpec(path: Paths.kubeletPatch, text: lines.map { $0 + "\n" }.joined())),
        undo: .remove([Paths.kubeletPatch])),
    ]
  }

  var makePatchDirectory: PlanStep {
    PlanStep("make-patches", "Create the directory of patches", .directory(path: Paths.patches, mode: 0o755))
  }

  /// Long timeouts for hosts with two busy cores.
  private func timeouts() -> [String] {
    guard rules.hasTimeouts else { return [] }
    return [
      "timeouts:", "  controlPlaneComponentHealthCheck: 10m0s", "  discovery: 10m0s", "  etcdAPICall: 5m0s",
      "  kubeletHealthCheck: 10m0s", "  kubernetesAPICall: 2m0s", "  tlsBootstrap: 10m0s", "  upgradeManifests: 10m0s",
    ]
  }

  /// Nil keeps kubeadm's default taints: `NoSchedule` on control planes, unless they are schedulable.
  private func nodeRegistration(taints: [Cluster.Taint]?, joining: Bool = false) -> [String] {
    var lines = ["nodeRegistration:", "  name: \(member.nodeName)", "  criSocket: \(rules.criSocket)"]
    if rules.hasImagePullPolicy { lines.append("  imagePullPolicy: IfNotPresent") }
    if !ignoredChecks.isEmpty {
      lines.append("  ignorePreflightErrors:")
      lines += ignoredChecks.map { "  - \($0)" }
    }
    if isControlPlane && settings.schedulable { lines.append("  taints: []") }
    if let taints, !taints.isEmpty {
      lines.append("  taints:")
      for taint in taints {
        lines += [
          "  - key: \"\(taint.key)\"", "    value: \"\(taint.value ?? "")\"", "    effect: \(taint.effect.rawValue)",
        ]
      }
    }
    lines.append("  kubeletExtraArgs:")
    return lines + extraArguments(kubeletArguments(joining: joining), indent: "  ")
  }

  /// The node's own address, because a host may have several. The first host's kubelet settings became the cluster's; where kubeadm
  /// knows no patches, a host that joins says on its kubelet's command line what holds for itself.
  private func kubeletArguments(joining: Bool) -> [(String, String)] {
    var arguments: [(String, String)] = []
    if joining && !rules.hasKubeletPatch {
      if !isAdopted { arguments.append(("cgroup-driver", usesSystemdCgroups ? "systemd" : "cgroupfs")) }
      if hasSwap { arguments.append(("fail-swap-on", "false")) }
    }
    return arguments + [("node-ip", member.address)]
  }

  func extraArguments(_ arguments: [(name: String, value: String)], indent: String) -> [String] {
    if rules.argumentsAreLists {
      return arguments.flatMap { ["\(indent)- name: \($0.name)", "\(indent)  value: \(JSON.string($0.value).text)"] }
    }
    return arguments.map { "\(indent)  \($0.name): \(JSON.string($0.value).text)" }
  }
}

/// The names of a cluster's secrets in plans.
package enum SecretName {
  /// The token and the hash of the cluster's CA as two entries of a YAML flow mapping, so that they stay together:
  /// `token: "abcdef.0123456789abcdef", caCertHashes: ["sha256:..."]`.
  static let joinToken = "join-token"
  static let certificateKey = "certificate-key"
  static let kubeconfig = "kubeconfig"
  /// The whole EncryptionConfiguration.
  package static let encryption = "encryption-config"

  /// What a new host of an adopted cluster gets from a member of its role.
  package static func memberFiles(_ role: Machine.Role) -> String { "files-of-\(role.rawValue)" }
}
