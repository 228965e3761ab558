import EaselKube
import EaselModel

extension KubeObject {
  /// Both versions, if a change sets another one.
  ///
  /// - Throws: `Downgrade`, which Cluster API itself does not refuse.
  func upgrade(to fields: JSON) throws -> (old: KubernetesVersion, new: KubernetesVersion)? {
    func version(_ spec: JSON) -> KubernetesVersion? {
      (spec.version.string ?? spec.template.spec.version.string).flatMap(KubernetesVersion.init)
    }
    guard let old = version(json.spec), let new = version(fields), old != new else { return nil }
    guard old < new else {
      throw EaselError(
        .refused, .downgrade, "\(self) already has \(old), and Kubernetes cannot be downgraded to \(new)",
        advice: "use \(old) or a newer version")
    }
    return (old, new)
  }
}
