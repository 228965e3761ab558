import CSys
import EaselAgentProtocol
import EaselHostPlan
import EaselModel
import FoundationEssentials
import Glibc

/// The files that a new host of an adopted cluster gets from a member: what containerd, the kubelet and the static pods read beyond
/// what kubeadm writes. They can contain passwords and keys, so a site keeps them as a secret.
struct InheritedFiles {
  struct File: Codable, Equatable {
    var path: String
    var mode: UInt32
    /// In base64.
    var content = ""
    var isDirectory: Bool?
  }

  /// Of all files together.
  static let limit = 4 << 20
  /// The documents with which a lost cluster is initialized again.
  static let configuration = "\(MemberDeclaration.inherited)/kubeadm.yaml"
  private static let list = "\(MemberDeclaration.inherited)/list"
  private static let saved = "\(MemberDeclaration.inherited)/saved"
  /// Each host has its own.
  private static let excluded =
    MemberDeclaration.controlPlaneFiles + [
      "/etc/kubernetes/kubelet.conf", "/etc/kubernetes/bootstrap-kubelet.conf", "/etc/kubernetes/super-admin.conf",
      "/var/lib/kubelet/config.yaml", "/var/lib/kubelet/pki", "/etc/hosts", "/etc/resolv.conf", "/etc/localtime",
      "/etc/machine-id", "/etc/ssl/certs", "/etc/pki/tls/certs", "/etc/pki/ca-trust", "/etc/ca-certificates",
      "/etc/easel", "/etc/cni", "/etc/containerd/config.toml.easel-saved", "/run", "/var/run", "/proc", "/sys", "/dev",
    ]
  private static let kubeletVariables = ["/etc/default/kubelet", "/etc/sysconfig/kubelet"]
  /// Of these, only what a flag names.
  private static let crowded = ["/etc", "/etc/kubernetes", "/etc/kubernetes/pki/etcd", "/etc/ssl", "/etc/pki"]

  let node: String
  var host = HostReader()

  /// A patch with a host's own name or address would harm another one.
  func namesThisHost(_ bytes: [UInt8]) -> Bool {
    let own =
      [node]
      + NetworkInterfaces.read().filter { $0.name != "lo" }.flatMap(\.addresses).map {
        String($0.prefix { $0 != "/" })
      }
    let words = String(decoding: bytes, as: UTF8.self).split { !$0.isLetter && !$0.isNumber && !".-".contains($0) }
    return words.contains { own.contains(String($0)) } || words.contains("providerID")
  }

  /// What people have added to the kubelet's unit. The files that describe one node are not shared.
  var kubeletFiles: (shared: [String], own: [String]) {
    let all = (files(at: "/etc/systemd/system/kubelet.service.d") + Self.kubeletVariables.flatMap(files)).filter {
      !MemberDeclaration.owned.contains($0)
    }
    let own = all.filter { path in
      let text = Files.text(host.root + path) ?? ""
      return namesThisHost(Array(text.utf8)) || HostDiscovery.nodeFlags.contains { text.contains("--\($0)") }
    }
    return (all.filter { !own.contains($0) }, own)
  }

  /// Without patches.
  func paths(for role: Machine.Role) -> [String] {
    let containerd = ["/etc/containerd", "/etc/systemd/system/containerd.service.d", "/etc/crictl.yaml"].flatMap(files)
    let kubelet = kubeletFiles
    var roots = containerd + kubelet.shared + ["/var/lib/kubelet/config.json", "/var/lib/kubelet/seccomp"]
    var readers = containerd.filter { $0.hasSuffix(".toml") || $0.hasSuffix(".conf") } + kubelet.shared + kubelet.own
    readers += ["/var/lib/kubelet/config.yaml", "/var/lib/kubelet/kubeadm-flags.env"]
    for text in readers.compactMap({ Files.text(host.root + $0) }) {
      let words = text.split(whereSeparator: \.isNewline).flatMap { line in
        line.prefix { $0 != "#" }.split { $0.isWhitespace || "\"'=,:[]".contains($0) }
      }
      // In a unit, a dash marks a file that may be missing.
      roots += words.map { String($0.trimmingPrefix("-")) }.filter {
        $0.hasPrefix("/etc/") && $0 != MemberDeclaration.manifests
      }
    }
    for path in role == .controlPlane ? files(at: MemberDeclaration.manifests) : [] {
      guard let manifest = host.content(path).flatMap(PodManifest.init(_:)) else { continue }
      let mounted = manifest.hostPaths.filter { name, path in
        path.hasPrefix("/etc/") && !ManifestDifference.systemVolumes.contains(name)
      }
      roots += [path] + mounted.values + manifest.requiredPaths
    }
    let trimmed = roots.map { "/" + $0.split(separator: "/").joined(separator: "/") }
    return Set(trimmed.filter { !Self.crowded.contains($0) }.flatMap(files))
      .filter { !MemberDeclaration.isPath($0, in: Self.excluded + kubelet.own) }.sorted()
  }

