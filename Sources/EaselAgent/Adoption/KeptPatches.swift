import EaselHostPlan
import EaselModel
import EaselYAML
import Glibc

/// The patches with which kubeadm writes a host's files as they are: the user's own, and one for each file that differs beyond them.
///
/// kubeadm records nowhere which patches it has applied, and an upgrade drops all edits. So it is asked what it would write, and
/// that is compared with what is there.
struct KeptPatches {
  static let pods: [(name: String, part: NodeSettings.Part)] = [
    ("kube-apiserver", .apiServer), ("kube-controller-manager", .controllerManager), ("kube-scheduler", .scheduler),
    ("etcd", .etcd),
  ]
  private static let kubelet = "kubeletconfiguration"
  private static let targets = pods.map(\.name) + [kubelet, "corednsdeployment"]
  /// kubeadm applies patches in the order of their names: the user's, the edits, and last the definition's.
  private static let (usersMark, editsMark) = ("0a", "0b")

  let node: String
  /// The user's; nil if there are none.
  let directory: String?
  /// By their names in Easel's directory.
  private(set) var files: [String: [UInt8]] = [:]
  private(set) var found = FoundHost()

  /// - Parameter directory: as the user has named it; nil searches for it.
  init(node: String, directory: String?) async throws {
    self.node = node
    self.directory = directory ?? Self.usualDirectories().first { !Self.patches(in: $0).isEmpty }
    files = self.directory.map(Self.patches) ?? [:]
    found.patchDirectory = files.isEmpty ? nil : self.directory
    guard let api = try await Kubeconfig(at: "/etc/kubernetes/kubelet.conf")?.client() else {
      throw DiscoveryProblem("/etc/kubernetes/kubelet.conf is missing or damaged", advice: "join the host again")
    }
    guard let configuration = try ClusterDiscovery.configuration(api),
      let version = KubernetesVersion(configuration.kubernetesVersion.orEmpty)
    else {
      throw DiscoveryProblem(
        "the ConfigMap kube-system/kubeadm-config is missing or damaged",
        advice: "write it with: kubeadm init phase upload-config kubeadm --config FILE")
    }
    compareKubelet(with: try Self.kubeletConfiguration(of: version, api), version: version)
    if let layout = ControlPlaneLayout() { try await comparePods(with: configuration, of: version, layout) }
    if !files.isEmpty, version.minor < 22 { found.obstacles.append("it needs patches, which kubeadm has from 1.22 on") }
  }

  static func kubeletConfiguration(of version: KubernetesVersion, _ api: APIClient) throws -> JSON {
    // A node may not read a ConfigMap of the other name, whether that exists or not.
    let names = ["kubelet-config", "kubelet-config-\(version.major).\(version.minor)"]
    guard let found = names.lazy.compactMap({ try? ClusterDiscovery.document("kubelet", in: $0, api) }).first else {
      throw DiscoveryProblem(
        "the ConfigMap kube-system/kubelet-config cannot be read",
        advice: "write it with: kubeadm init phase upload-config kubelet --config FILE")
    }
    return found
  }

  /// Replaces the kept patches in Easel's directory.
  func write() throws {
    try Files.makeDirectories(MemberDeclaration.patches)
    for (name, bytes) in files { try Files.replace("\(MemberDeclaration.patches)/\(name)", mode: 0o600, bytes: bytes) }
    for name in Files.names(in: MemberDeclaration.patches) ?? [] where Self.isKept(name) && files[name] == nil {
      _ = unlink("\(MemberDeclaration.patches)/\(name)")
    }
  }

  static func isKept(_ name: String) -> Bool {
    targets.contains { name.hasPrefix($0 + usersMark) || name.hasPrefix($0 + editsMark) }
  }

  /// The patches of the static pods in Easel's directory, by their names.
  static var installed: [String: [UInt8]] { files(in: MemberDeclaration.patches).filter { !isForKubelet($0.key) } }

