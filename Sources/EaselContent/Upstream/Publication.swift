internal import EaselModel
internal import EaselPlans

/// A file published by a project with its checksum, and the items made from it.
struct Publication: Sendable {
  /// `host/path`.
  var place: String
  /// The address of its checksum.
  var checksum: String
  /// The items: the file itself, or members of an archive by their names.
  var items: [ContentIndex.Item]
  var isArchive = false

  var title: String { isArchive ? String(place.split(separator: "/").last ?? "") : items[0].title }

  /// kubeadm, kubelet or kubectl.
  static func kubernetes(_ name: String, _ version: KubernetesVersion, _ arch: String) -> Publication {
    let place = "dl.k8s.io/release/\(version)/bin/linux/\(arch)/\(name)"
    return Publication(
      place: place, checksum: place + ".sha256", items: [item("binary", name, "\(version)", arch)])
  }

  /// One of `Toolset.names`.
  static func tool(_ name: String, _ version: String, _ arch: String, isStatic: Bool = false) -> Publication {
    let plain = version.dropFirst()
    func release(_ repository: String, _ file: String) -> String {
      "github.com/\(repository)/releases/download/\(version)/\(file)"
    }
    func archive(_ place: String, _ checksum: String, _ members: [String], role: String = "binary") -> Publication {
      Publication(
        place: place, checksum: checksum, items: members.map { item(role, $0, version, arch) }, isArchive: true)
    }
    switch name {
    case "containerd":
      let place = release(
        "containerd/containerd", "containerd-\(isStatic ? "static-" : "")\(plain)-linux-\(arch).tar.gz")
      return archive(place, place + ".sha256sum", ["containerd", "containerd-shim-runc-v2", "ctr"])
    case "cni-plugins":
      let place = release("containernetworking/plugins", "cni-plugins-linux-\(arch)-\(version).tgz")
      return archive(place, place + ".sha256", ["bridge", "host-local", "loopback", "portmap"], role: "cni")
    case "crictl":
      let place = release("kubernetes-sigs/cri-tools", "crictl-\(version)-linux-\(arch).tar.gz")
      return archive(place, place + ".sha256", ["crictl"])
    case "etcdctl":
      // etcdutl, which restores snapshots, came with 3.5.
      return archive(
        release("etcd-io/etcd", "etcd-\(version)-linux-\(arch).tar.gz"), release("etcd-io/etcd", "SHA256SUMS"),
        (KubernetesVersion(version)?.minor ?? 5) < 5 ? ["etcdctl"] : ["etcdctl", "etcdutl"])
    case "helm":
      let place = "get.helm.sh/helm-\(version)-linux-\(arch).tar.gz"
      return archive(place, place + ".sha256sum", ["helm"])
    case "restic":
      return archive(
        release("restic/restic", "restic_\(plain)_linux_\(arch).bz2"), release("restic/restic", "SHA256SUMS"),
        ["restic"])
    default:
      return Publication(
        place: release("opencontainers/runc", "runc.\(arch)"),
        checksum: release("opencontainers/runc", "runc.sha256sum"), items: [item("binary", "runc", version, arch)])
    }
  }

  private static func item(_ role: String, _ name: String, _ version: String, _ arch: String) -> ContentIndex.Item {
    let folder = role == "cni" ? "cni" : "bin"
    return ContentIndex.Item(
      path: "\(folder)/\(arch)/\(name)-\(version)", sha256: "", size: 0, role: role, name: name, version: version,
      arch: arch)
  }

  /// Finds the digest of this file in a text of checksums: a single one, lines of digest and name, or GitHub's description of a
  /// release.
  func digest(in text: String) -> String? {
    let name = place.split(separator: "/").last ?? ""
    if text.hasPrefix("{") {
      let assets = try? JSON(parsing: Array(text.utf8)).assets.array
      let digest = assets?.first { $0.name == .string(String(name)) }?.digest.string ?? ""
      return digest.hasPrefix("sha256:") ? String(digest.dropFirst(7)) : nil
    }
    let lines = text.split(whereSeparator: \.isNewline).map { $0.split(whereSeparator: \.isWhitespace) }
    let line =
      lines.first { line in
        line.count == 2 && (line[1].drop { $0 == "*" }.split(separator: "/").last ?? "") == name
      } ?? lines.first { $0.count == 1 }
    let digest = line?[0].lowercased() ?? ""
    return digest.utf8.count == 64 && digest.allSatisfy(\.isHexDigit) ? digest : nil
  }
}
