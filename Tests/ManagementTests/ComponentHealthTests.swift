import EaselKube
import EaselModel
import SimulatedClusterAPI
import Testing

@testable import EaselManagement

/// What `diagnose` finds in a cluster whose nodes are all Ready. The API server is SIMULATED.
@Suite struct ComponentHealthTests {
  private static let slice = KubeKind("discovery.k8s.io/v1", "EndpointSlice")

  private func lease(_ name: String, secondsAgo: Double) -> KubeObject {
    KubeObject(
      .lease, name, in: "kube-system", ["spec": ["renewTime": "\(Timestamp.wallClock().adding(seconds: -secondsAgo))"]])
  }

  private func dns(isReady: Bool) -> KubeObject {
    KubeObject(
      Self.slice, "kube-dns-1", in: "kube-system",
      ["metadata": ["labels": ["k8s-app": "kube-dns"]], "endpoints": [["conditions": ["ready": .bool(isReady)]]]])
  }

  @Test func `a stalled scheduler, refused writes and DNS without endpoints are findings until they are repaired`()
    async throws
  {
    let sky = try await PivotedCluster()
    let tasks = try await sky.start()
    defer { for task in tasks { task.cancel() } }
    try await waitUntil("its node is Ready") { try await sky.site.poll().nodes.first?.ready == true }
    try await waitUntil("its machine runs") { sky.server.objects(.machine).first?.status.phase == "Running" }
    // A lease from the future stays fresh however long the test waits for a processor.
    try await sky.objects.update([
      lease("kube-controller-manager", secondsAgo: -3600), lease("kube-scheduler", secondsAgo: 300),
      dns(isReady: false),
    ])
    let stalled = try await sky.site.diagnose()
    #expect(
      stalled.contains("kube-scheduler has not renewed its lease") && stalled.contains("cluster DNS is down"),
      "\(stalled)")
    #expect(try !stalled.contains("kube-controller-manager") && sky.site.cluster.status.phase == .failed)

    try await sky.objects.update([lease("kube-scheduler", secondsAgo: -3600), dns(isReady: true)])
    sky.server.meddle { $0.hasPrefix("PATCH") ? .refused(403) : .none }
    let refused = try await sky.site.diagnose()
    #expect(refused.contains("a dry-run write fails") && !refused.contains("DNS"), "\(refused)")

    sky.server.meddle { _ in .none }
    let repaired = try await sky.site.diagnose()
    #expect(try sky.site.cluster.status.phase == .running, "\(repaired)")
    #expect(sky.server.objects(.configMap).isEmpty)
  }
}
