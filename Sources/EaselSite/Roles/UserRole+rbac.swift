import EaselKube
import EaselModel

/// What a role may do in a cluster. Creating or changing a pod leads to root on its host, and a node's proxy does too: both are the
/// administrator's, like reading Secrets.
extension UserRole {
  package var kubernetesGroup: String { "easel:\(rawValue)s" }

  /// The ClusterRoles and bindings that give the group its rights.
  package var rbac: [KubeObject] {
    let api = "rbac.authorization.k8s.io"
    func binding(_ role: String) -> KubeObject {
      KubeObject(
        KubeKind("\(api)/v1", "ClusterRoleBinding"), role == kubernetesGroup ? role : "\(kubernetesGroup):\(role)",
        [
          "roleRef": ["apiGroup": .string(api), "kind": "ClusterRole", "name": .string(role)],
          "subjects": [["apiGroup": .string(api), "kind": "Group", "name": .string(kubernetesGroup)]],
        ])
    }
    func rule(_ verbs: JSON, _ group: JSON, _ resources: JSON) -> JSON {
      ["verbs": verbs, "apiGroups": [group], "resources": resources]
    }
    guard self < .administrator else { return [binding("cluster-admin")] }
    // Kubernetes' own role `view` has nothing outside namespaces.
    let read: JSON = ["get", "list", "watch"]
    var rules = [
      rule(read, "", ["nodes", "persistentvolumes"]), rule(read, "storage.k8s.io", ["*"]),
      rule(read, "metrics.k8s.io", ["*"]),
      rule(read, "apiextensions.k8s.io", ["customresourcedefinitions"]),
    ]
    if self == .operator {
      rules += [
        rule(["delete"], "", ["pods"]), rule(["create"], "", ["pods/eviction"]),
        rule(["patch", "update"], "apps", ["deployments/scale", "statefulsets/scale", "replicasets/scale"]),
      ]
    }
    return [
      KubeObject(KubeKind("\(api)/v1", "ClusterRole"), kubernetesGroup, ["rules": .array(rules)]),
      binding(kubernetesGroup), binding("view"),
    ]
  }
}
