package import EaselModel

extension ContentIndex {
  /// The versions that a simulated site offers: several patches of every minor.
  package static let syntheticVersions: [KubernetesVersion] = {
    let patches: [Int: [Int]] = [
      20: [2, 4], 24: [16, 17], 28: [5, 15], 31: [0, 4, 6], 32: [0, 1, 3], 33: [0, 2, 5], 34: [0, 1, 2], 35: [0, 1],
      36: [0, 2], 37: [0, 2], 38: [0],
    ]
    return KubernetesMinor.known.flatMap { minor in
      (patches[minor.number] ?? [0, 3]).map { KubernetesVersion(major: 1, minor: minor.number, patch: $0) }
    }
  }()

  /// An index like that of a real content directory, with made-up digests and sizes, for simulated sites.
  package static func synthetic(versions: [KubernetesVersion] = syntheticVersions) -> ContentIndex {
    var items: [Item] = []
    func add(_ role: String, _ name: String, _ version: String, path: String, size: Int64, images: [String] = []) {
      items.append(
        Item(
          path: path, sha256: fakeDigest(path), size: size, role: role, name: name, version: version, images: images))
    }
    add("binary", "crictl", "v1.35.0", path: "bin/crictl", size: 40_000_000)
    add("binary", "etcdctl", "v3.6.6", path: "bin/etcdctl", size: 18_000_000)
    for plugin in networkPlugins { add("cni", plugin, "v1.5.1", path: "cni/\(plugin)", size: 4_000_000) }
    for version in Set(versions).sorted() {
      let repository = KubeadmRules(version: version).imageRepository
      for name in versionedBinaries {
        add("binary", name, "\(version)", path: "bin/\(version)/\(name)", size: 60_000_000)
      }
      let images = [
        ("pause", "\(repository)/pause:\(version.knownMinor.pause)", 700_000),
        ("etcd", "\(repository)/etcd:\(version.knownMinor.etcd)", 60_000_000),
        ("coredns", "\(repository)/\(version.knownMinor.coreDNS)", 20_000_000),
        ("kube-apiserver", "\(repository)/kube-apiserver:\(version)", 90_000_000),
        ("kube-controller-manager", "\(repository)/kube-controller-manager:\(version)", 80_000_000),
        ("kube-scheduler", "\(repository)/kube-scheduler:\(version)", 60_000_000),
        ("kube-proxy", "\(repository)/kube-proxy:\(version)", 80_000_000),
      ]
      for (name, image, size) in images {
        add("image", name, "\(version)", path: "images/\(version)/\(name).tar", size: Int64(size), images: [image])
      }
    }
    return ContentIndex(items: items)
  }

  /// The same with the image of a cluster's agent, which a site packs itself.
  func including(_ agent: ClusterAgentSpec?) -> ContentIndex {
    guard let image = agent?.image, !items.contains(where: { $0.images.contains(image) }) else { return self }
    var index = self
    let path = "images/easel-agent.tar"
    index.items.append(
      Item(
        path: path, sha256: Self.fakeDigest(path), size: 150_000_000, role: "image", name: "easel-agent", version: "",
        images: [image]))
    return index
  }

  /// The same with further images.
  package func including(images: [String]) -> ContentIndex {
    var index = self
    for image in images where !items.contains(where: { $0.images.contains(image) }) {
      let digest = Self.fakeDigest(image)
      index.items.append(
        Item(
          path: "images/\(digest.prefix(12)).tar", sha256: digest, size: 20_000_000, role: "image", name: "extra",
          version: "", images: [image]))
    }
    return index
  }

  /// 64 hex digits derived from the text (FNV-1a, four times); not a real digest.
  static func fakeDigest(_ text: String) -> String {
    var digits = ""
    for round in UInt64(1)...4 {
      var hash: UInt64 = 0xcbf2_9ce4_8422_2325 &+ round
      for byte in text.utf8 { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01b3 }
      let part = String(hash, radix: 16)
      digits += String(repeating: "0", count: 16 - part.count) + part
    }
    return digits
  }
}
