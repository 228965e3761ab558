internal import EaselModel

/// The tools that a Kubernetes version gets, by the version table; `tools` in sources.yaml overrides their versions.
enum Toolset {
  static let ofNodes = ["containerd", "runc", "cni-plugins", "crictl", "etcdctl"]
  /// Those that do not depend on the Kubernetes version. Easel is tested with this major version of helm, and this release of restic.
  private static let pinned = ["helm": "v4.3.2", "restic": "v0.18.1"]
  static let names = ofNodes + pinned.keys.sorted()

  /// - Parameter etcd: the tag of this version's etcd image; etcdctl is from the same release.
  static func versions(for version: KubernetesVersion, etcd: String, replaced: [String: String]) -> [String: String] {
    // crictl is released with each minor.
    let derived = ["crictl": "v1.\(version.knownMinor.number).0", "etcdctl": "v" + etcd.prefix { $0 != "-" }]
    return derived.merging(version.knownMinor.tools) { $1 }.merging(replaced) { $1 }
  }

  /// Of helm or restic.
  static func version(of name: String, replaced: [String: String]) -> String { replaced[name] ?? pinned[name] ?? "" }
}
