import EaselModel

/// A Kubernetes object in a manifest.
package struct ManifestObject {
  package var node: YAMLNode
  /// As server-side apply needs it to give the result of `kubectl apply`.
  package var json: JSON

  /// The objects of a document: itself, or the items of a `List` or of a typed list such as `ConfigMapList`.
  package static func all(in root: YAMLNode) -> [ManifestObject] { all(in: root, kind: nil, apiVersion: nil) }

  private static func all(in node: YAMLNode, kind: String?, apiVersion: String?) -> [ManifestObject] {
    if let list = node["kind"]?.text, list.hasSuffix("List"), let items = node["items"], items.writtenText == nil,
      items.fields.isEmpty
    {
      return items.elements.flatMap {
        all(in: $0, kind: String(list.dropLast(4)), apiVersion: node["apiVersion"]?.text)
      }
    }
    var json = node.json
    if let kind, !kind.isEmpty, json.object != nil, json.kind == .null {
      (json.kind, json.apiVersion) = (.string(kind), apiVersion.map { .string($0) } ?? .null)
    }
    return [ManifestObject(node: node, json: normalized(json))]
  }

  /// What `kubectl get -o yaml` adds, and the API server sets.
  private static let serverFields = [
    "uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds",
    "selfLink", "managedFields",
  ]
  private static let lastApplied = "kubectl.kubernetes.io/last-applied-configuration"

  private static func normalized(_ object: JSON) -> JSON {
    guard object.metadata.object != nil else { return object }
    var object = object
    for field in serverFields { object.metadata[field] = .null }
    if object.metadata.annotations[lastApplied] != .null { object.metadata.annotations[lastApplied] = .null }
    if object.metadata.namespace == "" { object.metadata.namespace = .null }
    // The controller manager fills them.
    if object.kind == "ClusterRole", object.aggregationRule != .null { object.rules = .null }
    object.changeContainers { container in
      // Server-side apply refuses a name twice; in a container the last one counts.
      guard let variables = container.env.array else { return }
      var names: Set<JSON> = []
      container.env = .array(variables.reversed().filter { names.insert($0.name).inserted }.reversed())
    }
    return object
  }
}

extension JSON {
  package static let containerLists = ["initContainers", "containers"]

  /// The path of the pod's spec in a workload of Kubernetes' own kinds; nil for other objects.
  package var podSpecPath: [String]? {
    guard ["v1", "apps/v1", "batch/v1", "batch/v1beta1"].contains(self.apiVersion.string ?? "") else { return nil }
    switch self.kind.string {
    case "Pod": return ["spec"]
    case "Deployment", "DaemonSet", "StatefulSet", "ReplicaSet", "ReplicationController", "Job":
      return ["spec", "template", "spec"]
    case "CronJob": return ["spec", "jobTemplate", "spec", "template", "spec"]
    default: return nil
    }
  }

  /// Changes each container of a workload.
  package mutating func changeContainers(_ change: (inout JSON) -> Void) {
    func descend(_ value: inout JSON, _ path: ArraySlice<String>) {
      guard value.object != nil else { return }
      if let next = path.first { return descend(&value[next], path.dropFirst()) }
      for list in Self.containerLists {
        guard var containers = value[list].array else { continue }
        for index in containers.indices where containers[index].object != nil { change(&containers[index]) }
        value[list] = .array(containers)
      }
    }
    if let path = podSpecPath { descend(&self, path[...]) }
  }
}
