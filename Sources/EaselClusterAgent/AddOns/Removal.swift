import EaselKube
import EaselModel

/// Deletes objects. `Ownership` decides which.
struct Removal {
  let cluster: KubeClient

  /// - Returns: true if it stays because it holds data, or its chart wants to keep it, such as a generated password.
  func deleteOrKeep(_ place: Place) async throws -> Bool {
    guard let object = try await cluster.labelled(place) else { return false }
    if Retention.holdsData(place.kind) || Retention.isKeptByAnnotation(object) { return true }
    try await delete(place)
    return false
  }

  func delete(_ place: Place) async throws {
    do { try await cluster.delete(place.kind, place.name, in: place.namespace) } catch let error as EaselError
      where error.is(.unknownKind)
    {
      // Its definition is gone, and with it all of its objects.
    }
  }

  /// Deletes definitions, and with them their objects, while the controllers still run that these need for it.
  func delete(definitions: [Place]) async throws {
    for place in definitions { try await delete(place) }
    let end = ContinuousClock.now + .seconds(60)
    for place in definitions {
      while ContinuousClock.now < end, try await cluster.existing(place) != nil {
        try await Task.sleep(for: .seconds(1))
      }
    }
  }

  /// What intercepts requests goes before the pods that answer them, or nothing else could be deleted.
  static func precedes(_ a: Place, _ b: Place) -> Bool {
    (a.kind.needsServer ? 0 : 1, a) < (b.kind.needsServer ? 0 : 1, b)
  }

  /// The claims that StatefulSets have made for their pods. Kubernetes keeps them; they get the layer's label, so that they can be
  /// followed.
  func claims(of places: some Sequence<Place>) async throws -> [Place] {
    var claims: [Place] = []
    for place in places where place.kind == .statefulSet {
      guard let set = try await cluster.labelled(place), set.spec.volumeClaimTemplates.array?.isEmpty == false else {
        continue
      }
      for try await claim in cluster.list(.persistentVolumeClaim, in: place.namespace)
      where set.hasCreated(claim: claim.name) {
        try await cluster.patch(
          claim.kind, claim.name, in: place.namespace,
          ["metadata": ["labels": [Labels.layer: set.metadata.labels[Labels.layer]]]])
        claims.append(Place(claim))
      }
    }
    return claims
  }
}

extension KubeClient {
  func existing(_ place: Place) async throws -> KubeObject? {
    do { return try await get(place.kind, place.name, in: place.namespace) } catch let error as EaselError
      where error.category == .notFound
    { return nil }
  }

  /// Nil also for an object that no layer has been applied to: an inventory lists what a failed installation only meant to adopt.
  func labelled(_ place: Place) async throws -> KubeObject? {
    try await existing(place).flatMap { $0.metadata.labels[Labels.layer] == .null ? nil : $0 }
  }
}

extension KubeKind {
  /// Whether its objects send requests to a service.
  var needsServer: Bool { name.hasSuffix("WebhookConfiguration") || name == "APIService" }
}
