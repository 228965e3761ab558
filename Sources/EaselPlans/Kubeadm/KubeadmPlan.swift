internal import EaselHostPlan
internal import EaselModel

/// The validated inputs of a plan, and values derived from them. The steps of each verb are an extension in its own
/// file.
struct KubeadmPlan: Sendable {
  let context: TaskContext
  let inventory: Inventory?
  let content: ContentIndex
  let rules: KubeadmRules
  let architecture: String

  /// - Throws: `PlanInputInvalid` for invalid input; `VersionUnsupported`.
  init(context: TaskContext, inventory: Inventory?, content: ContentIndex) throws(EaselError) {
    try ContextCheck.check(context)
    self.context = context
    self.inventory = inventory
    self.content = content
    rules = KubeadmRules(version: context.version)
    architecture = ContentIndex.architecture(of: inventory?.architecture)
  }

  var layout: InstallLayout { InstallLayout(inventory) }
  var member: TaskContext.Member { context.member }
  var isControlPlane: Bool { member.role == .controlPlane }
  var hasCoreDNS: Bool { content.hasCoreDNS(for: context.version, arch: architecture) }

  /// The endpoint without its port.
  var endpointHost: String { context.endpoint.split(separator: ":").first.map(String.init) ?? context.endpoint }
  /// Easel's default endpoints are in /etc/hosts; the user's own endpoints are resolved by the user's DNS.
  var keepsEndpointInHosts: Bool { endpointHost.hasSuffix(".easel.internal") || context.origin?.endpointAddress != nil }
  /// Whether someone else has created the cluster. Its pod network, kube-proxy and containerd's configuration then stay theirs.
  var isAdopted: Bool { context.origin != nil }
  var isWatched: Bool { context.isWatched == true }
  /// The oldest one that Kubernetes accepts, and that reads the configuration.
  var oldestContainerd: String {
    [rules.containerd, context.origin?.oldestContainerd].compactMap(\.self).max(by: NaturalOrder.precedes) ?? ""
  }

  func kubectl(_ arguments: [String], timeoutSeconds: Int = 30) -> [String] {
    layout.kubectl(arguments, at: member.address, timeoutSeconds: timeoutSeconds)
  }

  /// Without any credentials kubectl asks for a user name; servers since 1.19 take basic credentials for none at all.
  func anonymousKubectl(_ server: String, _ arguments: [String]) -> [String] {
    [
      layout.program("kubectl"), "--kubeconfig=/dev/null", "--server=https://\(server)",
      "--insecure-skip-tls-verify=true", "--username=nobody", "--password=none", "--cache-dir=\(Paths.kubectlCache)",
      "--request-timeout=10s",
    ] + arguments
  }

  // MARK: - Rules that look at the host

  /// The systemd driver needs cgroups v2; the cgroupfs driver also works with v1 and hybrid hierarchies.
  var usesSystemdCgroups: Bool { (inventory?.cgroupMode ?? "v2") == "v2" }
  /// Without CAP_SYS_RESOURCE (in containers), containerd cannot protect pods from the out-of-memory killer.
  var restrictsOOMScore: Bool { inventory.map { !$0.canSetOOMScore } ?? false }
  /// Swap stays on: the kubelet is configured to start anyway, and pods do not use it.
  var hasSwap: Bool { (inventory?.swapBytes ?? 0) > 0 || inventory?.has(.swapReturns) == true }
  /// Without kernel modules (in a container, or if everything is built in) the size of the connection tracking table
  /// cannot be changed, so kube-proxy must not try. The first control plane decides for the whole cluster.
  var leavesConntrackAlone: Bool { inventory.map { !$0.hasKernelModules } ?? false }

  /// The kubeadm checks to ignore in init and join.
  ///
  /// kubeadm wants empty directories, which a disk of their own with its `lost+found` is not. The preflight plan checks them instead.
  var ignoredChecks: [String] {
    ignoredHostChecks
      + (isControlPlane ? ["DirAvailable--var-lib-etcd", "DirAvailable--etc-kubernetes-manifests"] : [])
  }

  /// The kubeadm checks to ignore for a reason that was detected on the host.
  private var ignoredHostChecks: [String] {
    var ignored: [String] = []
    if !hasCoreDNS && isControlPlane { ignored.append("ImagePull") }
    if hasSwap { ignored.append("Swap") }
    if !usesSystemdCgroups && rules.systemCheckRefusesCgroupV1 { ignored.append("SystemVerification") }
    return ignored
  }

  /// The kubeadm checks to ignore in an upgrade; without CoreDNS its migration check fails.
  var ignoredUpgradeChecks: [String] {
    ignoredHostChecks + (hasCoreDNS ? [] : ["CoreDNSUnsupportedPlugins", "CoreDNSMigration"])
  }

  // MARK: - Content

  /// - Throws: `ContentMissing`, with all missing files for this version.
  func requireContent() throws(EaselError) {
    let missing = content.missing(for: context.version, role: member.role, arch: architecture)
    guard missing.isEmpty else {
      throw EaselError(
        .refused, .contentMissing,
        "the content directory is missing files for Kubernetes \(context.version) on \(architecture): "
          + missing.joined(separator: ", "),
        advice:
          "add them to the content directory and its content.json, or choose an available version: \(content.kubernetesVersions.joined(separator: ", "))"
      )
    }
  }

  func binary(_ name: String) throws(EaselError) -> ContentIndex.Item {
    guard let found = content.binary(name, for: context.version, arch: architecture) else {
      throw EaselError(
        .refused, .contentMissing, "the content directory is missing the binary \(name) of \(context.version)",
        advice: "add it to the content directory and its content.json")
    }
    return found
  }

  /// Installs a binary by an atomic rename; running processes keep the old file.
  func place(_ item: ContentIndex.Item, at path: String, step: String) -> PlanStep {
    PlanStep(
      step, "Install \(item.name) \(item.version) as \(path)",
      .place(
        ContentReference(sha256: item.sha256, size: item.size, name: item.path), path: path, mode: 0o755),
      undo: .remove([path]), timeLimitSeconds: 300)
  }

  /// A new directory has the SELinux label of its parent. With that of /opt, a service stays in systemd's own domain, where it cannot
  /// start containers. Programs that are placed later get the directory's label.
  func relabel(_ directory: String, step: String) -> PlanStep {
    PlanStep(
      step, "Give \(directory) the SELinux label of programs", .run(Command(["restorecon", "-R", "-i", directory])),
      check: Script("! test -e /sys/fs/selinux/enforce || ! command -v restorecon >/dev/null").check())
  }

  /// No steps on a box, whose image has them.
  func place(binaries names: [String]) throws -> [PlanStep] {
    guard layout != .image else { return [] }
    return try names.map { place(try binary($0), at: layout.program($0), step: "place-\($0)") }
  }

  /// Bytes that the plan's files take on the host while they are placed and imported.
  var contentBytes: Int64 {
    let names = ContentIndex.versionedBinaries + ContentIndex.tools
    let binaries = names.compactMap { try? binary($0) }.reduce(Int64(0)) { $0 + $1.size }
    let images = content.images(for: member.role, version: context.version, arch: architecture)
    return binaries * 2 + images.reduce(Int64(0)) { $0 + $1.size } * 3
  }
}
