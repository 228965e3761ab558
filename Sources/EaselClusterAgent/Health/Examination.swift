import EaselKube
import EaselModel

/// Finds the reason why an object is not healthy in what belongs to it: its pods, their events, its storage class, its service.
struct Examination {
  let cluster: KubeClient

  func health(of place: Place, _ health: Health) async throws -> Health {
    switch place.kind.name {
    case "Deployment", "DaemonSet", "StatefulSet", "Job":
      guard let reason = try await podProblem(of: place) else { return health }
      if case .failed = health { return .failed(reason) }
      return .waiting(reason)
    case "PersistentVolumeClaim": return try await isBoundLater(place) ? .healthy : health
    case "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration": return try await webhooks(of: place)
    case "CustomResourceDefinition" where health == .healthy:
      if try await cluster.serves(resource: place.name) { return .healthy }
      return Health(try await cluster.get(place.kind, place.name))
    default: return health
    }
  }

  /// Webhooks, API services and custom resources wait for pods, so the workloads come first.
  static func causesFirst(_ places: some Sequence<Place>) -> [Place] {
    let workloads = ["Deployment", "DaemonSet", "StatefulSet", "Job", "Pod"]
    let sorted = places.sorted()
    return sorted.filter { workloads.contains($0.kind.name) } + sorted.filter { !workloads.contains($0.kind.name) }
  }

  /// Kinds whose watched fields do not tell whether they work.
  static func isNeeded(for kind: KubeKind) -> Bool {
    kind == .customResourceDefinition || kind.name.hasSuffix("WebhookConfiguration")
  }

  private func podProblem(of place: Place) async throws -> String? {
    let selector = try await cluster.get(place.kind, place.name, in: place.namespace).spec.selector
    let labels = (selector.matchLabels.object ?? [:]).sorted { $0.key < $1.key }
      .map { "\($0.key)=\($0.value.string ?? "")" }
    guard !labels.isEmpty else { return nil }
    for try await pod in cluster.list(.pod, in: place.namespace, labels: labels.joined(separator: ",")) {
      guard var problem = PodProblem(pod) else { continue }
      if problem.isUnexplained { problem.message = try await pullFailure(of: pod) }
      return problem.description
    }
    return nil
  }

  private func pullFailure(of pod: KubeObject) async throws -> String? {
    let events = try await cluster.list(
      KubeKind("v1", "Event"), in: pod.namespace, fields: "involvedObject.uid=\(pod.uid),reason=Failed"
    ).objects
    return events.lazy.compactMap { event in
      event.message.string.flatMap { $0.hasPrefix("Error:") ? nil : PodProblem.cause(of: $0) }
    }.first
  }

  /// Some claims get their volume with the first pod that uses them.
  private func isBoundLater(_ place: Place) async throws -> Bool {
    let claim = try await cluster.get(place.kind, place.name, in: place.namespace)
    guard let name = claim.spec.storageClassName.string, !name.isEmpty else { return false }
    let storage = try? await cluster.get(KubeKind("storage.k8s.io/v1", "StorageClass"), name)
    return storage?.volumeBindingMode == "WaitForFirstConsumer"
  }

  /// A webhook without a running server refuses or delays what others do.
  private func webhooks(of place: Place) async throws -> Health {
    guard let service = try await unservedServices(of: place).first else { return .healthy }
    return .waiting("no pod serves \(service.namespace ?? "")/\(service.name)")
  }

  /// The services without ready pods that a webhook configuration or an API service sends requests to.
  func unservedServices(of place: Place) async throws -> [Place] {
    let object = try await cluster.get(place.kind, place.name)
    let references: [JSON] = object.webhooks.array?.map(\.clientConfig.service) ?? [object.spec.service]
    var unserved: [Place] = []
    for reference in references {
      guard let name = reference.name.string else { continue }
      let service = Place(KubeKind("v1", "Service"), name, in: reference.namespace.string ?? "default")
      if unserved.contains(service) { continue }
      let endpoints = try? await cluster.get(KubeKind("v1", "Endpoints"), name, in: service.namespace)
      if endpoints?.subsets.array?.contains(where: { $0.addresses.array?.isEmpty == false }) != true {
        unserved.append(service)
      }
    }
    return unserved
  }
}