  /// A directory outside of /etc has data or logs, and stands for itself.
  private func files(at path: String) -> [String] {
    guard let status = Files.status(host.root + path, followLinks: true),
      !MemberDeclaration.isPath(path, in: Self.excluded) || path.hasPrefix(MemberDeclaration.manifests)
    else { return [] }
    guard status.is_directory else { return status.is_file ? [path] : [] }
    guard MemberDeclaration.isPath(path, in: ["/etc", "/var/lib/kubelet/seccomp"]), path.count < 1000 else {
      return [path]
    }
    return (Files.names(in: host.root + path) ?? []).filter { !$0.hasPrefix(".") }.flatMap {
      files(at: "\(path)/\($0)")
    }
  }

  /// Logs arrive empty.
  func read(for role: Machine.Role) throws -> [File] {
    var total = 0
    return try paths(for: role).compactMap { path in
      guard let status = Files.status(host.root + path, followLinks: true) else { return nil }
      var file = File(path: path, mode: status.mode & 0o777)
      file.isDirectory = status.is_directory ? true : nil
      guard status.is_file, !path.hasPrefix("/var/log/"), !path.hasSuffix(".log") else { return file }
      total += Int(status.size)
      guard total <= Self.limit else {
        throw APIError("the files that a new host would need have more than \(Self.limit >> 20) MiB, with \(path)")
      }
      file.content = Data(try Files.read(host.root + path)).base64EncodedString()
      return file
    }
  }

  /// - Parameter unshared: the names of the patches to leave out.
  func pack(for role: Machine.Role, unshared: [String]) throws -> [File] {
    func file(_ path: String, _ bytes: [UInt8]) -> File {
      File(path: path, mode: 0o600, content: Data(bytes).base64EncodedString())
    }
    var files = try read(for: role)
    for name in (Files.names(in: host.root + MemberDeclaration.patches) ?? []).sorted()
    where KeptPatches.isKept(name) && !unshared.contains(name) {
      let path = "\(MemberDeclaration.patches)/\(name)"
      guard role == .controlPlane || KeptPatches.isForKubelet(name), let bytes = host.content(path),
        !namesThisHost(bytes)
      else { continue }
      files.append(file(path, bytes))
    }
    guard role == .controlPlane, let api = try ControlPlaneLayout()?.api() else { return files }
    guard let cluster = try ClusterDiscovery.configuration(api),
      let version = KubernetesVersion(cluster.kubernetesVersion.orEmpty)
    else { throw APIError("the ConfigMap kube-system/kubeadm-config is missing or damaged") }
    let documents = [cluster, try KeptPatches.kubeletConfiguration(of: version, api)]
    return files + [file(Self.configuration, Array(documents.map(\.yamlDocument).joined(separator: "---\n").utf8))]
  }

  /// Saves what each file replaces, the first time.
  ///
  /// - Parameter includesCluster: false leaves out /etc/kubernetes and the kubelet's directory, which would look like a half-made join.
  func unpack(_ files: [File], includesCluster: Bool) throws {
    var written = Set((Files.text(host.root + Self.list) ?? "").split(separator: "\n").map(String.init))
    try Files.makeDirectories(host.root + MemberDeclaration.inherited, mode: 0o700)
    for file in files
    where includesCluster || !MemberDeclaration.isPath(file.path, in: ["/etc/kubernetes", "/var/lib/kubelet"]) {
      let path = host.root + file.path
      guard file.path.hasPrefix("/"), !file.path.contains("/../"), let bytes = Data(base64Encoded: file.content) else {
        throw APIError("the member's files are damaged")
      }
      guard file.isDirectory != true else {
        try Files.makeDirectories(path, mode: file.mode)
        continue
      }
      if written.insert(file.path).inserted {
        if let status = Files.status(path, followLinks: true) {
          try copy(try Files.read(path), to: host.root + Self.saved + file.path, mode: status.mode & 0o777)
        }
        try Files.replace(host.root + Self.list, mode: 0o600, bytes: written.sorted().flatMap { $0.utf8 + [10] })
      }
      try copy(Array(bytes), to: path, mode: file.mode)
    }
  }

  /// Undoes `unpack`.
  func remove() throws {
    for name in (Files.text(host.root + Self.list) ?? "").split(separator: "\n") {
      let original = host.root + Self.saved + name
      guard let status = Files.status(original) else {
        _ = unlink(host.root + name)
        continue
      }
      try copy(try Files.read(original), to: host.root + name, mode: status.mode & 0o777)
    }
    _ = try RemoveTrees(protected: []).remove([host.root + MemberDeclaration.inherited]) { _ in }
  }

  /// An equal file keeps its time, or it would seem to be newer than the service that has read it.
  private func copy(_ bytes: [UInt8], to path: String, mode: UInt32) throws {
    if Files.status(path)?.mode == mode, (try? Files.read(path)) == bytes { return }
    try Files.makeDirectories(Files.parent(of: path))
    try Files.replace(path, mode: mode, bytes: bytes)
  }
}
