import EaselKube
import EaselModel
import FoundationEssentials

/// The objects of an API server in memory, with the rules of the real one that Easel and the simulated controllers rely on: versions,
/// preconditions, finalizers, statuses and owned fields. It neither checks nor converts fields.
struct APIStorage {
  struct Resource: Hashable {
    var group: String
    var version: String
    var name: String
    var kind: String
    var isNamespaced = true

    var apiVersion: String { group.isEmpty ? version : "\(group)/\(version)" }
    var key: String { "\(group)/\(name)" }
  }

  struct Event {
    var version: Int
    var type: String
    var resource: String
    var object: JSON
  }

  struct Refusal: Error {
    var code: Int
    var reason: String
    var message: String
  }

  private(set) var resources: [Resource] = []
  private var objects: [String: [String: JSON]] = [:]
  private(set) var events: [Event] = []
  /// Watches from an earlier version must list again.
  private(set) var oldest = 0
  private(set) var version = 1

  init() {
    func add(_ group: String, _ kinds: String, isNamespaced: Bool = true) {
      for kind in kinds.split(separator: " ").map(String.init) {
        let plural = kind.lowercased() + (kind.hasSuffix("s") ? "es" : "s")
        resources.append(Resource(group: group, version: "v1", name: plural, kind: kind, isNamespaced: isNamespaced))
      }
    }
    add("", "Namespace Node PersistentVolume", isNamespaced: false)
    add("", "ConfigMap Secret ServiceAccount Service Pod PersistentVolumeClaim Event")
    add("apps", "Deployment DaemonSet StatefulSet")
    add("batch", "Job")
    add("coordination.k8s.io", "Lease")
    add("discovery.k8s.io", "EndpointSlice")
    add("rbac.authorization.k8s.io", "Role RoleBinding")
    add("rbac.authorization.k8s.io", "ClusterRole ClusterRoleBinding", isNamespaced: false)
    let admission = "MutatingWebhookConfiguration ValidatingWebhookConfiguration"
    add("admissionregistration.k8s.io", admission, isNamespaced: false)
    add("apiextensions.k8s.io", "CustomResourceDefinition", isNamespaced: false)
    for name in ["default", "kube-system"] {
      _ = try? create(KubeObject(.namespace, name).json, in: resources[0], namespace: nil)
    }
  }

  // MARK: Reading

  private func place(_ namespace: String?, _ name: String) -> String { "\(namespace ?? "")/\(name)" }

  func get(_ resource: Resource, _ namespace: String?, _ name: String) throws -> JSON {
    guard let object = objects[resource.key]?[place(namespace, name)] else {
      throw Refusal(code: 404, reason: "NotFound", message: "\(resource.name) \"\(name)\" not found")
    }
    return object
  }

  func list(_ resource: Resource, _ namespace: String?, where matches: (JSON) -> Bool) -> [JSON] {
    let all = objects[resource.key] ?? [:]
    return all.filter { (namespace == nil || $0.value.metadata.namespace.string == namespace) && matches($0.value) }
      .sorted { $0.key < $1.key }.map(\.value)
  }

  /// As after a restart, which remembers no changes.
  mutating func forgetEvents() { (events, oldest) = ([], version) }

  // MARK: Changing

  private mutating func store(_ object: JSON, _ resource: Resource, _ type: String) -> JSON {
    version += 1
    var object = object
    object.metadata.resourceVersion = .string(String(version))
    let place = place(object.metadata.namespace.string, object.metadata.name.string ?? "")
    objects[resource.key, default: [:]][place] = type == "DELETED" ? nil : object
    events.append(Event(version: version, type: type, resource: resource.key, object: object))
    return object
  }

