import EaselKube
import EaselModel

/// Objects that hold data, directly or by what is deleted with them. They stay when they leave the profile, unless the cluster's
/// definition names them in `deleteData`.
enum Retention {
  private static let kinds: Set<String> = [
    "PersistentVolumeClaim", "PersistentVolume", "CustomResourceDefinition", "Namespace",
  ]

  /// The groups of Kubernetes' own kinds; all others are custom resources.
  private static let ownGroups: Set<String> = [
    "", "apps", "autoscaling", "batch", "extensions", "policy", "admissionregistration.k8s.io", "apiextensions.k8s.io",
    "apiregistration.k8s.io", "certificates.k8s.io", "coordination.k8s.io", "discovery.k8s.io", "events.k8s.io",
    "flowcontrol.apiserver.k8s.io", "networking.k8s.io", "node.k8s.io", "rbac.authorization.k8s.io",
    "resource.k8s.io", "scheduling.k8s.io", "storage.k8s.io",
  ]

  /// Helm's annotation for what it keeps.
  static let policy = "helm.sh/resource-policy"

  static func holdsData(_ kind: KubeKind) -> Bool { kinds.contains(kind.name) || isCustom(kind) }

  static func isCustom(_ kind: KubeKind) -> Bool { !ownGroups.contains(kind.group) }

  /// Whether a chart or a user has given it the policy `keep`.
  static func isKeptByAnnotation(_ object: KubeObject) -> Bool {
    let owners = (object.metadata.managedFields.array ?? []).filter {
      $0.fieldsV1["f:metadata"]["f:annotations"]["f:\(policy)"] != .null
    }
    return object.metadata.annotations[policy] == "keep" && owners.map(\.manager.string) != [UpgradeProtection.manager]
  }
}
