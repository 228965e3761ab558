import EaselModel

/// An object of the Kubernetes API, of any kind. Its fields are read and set by their names: `deployment.spec.replicas = 3`.
@dynamicMemberLookup
package struct KubeObject: Hashable, Sendable, CustomStringConvertible {
  package var json: JSON

  package init(_ json: JSON) { self.json = json }

  /// - Parameter fields: all beside kind, name and namespace.
  package init(_ kind: KubeKind, _ name: String, in namespace: String? = nil, _ fields: JSON = [:]) {
    json = fields
    json.apiVersion = .string(kind.apiVersion)
    json.kind = .string(kind.name)
    json.metadata.name = .string(name)
    json.metadata.namespace = namespace.map { .string($0) } ?? .null
  }

  package subscript(dynamicMember field: String) -> JSON {
    get { json[field] }
    set { json[field] = newValue }
  }

  package var kind: KubeKind { KubeKind(json.apiVersion.string ?? "", json.kind.string ?? "") }
  package var name: String { json.metadata.name.string ?? "" }
  /// Nil for what belongs to no namespace.
  package var namespace: String? { json.metadata.namespace.string }
  package var uid: String { json.metadata.uid.string ?? "" }
  package var resourceVersion: String { json.metadata.resourceVersion.string ?? "" }

  package var description: String { Self.description(kind, name, namespace) }

  static func description(_ kind: KubeKind, _ name: String, _ namespace: String?) -> String {
    "\(kind) \(namespace.map { "\($0)/" } ?? "")\(name)"
  }
}

extension KubeObject {
  package var isBeingDeleted: Bool { json.metadata.deletionTimestamp != .null }
  /// Of a pod or a node.
  package var isReady: Bool { condition("Ready")?.status == "True" }
  package var isUsable: Bool { isReady && !isBeingDeleted }

  package func condition(_ type: String) -> JSON? { json.status.conditions.array?.first { $0.type.string == type } }
}
