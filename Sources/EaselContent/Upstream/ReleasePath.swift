package import EaselModel

/// A requested Kubernetes version: a full version, or the newest patch release of a minor.
package struct VersionWish: Sendable, Hashable, CustomStringConvertible {
  package var minor: Int
  /// Nil for the newest.
  package var exact: KubernetesVersion?

  /// - Throws: `InvalidVersion` (usage) for what is neither `v1.35` nor `v1.35.6`.
  package init(_ text: String) throws {
    if let version = KubernetesVersion(text) {
      (minor, exact) = (version.minor, version)
      return
    }
    guard let version = KubernetesVersion(text + ".0"), text.split(separator: ".").count == 2 else {
      throw EaselError(
        .usage, .invalidVersion, "\"\(text)\" is not a Kubernetes version",
        advice: "use a version such as v1.35 or v1.35.6")
    }
    minor = version.minor
  }

  private init(minor: Int) { self.minor = minor }

  package var description: String { exact?.description ?? "v1.\(minor)" }

  /// All versions on an upgrade path: kubeadm upgrades one minor version at a time, starting from the newest patch
  /// release of the first.
  package static func path(from: VersionWish, to: VersionWish) throws -> [VersionWish] {
    guard from.minor <= to.minor else {
      throw EaselError(
        .usage, .invalidVersion, "\(from) cannot be downgraded to \(to)", advice: "give the older version first")
    }
    return (from.minor..<to.minor).map { VersionWish(minor: $0) } + [to]
  }
}
