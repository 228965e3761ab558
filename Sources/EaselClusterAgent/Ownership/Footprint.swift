import EaselKube
import EaselModel
import EaselYAML

/// Some objects of a layer, and what they depend on. API versions make no difference.
struct Footprint: Sendable {
  private struct Pods: Sendable {
    var namespace: String?
    var labels: JSON
  }

  private var objects: Set<Place> = []
  private var dependencies: Set<Dependency> = []
  private var pods: [Pods] = []

  init(namespace: String? = nil) { if let namespace { dependencies = [.namespace(namespace)] } }

  mutating func add(_ place: Place, storage: [Dependency] = []) {
    objects.insert(place.withoutVersion)
    dependencies.formUnion(storage + [.definition("\(place.kind.group)/\(place.kind.name)")])
    if let namespace = place.namespace { dependencies.insert(.namespace(namespace)) }
  }

  /// Adds an object of a layer that is not installed. Its kind may not exist yet, so it counts with and without a namespace.
  mutating func add(planned object: KubeObject, defaultNamespace: String) {
    var object = object
    object.metadata.namespace = .string(object.namespace ?? defaultNamespace)
    add(Place(object), storage: Dependency.storage(of: object))
    add(Place(object.kind, object.name))
    guard let path = object.json.podSpecPath else { return }
    let template: JSON = path.dropLast().reduce(object.json) { $0[$1] }
    pods.append(Pods(namespace: object.namespace, labels: template.metadata.labels))
  }

  func contains(_ place: Place) -> Bool { objects.contains(place.withoutVersion) }

  func depends(onAny others: [Dependency]) -> Bool { others.contains(where: dependencies.contains) }

  /// Whether a planned workload has pods that a service's selector matches.
  func hasPods(matching selector: [String: JSON], in namespace: String?) -> Bool {
    !selector.isEmpty
      && pods.contains { pod in pod.namespace == namespace && selector.allSatisfy { pod.labels[$0.key] == $0.value } }
  }
}
