import CTLS
import EaselHostPlan
import EaselModel
import EaselYAML

/// Finds what a member of a watched cluster has beyond kubeadm's defaults, and what of it Easel could not keep. It only reads.
struct HostDiscovery {
  /// Flags that describe one node, or that kubeadm sets itself.
  static let nodeFlags = [
    "container-runtime", "container-runtime-endpoint", "pod-infra-container-image", "node-labels", "provider-id",
    "register-with-taints", "address", "network-plugin",
  ]
  private static let usualArguments = [
    "$KUBELET_KUBECONFIG_ARGS", "$KUBELET_CONFIG_ARGS", "$KUBELET_KUBEADM_ARGS", "$KUBELET_EXTRA_ARGS",
  ]

  let node: String
  let patchDirectory: String?

  func run() async throws -> FoundHost {
    let patches: KeptPatches
    do {
      patches = try await KeptPatches(node: node, directory: patchDirectory)
    } catch let error as APIError where error.status == 401 && UnlistedCertificates.ofKubelet != nil {
      // It reads the cluster with the kubelet's certificate, which may have expired.
      throw DiscoveryProblem(
        "\(error), and \(UnlistedCertificates.unrenewed)", advice: "write a new kubelet.conf, as the diagnosis says")
    }
    var found = patches.found
    let inherited = InheritedFiles(node: node)
    found.patches = patches.files.mapValues { inherited.namesThisHost($0) ? "" : SHA256.hex($0) }
    try await readKubelet(into: &found)
    found.obstacles += await UnlistedCertificates.obstacles()
    found.obstacles += Self.secondManifests().map { "\($0.text); move it out of that folder, and restart the kubelet" }
    found.obstacles += await EndpointInspection.defects().map(\.text)
    let layout = ControlPlaneLayout()
    if let layout {
      found.obstacles += Self.obstacles(of: layout, node: node)
      found.certificateNames = certificateNames(layout)
    }
    do {
      for file in try inherited.read(for: layout == nil ? .worker : .controlPlane) {
        found.files[file.path] = SHA256.hex(file.content.utf8)
      }
    } catch { found.obstacles.append("\(error)") }
    for path in inherited.kubeletFiles.own { found.files[path] = "" }
    let config = Files.text(NodeService.containerdConfig) ?? ""
    let version = config.split(separator: "\n").first { $0.hasPrefix("version") }?.filter(\.isNumber)
    found.containerdConfigVersion = version.flatMap { Int($0) } ?? 0
    if await Subprocess.output(["ctr", "-n", "k8s.io", "version"]) == nil {
      found.obstacles.append("ctr is missing, or finds no containerd at /run/containerd/containerd.sock")
    }
    return found
  }

  /// For a plan, once the cluster's configuration has the flags and volumes that were found.
  func keepSettings() async throws -> [String] {
    let patches = try await KeptPatches(node: node, directory: patchDirectory)
    let lost =
      patches.found.obstacles + patches.found.flags.values.flatMap(\.keys).map { "--\($0) differs" }
      + patches.found.volumes.map { "the volume \($0.name) differs" }
    guard lost.isEmpty else {
      throw APIError(
        "kubeadm would not write this host's files as they are: \(lost.joined(separator: "; ")). Abort, and adopt the cluster again"
      )
    }
    try patches.write()
    return patches.files.keys.sorted().map { "kept \(MemberDeclaration.patches)/\($0)" }
  }

  // MARK: The kubelet

  private func readKubelet(into found: inout FoundHost) async throws {
    guard let unit = await UnitStatus.read(["kubelet"])["kubelet"], unit.processID > 0,
      let line = try? Files.read("/proc/\(unit.processID)/cmdline")
    else { throw DiscoveryProblem("its kubelet does not run", advice: "start it, then repeat the command") }
    let words = line.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
    found.kubeletProgram = words.first ?? ""
    let owner = #"dpkg-query -S "$1" || dpkg-query -S "${1#/usr}" || rpm -qf "$1""#
    found.isPackaged = await Subprocess.output(["/bin/sh", "-c", owner, "easel", found.kubeletProgram]) != nil
    let flags = ManifestDifference.flags(in: Array(words.dropFirst()))
    for (name, values) in flags where Set(values).count == 1 && !Self.nodeFlags.contains(name) {
      if ClusterConfiguration.isSetting((name, values[0]), of: .kubelet) { found.kubeletFlags[name] = values[0] }
    }
    let config = (try? Files.read("/var/lib/kubelet/config.yaml")).flatMap(JSON.init(yaml:)) ?? .null
    found.requestsServingCertificate = config.serverTLSBootstrap == true || flags["rotate-server-certificates"] != nil
    let places: [(what: String, actual: String?, usual: String)] = [
      ("--config", flags["config"]?.last, "/var/lib/kubelet/config.yaml"),
      ("--kubeconfig", flags["kubeconfig"]?.last, "/etc/kubernetes/kubelet.conf"),
      ("--root-dir", flags["root-dir"]?.last, "/var/lib/kubelet"),
      ("--cert-dir", flags["cert-dir"]?.last, "/var/lib/kubelet/pki"),
      ("staticPodPath", config.staticPodPath.string, MemberDeclaration.manifests),
      ("port", flags["port"]?.last ?? config.port.int?.description, "10250"),
    ]
    for (what, actual, usual) in places where ![nil, usual, usual + "/"].contains(actual) {
      found.obstacles.append("its kubelet has \(what) \(actual ?? ""), and Easel needs \(usual)")
    }
    let unitText = await Subprocess.output(["systemctl", "cat", "kubelet.service"]) ?? ""
    found.obstacles += Self.obstacle(inUnit: unitText).map { [$0] } ?? []
  }

