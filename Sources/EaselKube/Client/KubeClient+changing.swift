import EaselModel

extension KubeClient {
  /// Makes an object have these fields (server-side apply); what others have set beside them stays.
  ///
  /// - Parameters:
  ///   - manager: who owns the fields from now on.
  ///   - force: takes fields over that others own.
  ///   - isDryRun: the server and its webhooks only check it.
  /// - Returns: the object as it is now.
  /// - Throws: `FieldManagerConflict` when somebody else owns a field and wants another value; `also` says who owns which.
  @discardableResult
  package func apply(
    _ object: KubeObject, as manager: String, force: Bool = false, isDryRun: Bool = false
  ) async throws -> KubeObject {
    var fields = object.json
    // The server wants none: they come with objects that were read.
    fields.metadata.managedFields = .null
    return try await change(
      "PATCH", object, "applying \(object)", type: "application/apply-patch+yaml", fields,
      query: [
        "fieldManager": manager, "force": force ? "true" : nil, "dryRun": isDryRun ? "All" : nil,
        // Unknown fields are refused nevertheless. The server would parse the body again, to warn of keys that occur twice.
        "fieldValidation": "Ignore",
      ])
  }

  /// Makes an object that is not there yet.
  ///
  /// - Parameter isRepeatable: tries again also when the answer is lost; then `AlreadyExists` may mean the object itself.
  /// - Throws: `AlreadyExists`.
  @discardableResult
  package func create(_ object: KubeObject, isRepeatable: Bool = false) async throws -> KubeObject {
    let path = try await path(object.kind, in: object.namespace ?? namespace)
    return KubeObject(
      try await json(
        Request(
          method: "POST", path: path, headers: ["Content-Type: application/json"], body: Array(object.json.text.utf8)),
        "creating \(object)", isRepeatable: isRepeatable))
  }

  /// Puts an object in the place of the one that it was made from.
  ///
  /// - Throws: `Conflict` when somebody else has changed it since it was read.
  @discardableResult
  package func replace(_ object: KubeObject) async throws -> KubeObject {
    try await change("PUT", object, "replacing \(object)", type: "application/json", object.json)
  }

  /// Changes some fields (merge patch): `null` takes one away, a list replaces the list.
  ///
  /// - Parameter below: what of the object is meant, such as `status` or `scale`.
  @discardableResult
  package func patch(
    _ kind: KubeKind, _ name: String, in namespace: String? = nil, below: String? = nil, _ fields: JSON
  ) async throws -> KubeObject {
    try await change(
      "PATCH", KubeObject(kind, name, in: namespace), "changing \(KubeObject.description(kind, name, namespace))",
      type: "application/merge-patch+json", fields, below: below)
  }

  private func change(
    _ method: String, _ object: KubeObject, _ doing: String, type: String, _ fields: JSON, below: String? = nil,
    query: KeyValuePairs<String, String?> = [:]
  ) async throws -> KubeObject {
    let path = try await path(object.kind, object.name, in: object.namespace, below: below, query)
    return KubeObject(
      try await json(
        Request(method: method, path: path, headers: ["Content-Type: \(type)"], body: Array(fields.text.utf8)), doing))
  }

  /// Deletes an object; what it owns follows in the background.
  ///
  /// - Parameters:
  ///   - uid: deletes it only while it is this very one, and not another of the same name.
  ///   - resourceVersion: deletes it only if nobody has changed it since.
  /// - Returns: false when there is none.
  /// - Throws: `Conflict` when it is not the one that is meant.
  @discardableResult
  package func delete(
    _ kind: KubeKind, _ name: String, in namespace: String? = nil, uid: String? = nil, resourceVersion: String? = nil
  ) async throws -> Bool {
    var options: JSON = ["apiVersion": "v1", "kind": "DeleteOptions", "propagationPolicy": "Background"]
    options.preconditions.uid = uid.map { .string($0) } ?? .null
    options.preconditions.resourceVersion = resourceVersion.map { .string($0) } ?? .null
    let path = try await path(kind, name, in: namespace)
    do {
      _ = try await send(
        Request(
          method: "DELETE", path: path, headers: ["Content-Type: application/json"], body: Array(options.text.utf8)),
        "deleting \(KubeObject.description(kind, name, namespace))")
      return true
    } catch let error as EaselError where error.is(.notFound) {
      return false
    }
  }

  /// Asks a pod to leave its node, as draining does.
  ///
  /// - Throws: `DisruptionBudget` with the budget's reason when too few would be left.
  package func evict(pod name: String, in namespace: String? = nil) async throws {
    let eviction = try await resource(.pod, below: "pods/eviction").kind
    let body = KubeObject(eviction, name, in: namespace ?? self.namespace)
    _ = try await send(
      Request(
        method: "POST", path: try await path(.pod, name, in: namespace, below: "eviction"),
        headers: ["Content-Type: application/json"], body: Array(body.json.text.utf8)),
      "evicting \(KubeObject.description(.pod, name, namespace))")
  }
}
