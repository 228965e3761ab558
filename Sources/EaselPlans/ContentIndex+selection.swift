package import EaselModel

extension ContentIndex {
  /// Tools with their own versions: the newest one is used for every Kubernetes version.
  static let tools = ["crictl", "etcdctl"]
  /// Binaries that belong to one Kubernetes version.
  static let versionedBinaries = ["kubeadm", "kubelet", "kubectl"]
  /// containerd with what it starts, for hosts whose own is missing or too old.
  static let runtime = ["containerd", "containerd-shim-runc-v2", "ctr", "runc"]
  /// The plugins that the `bridge-routes` network needs.
  static let networkPlugins = ["bridge", "host-local", "loopback", "portmap"]
  static let controlPlaneImages = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"]

  private func release(of version: KubernetesVersion, arch: String) -> Release? {
    releases?.first { $0.version == version.description && $0.arch == arch }
  }

  /// The items of that name which serve a Kubernetes version: those that its release lists; without one those of the version itself,
  /// else those of no version. An image of Kubernetes' own counts only under the version's tag.
  package func items(role: String, name: String, for version: KubernetesVersion, arch: String) -> [Item] {
    let isTagged = role == "image" && name.hasPrefix("kube-")
    let named = items.filter {
      $0.role == role && $0.name == name && $0.arch == arch && (!isTagged || $0.hasTag("\(version)"))
    }
    if let release = release(of: version, arch: arch) { return named.filter { release.files.contains($0.sha256) } }
    let exact = named.filter { $0.version == version.description }
    return exact.isEmpty ? named.filter { $0.version.isEmpty } : exact
  }

  /// A program: of the version where it belongs to one, else the newest.
  package func binary(_ name: String, for version: KubernetesVersion, arch: String) -> Item? {
    let own = items(role: "binary", name: name, for: version, arch: arch).first
    return Self.versionedBinaries.contains(name) ? own : own ?? newest(role: "binary", name: name, arch: arch)
  }

  /// A tool or network plugin: the newest of that name.
  package func newest(role: String, name: String, arch: String) -> Item? {
    items.filter { $0.role == role && $0.name == name && $0.arch == arch }.max { a, b in
      switch (KubernetesVersion(a.version), KubernetesVersion(b.version)) {
      case (let one?, let other?): one < other
      case (nil, .some): true
      case (_, nil): false
      }
    }
  }

  /// What the agent installs charts with.
  package func helm(arch: String) -> Item? { newest(role: "binary", name: "helm", arch: arch) }

  /// What stores the backups of volumes.
  package func restic(arch: String) -> Item? { newest(role: "binary", name: "restic", arch: arch) }

  /// The pause image of a Kubernetes version: what its release lists came from its own kubeadm; without a release, the one with the
  /// tag that kubeadm is known to want.
  func pause(for version: KubernetesVersion, arch: String) -> Item? {
    let found = items(role: "image", name: "pause", for: version, arch: arch)
    if release(of: version, arch: arch) != nil { return found.first }
    return found.first { $0.hasTag(version.knownMinor.pause) }
  }

  /// The image archives for a host's role, in a fixed order, without missing ones.
  ///
  /// - Parameter isUpgrade: also the etcd that members run on the way to the version.
  func images(for role: Machine.Role, version: KubernetesVersion, arch: String, isUpgrade: Bool = false) -> [Item] {
    var found: [Item] = []
    if let pause = pause(for: version, arch: arch) { found.append(pause) }
    let names = ["kube-proxy", "coredns"] + (role == .controlPlane ? Self.controlPlaneImages : [])
    for name in names { found += items(role: "image", name: name, for: version, arch: arch) }
    let step = version.knownMinor.etcdStep
    guard !isUpgrade, !step.isEmpty, found.count(where: { $0.name == "etcd" }) > 1 else { return found }
    return found.filter { $0.name != "etcd" || !$0.hasTag(step) }
  }

  /// Whether the index contains CoreDNS. Without it, the add-on is skipped and its checks are ignored.
  func hasCoreDNS(for version: KubernetesVersion, arch: String) -> Bool {
    !items(role: "image", name: "coredns", for: version, arch: arch).isEmpty
  }

  /// The registry of the control plane's images, for kubeadm's `imageRepository`.
  func imageRepository(for version: KubernetesVersion, arch: String) -> String {
    for item in items(role: "image", name: "kube-apiserver", for: version, arch: arch) {
      for image in item.images {
        if let range = image.firstRange(ofText: "/kube-apiserver:") { return String(image[..<range]) }
      }
    }
    return KubeadmRules(version: version).imageRepository
  }

  /// Converts `uname -m` to the content's name of the architecture; x86-64 if unknown.
  package static func architecture(of machine: String?) -> String {
    switch machine {
    case "aarch64", "arm64": "arm64"
    case nil, "", "x86_64", "amd64": "amd64"
    case let other?: other
    }
  }

  /// What `uname -m` prints on one of the two architectures that hosts can have.
  package static func machine(of architecture: String) -> String { architecture == "arm64" ? "aarch64" : "x86_64" }

  /// The missing items for a Kubernetes version, such as `image kube-proxy v1.31.4`; empty if it is complete.
  ///
  /// CoreDNS is optional: without it, clusters are created without it.
  package func missing(for version: KubernetesVersion, role: Machine.Role = .controlPlane, arch: String = "amd64")
    -> [String]
  {
    var missing: [String] = []
    for name in Self.versionedBinaries where items(role: "binary", name: name, for: version, arch: arch).isEmpty {
      missing.append("binary \(name) \(version)")
    }
    for name in Self.tools where newest(role: "binary", name: name, arch: arch) == nil {
      missing.append("binary \(name)")
    }
    for name in Self.networkPlugins where newest(role: "cni", name: name, arch: arch) == nil {
      missing.append("cni \(name)")
    }
    if pause(for: version, arch: arch) == nil {
      missing.append("image pause:\(version.knownMinor.pause)")
    }
    let images = ["kube-proxy"] + (role == .controlPlane ? Self.controlPlaneImages : [])
    for name in images where items(role: "image", name: name, for: version, arch: arch).isEmpty {
      missing.append(name == "etcd" ? "image etcd" : "image \(name) \(version)")
    }
    return missing
  }
}

extension ContentIndex.Item {
  fileprivate func hasTag(_ tag: String) -> Bool { images.contains { $0.hasSuffix(":" + tag) } }
}

extension String {
  /// The first index of a text.
  func firstRange(ofText text: String) -> String.Index? {
    var index = startIndex
    while index < endIndex {
      if self[index...].hasPrefix(text) { return index }
      index = self.index(after: index)
    }
    return nil
  }
}
