package import EaselModel

/// What runs in a cluster, as its API server has reported it. It is never stored.
package struct Workloads: Codable, Sendable, Hashable {
  /// A PersistentVolumeClaim.
  package struct Claim: Codable, Sendable, Hashable {
    package var namespace: String
    package var name: String
    /// `Pending`, `Bound` or `Lost`.
    package var status: String
    package var size: String
    package var storageClass: String

    package init(_ claim: JSON) {
      (namespace, name) = (claim.metadata.namespace.string ?? "", claim.metadata.name.string ?? "")
      (status, storageClass) = (claim.status.phase.string ?? "Pending", claim.spec.storageClassName.string ?? "")
      size = claim.status.capacity.storage.string ?? claim.spec.resources.requests.storage.string ?? ""
    }
  }

  /// A Kubernetes event of the type Warning.
  package struct Warning: Codable, Sendable, Hashable {
    /// Namespace, kind and name are those of the object that it is about.
    package var namespace: String
    package var kind: String
    package var name: String
    package var reason: String
    package var message: String
    package var count: Int
    package var lastAt: Timestamp

    package init(_ event: JSON) {
      let object = event.involvedObject
      (namespace, kind, name) = (object.namespace.string ?? "", object.kind.string ?? "", object.name.string ?? "")
      (reason, message) = (event.reason.string ?? "", String((event.message.string ?? "").prefix(1000)))
      count = event.series["count"].int ?? event["count"].int ?? 1
      lastAt =
        event.series.lastObservedTime.time ?? event.lastTimestamp.time ?? event.eventTime.time ?? event.metadata
        .creationTimestamp.time ?? .zero
    }
  }

  /// Changes whenever anything else here does.
  package var version: Int
  /// Failing ones first, then by namespace and name.
  package var pods: [Pod]
  /// Those that are not bound first.
  package var claims: [Claim]
  /// Newest first.
  package var warnings: [Warning]

  package init(version: Int, pods: [Pod], claims: [Claim], warnings: [Warning], at now: Timestamp) {
    self.version = version
    self.pods = pods.map { (rank: $0.isFailing(at: now) ? 0 : 1, pod: $0) }
      .sorted { ($0.rank, $0.pod.namespace, $0.pod.name) < ($1.rank, $1.pod.namespace, $1.pod.name) }.map(\.pod)
    self.claims = claims.sorted {
      ($0.status == "Bound" ? 1 : 0, $0.namespace, $0.name) < ($1.status == "Bound" ? 1 : 0, $1.namespace, $1.name)
    }
    self.warnings = warnings.sorted { ($1.lastAt, $0.name, $0.reason) < ($0.lastAt, $1.name, $1.reason) }
  }
}
