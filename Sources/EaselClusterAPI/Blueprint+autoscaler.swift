package import EaselModel

/// The cluster autoscaler. It is applied with the pools, so that it follows every upgrade, also one that no site knows of.
extension Blueprint {
  package var needsAutoscaler: Bool { spec.pools.contains { $0.maxReplicas != nil } }

  /// It contains the scheduler, so it must have the cluster's minor version.
  package static func autoscalerImage(for version: KubernetesVersion) -> String {
    let first = KubernetesVersion(major: version.major, minor: version.minor, patch: 0)
    let release = VersionTable.current.autoscalers.first { $0.minor == version.minor } ?? first
    return "registry.k8s.io/autoscaling/cluster-autoscaler:\(release)"
  }

  /// Its objects in the cluster itself; the Deployment is the last.
  package var autoscaler: [JSON] {
    func rule(_ groups: JSON, _ resources: JSON, _ verbs: JSON = ["get", "list", "watch"]) -> JSON {
      ["apiGroups": groups, "resources": resources, "verbs": verbs]
    }
    func role(_ kind: String, _ rules: [JSON]) -> [JSON] {
      let (group, name) = ("rbac.authorization.k8s.io", JSON.string(Self.autoscalerName))
      let binding: JSON = [
        "roleRef": ["apiGroup": .string(group), "kind": .string(kind), "name": name],
        "subjects": [["kind": "ServiceAccount", "name": name, "namespace": "kube-system"]],
      ]
      return [
        autoscalerObject("\(group)/v1", kind, ["rules": .array(rules)]),
        autoscalerObject("\(group)/v1", "\(kind)Binding", binding),
      ]
    }
    var lease = rule(["", "coordination.k8s.io"], ["configmaps", "leases"], ["get", "update", "delete"])
    lease.resourceNames = ["cluster-autoscaler", "cluster-autoscaler-status"]
    let own = [lease, rule(lease.apiGroups, lease.resources, ["create", "list", "watch"])]
    let everywhere = [
      rule(
        [""],
        [
          "namespaces", "nodes", "pods", "services", "replicationcontrollers", "persistentvolumes",
          "persistentvolumeclaims",
        ]),
      rule(
        [
          "apps", "batch", "policy", "storage.k8s.io", "resource.k8s.io", "cluster.x-k8s.io",
          .string(Environment.Provider.group),
        ], ["*"]),
      rule([""], ["events", "pods/eviction"], ["create", "patch"]),
      rule(
        ["", "cluster.x-k8s.io"], ["nodes", "pods/status", "machines", "machinedeployments/scale"], ["update", "patch"]),
    ]
    return [autoscalerObject("v1", "ServiceAccount", [:])] + role("Role", own) + role("ClusterRole", everywhere)
      + [patched(autoscalerDeployment)]
  }

  var autoscalerDeployment: JSON {
    let labels: JSON = ["app.kubernetes.io/name": .string(Self.autoscalerName)]
    let container: JSON = [
      "name": "autoscaler", "image": .string(Self.autoscalerImage(for: spec.kubernetesVersion)),
      "command": ["/cluster-autoscaler"],
      "args": [
        "--cloud-provider=clusterapi",
        "--node-group-auto-discovery=clusterapi:namespace=\(Self.namespace),clusterName=\(name)",
      ],
      "resources": ["requests": ["cpu": "10m", "memory": "64Mi"]],
      "securityContext": ["runAsUser": 65534, "allowPrivilegeEscalation": false, "capabilities": ["drop": ["ALL"]]],
    ]
    // On a worker, it would keep that one from being removed.
    let role = "node-role.kubernetes.io/control-plane"
    let pod: JSON = [
      "serviceAccountName": .string(Self.autoscalerName), "priorityClassName": "system-cluster-critical",
      "nodeSelector": [role: ""], "tolerations": [["key": .string(role), "operator": "Exists"]],
      "containers": [container],
    ]
    return autoscalerObject(
      "apps/v1", "Deployment",
      ["spec": ["selector": ["matchLabels": labels], "template": ["metadata": ["labels": labels], "spec": pod]]])
  }

  private static let autoscalerName = "easel-autoscaler"

  private func autoscalerObject(_ apiVersion: String, _ kind: String, _ fields: JSON) -> JSON {
    var object = fields
    (object.apiVersion, object.kind) = (.string(apiVersion), .string(kind))
    object.metadata.name = .string(Self.autoscalerName)
    if !kind.hasPrefix("Cluster") { object.metadata.namespace = "kube-system" }
    return object
  }
}
