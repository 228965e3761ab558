import EaselKube
import EaselModel

/// What a cluster's API shows of whether its scheduler, its controller manager, its writes, its DNS and its providers work.
package struct ComponentHealth: Sendable {
  private static let leaders = ["kube-controller-manager", "kube-scheduler"]
  /// A leader renews its lease every 2 s, and another one takes over after 15 s.
  private static let staleSeconds = 60.0

  package private(set) var controlPlaneProblem: String?
  package private(set) var dns: ClusterObservation.DNS?
  package private(set) var controllers: [ClusterObservation.Controller]?
  private var renewals: [String: Timestamp] = [:]

  /// - Parameter previous: a lease that has advanced since then is healthy, whatever the clock of its holder says.
  package init(
    of client: KubeClient, after previous: ComponentHealth?, readsControllers: Bool = false, expectsAgent: Bool = false
  ) async {
    var problems: [String] = []
    // The site's own clock may be wrong.
    var serverTime: Timestamp?
    do { serverTime = try await Self.dryRun(client).createdAt } catch {
      problems.append("a dry-run write fails: \(EaselError(wrapping: error).message)")
    }
    for lease in (try? await client.list(.lease, in: "kube-system").objects) ?? []
    where Self.leaders.contains(lease.name) {
      renewals[lease.name] = lease.spec.renewTime.string.flatMap { Timestamp($0) } ?? .zero
    }
    // Without any lease, the control plane has just started, or elects no leaders.
    if !renewals.isEmpty {
      problems += Self.leaders.compactMap { leaderProblem($0, previous?.renewals[$0], at: serverTime) }
      dns = try? await Self.dns(client)
    }
    controllers =
      (readsControllers ? try? await client.controllers(expectsAgent: expectsAgent) : nil) ?? previous?.controllers
    controlPlaneProblem = problems.isEmpty ? nil : problems.joined(separator: "; ")
  }

  private func leaderProblem(_ name: String, _ previous: Timestamp?, at now: Timestamp?) -> String? {
    guard let renewed = renewals[name] else { return "\(name) has no leader" }
    guard let now, now.seconds(since: renewed) > Self.staleSeconds, previous ?? renewed == renewed else { return nil }
    return "\(name) has not renewed its lease since \(renewed)"
  }

  /// A webhook that does not respond makes the API server wait for up to 30 s.
  private static func dryRun(_ client: KubeClient) async throws -> KubeObject {
    try await withThrowingTaskGroup(of: KubeObject.self) { group in
      let object = KubeObject(.configMap, "easel-dry-run", in: "kube-system")
      group.addTask { try await client.apply(object, as: "easel", isDryRun: true) }
      group.addTask {
        try await Task.sleep(for: .seconds(15))
        throw EaselError(.failed, .timeout, "the API server has not responded in 15 s")
      }
      defer { group.cancelAll() }
      return try await group.next() ?? object
    }
  }

  private static func dns(_ client: KubeClient) async throws -> ClusterObservation.DNS {
    let slices = try await client.list(
      KubeKind("discovery.k8s.io/v1", "EndpointSlice"), in: "kube-system", labels: "k8s-app=kube-dns"
    ).objects
    // The API defines an absent `ready` as true.
    let ready = slices.flatMap { $0.json.endpoints.array ?? [] }.count { $0["conditions"].ready != false }
    let problem = slices.isEmpty ? "does not exist" : "has no ready endpoint"
    return ClusterObservation.DNS(
      ready: ready, problem: ready > 0 ? nil : "the Service kube-system/kube-dns \(problem)")
  }
}