  /// Those whose names begin with a target.
  private static func files(in directory: String) -> [String: [UInt8]] {
    var files: [String: [UInt8]] = [:]
    for name in Files.names(in: directory) ?? [] where targets.contains(where: name.hasPrefix) {
      files[name] = try? Files.read("\(directory)/\(name)", limit: HostReader.copyLimit)
    }
    return files
  }

  static func isForKubelet(_ name: String) -> Bool { name.hasPrefix(kubelet) }

  // MARK: The user's patches

  /// Only places that nobody but root can write to.
  private static func usualDirectories() -> [String] {
    let configurations = ["/etc/kubernetes", "/etc/kubeadm", "/root"].flatMap {
      HostReader().paths(matching: "\($0)/*.y*ml")
    }
    let named = configurations.flatMap { documents(in: (try? Files.read($0, limit: HostReader.copyLimit)) ?? []) }
      .filter { $0.apiVersion.orEmpty.hasPrefix("kubeadm.k8s.io/") }.compactMap(\.patches.directory.string)
    return [MemberDeclaration.patches] + named.filter { $0.hasPrefix("/") }
      + ["/etc/kubernetes/patches", "/etc/kubeadm/patches"]
  }

  private static func patches(in directory: String) -> [String: [UInt8]] {
    var patches: [String: [UInt8]] = [:]
    for (name, bytes) in files(in: directory) where name.hasSuffix(".yaml") || name.hasSuffix(".json") {
      guard let target = targets.first(where: name.hasPrefix) else { continue }
      let isOurs = directory == MemberDeclaration.patches
      guard !isOurs || name.hasPrefix(target + usersMark) else { continue }
      patches[isOurs ? name : target + usersMark + name.dropFirst(target.count)] = bytes
    }
    return patches
  }

  static func documents(in bytes: [UInt8]) -> [JSON] {
    ((try? YAMLReader.documents(bytes: bytes, file: "", dialect: .kubernetes)) ?? []).map(\.root.json)
  }

  // MARK: Edits

  private mutating func keep(_ patch: JSON, of target: String, type: String, titled title: String, depth: Int) {
    files["\(target)\(Self.editsMark)+\(type).json"] = Array((patch.text + "\n").utf8)
    found.edits.append("\(title): \(ManifestDifference.fields(of: patch, depth: depth).joined(separator: ", "))")
  }

  private mutating func compareKubelet(with shared: JSON, version: KubernetesVersion) {
    let path = "/var/lib/kubelet/config.yaml"
    guard let live = (try? Files.read(path)).flatMap(JSON.init(yaml:)) else {
      return found.obstacles.append("\(path) is missing or damaged")
    }
    let own = files.filter { Self.isForKubelet($0.key) && !$0.key.contains("+json.") }.sorted { $0.key < $1.key }
    let expected = own.flatMap { Self.documents(in: $0.value) }.reduce(shared) { $0.merging($1) }
    guard let patch = Self.kubeletPatch(from: expected, to: live) else { return }
    guard version.minor >= 25 else {
      let fields = ManifestDifference.fields(of: patch, depth: 1).joined(separator: ", ")
      return found.obstacles.append(
        "\(path) differs from the cluster's ConfigMap in \(fields), and kubeadm patches it from 1.25 on: put that into the ConfigMap"
      )
    }
    keep(patch, of: Self.kubelet, type: "merge", titled: path, depth: 1)
  }

  /// Without what kubeadm chooses for each host.
  static func kubeletPatch(from expected: JSON, to live: JSON) -> JSON? {
    var (expected, live) = (expected, live)
    (expected.containerRuntimeEndpoint, live.containerRuntimeEndpoint) = (.null, .null)
    if live.resolvConf == "/run/systemd/resolve/resolv.conf" { live.resolvConf = expected.resolvConf }
    // Each release of kubeadm prints other empty fields of these.
    for field in ["logging", "crashLoopBackOff", "memorySwap"]
    where ManifestDifference.isEmpty(live[field]) && ManifestDifference.isEmpty(expected[field]) {
      live[field] = expected[field]
    }
    return ManifestDifference.patch(from: expected, to: live, mergesLists: false)
  }

