internal import EaselModel

/// The tools that a Kubernetes version gets, by the version table; `tools` in sources.yaml overrides their versions.
enum Toolset {
  static let names = ["containerd", "runc", "cni-plugins", "crictl", "etcdctl", "helm"]
  /// For profiles with charts; of the major version that the agent is tested with.
  private static let helm = "v4.3.2"

  /// - Parameter etcd: the tag of this version's etcd image; etcdctl is from the same release.
  static func versions(for version: KubernetesVersion, etcd: String, replaced: [String: String]) -> [String: String] {
    // crictl is released with each minor.
    let derived = ["crictl": "v1.\(version.knownMinor.number).0", "etcdctl": "v" + etcd.prefix { $0 != "-" }]
    return derived.merging(version.knownMinor.tools) { $1 }.merging(replaced) { $1 }
  }

  static func helm(replaced: [String: String]) -> String { replaced["helm"] ?? helm }
}
