package import EaselModel

/// `content.json` of a content directory: the files that hosts can install, by digest.
package struct ContentIndex: Codable, Sendable, Hashable {
  package struct Item: Codable, Sendable, Hashable {
    /// Relative to the content directory.
    package var path: String
    /// Lower-case hexadecimal.
    package var sha256: String
    /// Bytes.
    package var size: Int64
    /// `binary`, `image`, `cni` for a plugin of the pod network, `provider` for a file of a Cluster API provider, `os`,
    /// or `source` for a manifest or chart that a profile names by address.
    package var role: String
    /// `kubelet`, `kubeadm`, `etcdctl`, ...; for an image its short name.
    package var name: String
    /// Its Kubernetes version; a tool's or plugin's own version; empty if several versions use it.
    package var version: String
    /// Empty for a file that serves all.
    package var arch: String
    /// The references of the images in an archive.
    package var images: [String]
    /// The published address and digest (`sha256:` and hexadecimal digits): of the file, of its archive, or of the
    /// image index. Nil in version 1.
    package var source: String?
    package var digest: String?
    /// For the role `os`: the appliance image that the file is a part of.
    package var osImage: OSImage.Reference?

    package init(
      path: String, sha256: String, size: Int64, role: String, name: String, version: String, arch: String = "amd64",
      images: [String] = [], source: String? = nil, digest: String? = nil
    ) {
      self.path = path
      self.sha256 = sha256
      self.size = size
      self.role = role
      self.name = name
      self.version = version
      self.arch = arch
      self.images = images
      self.source = source
      self.digest = digest
    }
  }

  /// The files for one Kubernetes version on one architecture.
  package struct Release: Codable, Sendable, Hashable {
    package var version: String
    package var arch: String
    /// The SHA-256 digests of the files.
    package var files: [String]

    package init(version: String, arch: String, files: [String]) {
      (self.version, self.arch, self.files) = (version, arch, files)
    }
  }

  /// 2, or 1 for an index without releases.
  package var version: Int
  package var items: [Item]
  /// The releases; nil in version 1, where names and versions of the items decide.
  package var releases: [Release]?

  package init(version: Int = 1, items: [Item] = [], releases: [Release]? = nil) {
    (self.version, self.items, self.releases) = (version, items, releases)
  }

  /// The Kubernetes versions with a kubelet, sorted as text.
  package var kubernetesVersions: [String] {
    Set(items.filter { $0.name == "kubelet" && !$0.version.isEmpty }.map(\.version)).sorted()
  }
}