  mutating func create(_ new: JSON, in resource: Resource, namespace: String?) throws -> JSON {
    var object = new
    let name = object.metadata.name.string ?? ""
    guard objects[resource.key]?[place(namespace, name)] == nil else {
      throw Refusal(code: 409, reason: "AlreadyExists", message: "\(resource.name) \"\(name)\" already exists")
    }
    object.apiVersion = .string(resource.apiVersion)
    object.kind = .string(resource.kind)
    object.metadata.namespace = namespace.map { .string($0) } ?? .null
    object.metadata.uid = .string(UID(UInt64.random(in: 1...UInt64.max), UInt64.random(in: 1...UInt64.max)).text)
    object.metadata.generation = 1
    object.metadata.creationTimestamp = .string(Timestamp.wallClock().description)
    object.metadata.deletionTimestamp = .null
    object.status = .null
    if resource.kind == "CustomResourceDefinition" { define(&object) }
    object.encodeSecret()
    return store(object, resource, "ADDED")
  }

  /// Serves a kind from now on.
  private mutating func define(_ definition: inout JSON) {
    for version in definition.spec.versions.array ?? [] where version.served == true {
      let names = definition.spec.names
      let resource = Resource(
        group: definition.spec.group.string ?? "", version: version.name.string ?? "", name: names.plural.string ?? "",
        kind: names.kind.string ?? "", isNamespaced: definition.spec.scope == "Namespaced")
      if !resources.contains(resource) { resources.append(resource) }
    }
    definition.status = [
      "acceptedNames": definition.spec.names,
      "conditions": ["Established", "NamesAccepted"].map { ["type": $0, "status": "True"] }.json,
    ]
  }

  /// Puts a changed object in the place of the old one.
  ///
  /// - Parameter below: `status` changes nothing else, and all other requests do not change that.
  mutating func update(_ old: JSON, to new: JSON, in resource: Resource, below: String?) throws -> JSON {
    for field in ["uid", "resourceVersion"] where new.metadata[field] != old.metadata[field] {
      guard new.metadata[field] != .null else { continue }
      let message = "\(resource.name) \"\(old.metadata.name.string ?? "")\" has another \(field)"
      throw Refusal(code: 409, reason: "Conflict", message: message)
    }
    var object = old
    if below == "status" {
      object.status = new.status
    } else {
      object = new
      object.status = old.status
      for field in ["uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp"] {
        object.metadata[field] = old.metadata[field]
      }
      object.encodeSecret()
    }
    if object == old { return old }
    let finalizers = Set(object.metadata.finalizers.array ?? [])
    if old.metadata.deletionTimestamp != .null {
      guard finalizers.isSubset(of: old.metadata.finalizers.array ?? []) else {
        throw Refusal(code: 422, reason: "Invalid", message: "no finalizers can be added while an object is deleted")
      }
      if finalizers.isEmpty { return store(object, resource, "DELETED") }
    }
    if object.definition != old.definition { object.metadata.generation = .int((old.metadata.generation.int ?? 0) + 1) }
    return store(object, resource, "MODIFIED")
  }

  mutating func delete(_ old: JSON, in resource: Resource, _ preconditions: JSON) throws -> JSON {
    for (field, value) in preconditions.object ?? [:] where old.metadata[field] != value {
      throw Refusal(code: 409, reason: "Conflict", message: "the \(field) in the precondition is another one")
    }
    guard old.metadata.finalizers.array?.isEmpty ?? true else {
      if old.metadata.deletionTimestamp != .null { return old }
      var object = old
      object.metadata.deletionTimestamp = .string(Timestamp.wallClock().description)
      object.metadata.generation = .int((old.metadata.generation.int ?? 0) + 1)
      return store(object, resource, "MODIFIED")
    }
    return store(old, resource, "DELETED")
  }
}

extension [JSON] {
  fileprivate var json: JSON { .array(self) }
}

extension JSON {
  /// What a change of gives an object a new generation.
  fileprivate var definition: JSON {
    var definition = self
    (definition.metadata, definition.status) = (.null, .null)
    return definition
  }

  /// Texts are stored as data.
  fileprivate mutating func encodeSecret() {
    for (name, value) in self["stringData"].object ?? [:] {
      self["data"][name] = .string(Data((value.string ?? "").utf8).base64EncodedString())
    }
    self["stringData"] = .null
  }
}
