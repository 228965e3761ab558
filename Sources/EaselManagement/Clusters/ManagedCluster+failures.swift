import EaselClusterAPI
import EaselKube
import EaselModel

/// What providers report elsewhere than in the conditions that Cluster API mirrors.
extension ManagedCluster {
  /// A provider repeats its warning at least this often while the cause lasts: controller-runtime's longest backoff is 1,000 s.
  private static let warningSeconds = 1200.0

  struct InfrastructureReport: Sendable {
    /// The failure message, or the newest warning.
    let failure: String?
    /// A Machine gets it only when its infrastructure is ready, which one that fails to start may never be.
    let providerID: String?
  }

  func firstFailure(of owners: [KubeObject]) async -> String? {
    try? await infrastructure(of: owners).values.compactMap(\.failure).min()
  }

  /// Of Clusters and Machines, by their UIDs.
  func infrastructure(of owners: [KubeObject]) async throws -> [String: InfrastructureReport] {
    guard !owners.isEmpty else { return [:] }
    let warnings = try await client.list(KubeKind("v1", "Event"), in: namespace, fields: "type=Warning").objects
    let found = try await inParallel(Array(owners.prefix(10))) { owner -> (String, InfrastructureReport)? in
      let reference = owner.spec.infrastructureRef
      guard
        let kind = try await client.kind(
          named: reference.kind.string ?? "", inGroup: "infrastructure.cluster.x-k8s.io"),
        let object = try await client.find(kind, reference.name.string ?? "", in: namespace)
      else { return nil }
      // A warning from a machine's start says nothing about its deletion.
      let since = owner.metadata.deletionTimestamp.string.flatMap { Timestamp($0) } ?? .zero
      let failure = Self.failure(of: object, warnings: warnings, since: since, at: .wallClock())
      return (owner.uid, InfrastructureReport(failure: failure, providerID: object.spec.providerID.string))
    }
    return Dictionary(uniqueKeysWithValues: found.compactMap(\.self))
  }

  static func failure(of object: KubeObject, warnings: [KubeObject], since: Timestamp = .zero, at now: Timestamp)
    -> String?
  {
    let status = object.status
    if let message = status.failureMessage.string ?? status.deprecated.v1beta1.failureMessage.string {
      return "\(object.kind.name) has failed: \(message.firstLine)"
    }
    func time(_ event: KubeObject) -> Timestamp {
      [event.series.lastObservedTime, event.lastTimestamp, event.metadata.creationTimestamp]
        .compactMap { $0.string.flatMap { Timestamp($0) } }.first ?? .zero
    }
    // By name: providers report on further objects of that name, such as OpenStackServer.
    let own = warnings.filter {
      $0.involvedObject.name == .string(object.name)
        && $0.involvedObject.apiVersion.string?.hasPrefix("infrastructure.") == true
        && time($0) >= max(since, object.createdAt, now.adding(seconds: -warningSeconds))
    }
    return own.max { time($0) < time($1) }?.message.string.map { "\(object.kind.name) warns: \($0.firstLine)" }
  }

  /// Advice for a wait that has lasted too long.
  func logAdvice() async -> String {
    let kind = try? await object()?.spec.infrastructureRef.kind.string
    return ProviderProblem.logAdvice(for: Environment.all.first { $0.infrastructureKind.name == kind })
  }
}