  /// Easel's drop-in starts the kubelet with the variables of kubeadm's.
  ///
  /// - Parameter text: of `systemctl cat`.
  static func obstacle(inUnit text: String) -> String? {
    var (file, last) = ("", (file: "", words: [Substring]()))
    for line in text.replacing("\\\n", with: " ").split(separator: "\n").map({ $0.drop(while: \.isWhitespace) }) {
      if line.hasPrefix("# /") { file = String(line.dropFirst(2)) }
      if line.hasPrefix("ExecStart=") { last = (file, line.split(whereSeparator: \.isWhitespace)) }
    }
    let name = last.file.split(separator: "/").last ?? ""
    guard name != "20-easel.conf" else { return nil }
    let advice = "move its flags to KUBELET_EXTRA_ARGS in /etc/default/kubelet, and let kubeadm's drop-in start it"
    let isUsual = [3, 4].contains { last.words.dropFirst().map(String.init) == Array(usualArguments.prefix($0)) }
    return isUsual && (name == "kubelet.service" || name < "20-easel.conf")
      ? nil : "\(last.file) starts the kubelet in its own way: \(advice)"
  }

  // MARK: The control plane

  /// The kubelet reads every file there whose name has no leading dot. Easel would take a copy for a file that it must keep.
  static func secondManifests(in directory: String = MemberDeclaration.manifests) -> [Defect] {
    var files: [String: [String]] = [:]
    for name in (Files.names(in: directory) ?? []).sorted() where !name.hasPrefix(".") {
      guard let pod = (try? Files.read("\(directory)/\(name)")).flatMap(PodManifest.podName) else { continue }
      files[pod, default: []].append(name)
    }
    return files.sorted { $0.key < $1.key }.flatMap { pod, names in
      let original = names.first { $0 == "\(pod).yaml" } ?? names[0]
      return names.filter { $0 != original }.map { Defect(.duplicateManifest, "\(directory)/\($0)", detail: pod) }
    }
  }

  private static func obstacles(of layout: ControlPlaneLayout, node: String) -> [String] {
    let etcd = PodManifest(pod: "etcd")
    let address = layout.server.value(of: "advertise-address") ?? ""
    func port(_ pod: String) -> String? { PodManifest(pod: pod)?.value(of: "secure-port") }
    let clients = etcd?.value(of: "listen-client-urls")
    let isLocal = ["127.0.0.1", "0.0.0.0"].contains { clients?.contains("https://\($0):2379") == true }
    let bound = layout.server.value(of: "bind-address")
    let places: [(what: String, actual: String?, usual: String)] = [
      ("its folder of certificates", layout.keyDirectory, "/etc/kubernetes/pki"),
      ("the API server's port", "\(layout.port)", "6443"),
      ("the API server's --bind-address", bound == "::" ? nil : bound, "0.0.0.0"),
      ("the scheduler's port", port("kube-scheduler"), "10259"),
      ("the controller manager's port", port("kube-controller-manager"), "10257"),
      ("etcd's folder", etcd?.dataDirectory, MemberDeclaration.etcdData),
      ("etcd's name", etcd?.value(of: "name"), node),
      ("etcd's address for peers", etcd?.value(of: "initial-advertise-peer-urls"), etcdPeerURL(at: address)),
      ("etcd's address for clients", isLocal ? nil : clients, "https://127.0.0.1:2379"),
      ("the API server's --anonymous-auth", layout.server.value(of: "anonymous-auth"), "true"),
    ]
    let differing = places.filter { $0.actual != nil && $0.actual != $0.usual }
    guard differing.isEmpty else {
      return differing.map { "\($0.what) is \($0.actual ?? ""), and Easel needs \($0.usual)" }
    }
    let missing = MemberDeclaration.controlPlaneFiles.filter { Files.status($0, followLinks: true) == nil }
    return missing.isEmpty || etcd == nil ? [] : ["it lacks \(missing.joined(separator: ", "))"]
  }

  private func certificateNames(_ layout: ControlPlaneLayout) -> [String] {
    var text = [CChar](repeating: 0, count: 1 << 16)
    ctls_list_names(layout.server.hostPath(of: "tls-cert-file").flatMap(Files.text) ?? "", &text, Int32(text.count))
    let lines = String(decoding: text.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self).split(
      separator: "\n")
    let service = layout.server.value(of: "service-cluster-ip-range").flatMap { CIDR($0)?.address(at: 1)?.description }
    let usual = [node, "kubernetes", layout.server.value(of: "advertise-address"), service]
    return lines.map { String($0.drop { $0 != ":" }.dropFirst()) }
      .filter { !usual.contains($0) && !$0.hasPrefix("kubernetes.default") }
  }
}