  private mutating func comparePods(
    with configuration: JSON, of version: KubernetesVersion, _ layout: ControlPlaneLayout
  ) async throws {
    let own = await Subprocess.output(["kubeadm", "version", "-o", "short"])?.filter { !$0.isWhitespace }
    guard own.flatMap(KubernetesVersion.init)?.minor == version.minor else {
      return found.obstacles.append(
        "it has \(own.map { "kubeadm \($0)" } ?? "no kubeadm"), and its manifests can be compared only with that of \(version): install that"
      )
    }
    let rendered = try await Self.render(configuration, with: files, node: node, layout)
    found.obstacles += SettingsCheck.flags(of: ClusterConfiguration(configuration), overriddenIn: rendered).map {
      "a patch overrides \($0), which kubeadm's configuration sets too: give both the same value"
    }
    for (name, part) in Self.pods {
      let path = PodManifest.path(of: name)
      guard let live = (try? Files.read(path)).flatMap(JSON.init(yaml:)),
        let expected = rendered.first(where: { $0.metadata.name.string == name })
      else { continue }
      let difference = ManifestDifference(part, rendered: expected, live: live)
      found.obstacles += difference.obstacles.map { "\(path) \($0)" }
      found.flags[part.rawValue] = difference.flags.isEmpty ? nil : difference.flags
      found.volumes += difference.volumes
      if difference.patch != .null { keep(difference.patch, of: name, type: "strategic", titled: path, depth: 3) }
    }
  }

  /// kubeadm runs in a mount namespace of its own, where the directory of manifests is an empty one in memory.
  static func render(_ configuration: JSON, with files: [String: [UInt8]], node: String, _ layout: ControlPlaneLayout)
    async throws -> [JSON]
  {
    let work = "/run/easel-agent/render-\(Files.randomName())"
    try Files.makeDirectories("\(work)/patches", mode: 0o700)
    defer { _ = try? RemoveTrees(protected: []).remove([work]) { _ in } }
    for (name, bytes) in files where !Self.isForKubelet(name) {
      try Files.replace("\(work)/patches/\(name)", mode: 0o600, bytes: bytes)
    }
    var local: JSON = [
      "apiVersion": configuration.apiVersion, "kind": "InitConfiguration",
      "nodeRegistration": ["name": .string(node), "criSocket": "unix:///run/containerd/containerd.sock"],
      "localAPIEndpoint": [
        "advertiseAddress": .string(layout.server.value(of: "advertise-address") ?? ""),
        "bindPort": .int(Int(layout.port)),
      ],
    ]
    if !files.keys.allSatisfy(Self.isForKubelet) { local.patches = ["directory": .string("\(work)/patches")] }
    let text = [configuration, local].map(\.yamlDocument).joined(separator: "---\n")
    try Files.replace("\(work)/kubeadm.yaml", mode: 0o600, bytes: Array(text.utf8))
    let script = #"""
      mount -t tmpfs tmpfs \#(MemberDeclaration.manifests) || exit 1
      for phase in "control-plane all" "etcd local"; do
        said=$(kubeadm init phase $phase "$@" 2>&1) || { echo "$said" | grep -v 'stack trace' | tail -n 1 >&2; exit 1; }
      done
      for file in \#(MemberDeclaration.manifests)/*.yaml; do echo ---; cat "$file"; done
      """#
    let command = ["unshare", "--mount", "--propagation", "private", "/bin/sh", "-c", script, "easel"]
    do {
      return Self.documents(
        in: try await Subprocess.require(command + ["--config", "\(work)/kubeadm.yaml"], seconds: 60))
    } catch {
      throw DiscoveryProblem(
        "kubeadm cannot write manifests from the cluster's configuration and the patches: \(error)",
        advice: "correct the ConfigMap kube-system/kubeadm-config, or name the right directory with --patches")
    }
  }
}

extension JSON {
  /// An object with one line for each field, so that scripts can replace one.
  var yamlDocument: String {
    (object ?? [:]).sorted { $0.key < $1.key }.map { "\($0.key): \($0.value.text)\n" }.joined()
  }
}
