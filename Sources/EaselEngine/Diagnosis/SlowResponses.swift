internal import EaselModel

/// The requests of the last poll and check that the API server has not answered in time. They do not show that pods fail.
struct SlowResponses {
  /// The words of the agent, of the API server and of etcd.
  private static let timeouts = [
    "the API server did not respond in time", "it did not respond within", "responds too slowly",
    "request did not complete",
    "request timed out", "Too many requests",
  ]

  /// The poll's trial write.
  let write: Defect?
  /// Why the check has not started its pods.
  let check: String?
  let inspection: String?

  init(_ cluster: Cluster, _ observed: ClusterObservation) {
    // The API server waits for a dead webhook, and then fails.
    let isExplained = !observed.defects(.deadWebhook).isEmpty
    func timeout(_ message: String?) -> String? {
      message.flatMap { text in !isExplained && Self.timeouts.contains { text.contains($0) } ? text : nil }
    }
    let failure = cluster.status.check?.failures.first?.message
    write = observed.defects(.writeRefused).first { timeout($0.detail) != nil }
    check = failure?.hasPrefix("the test pods could not be created") == true ? timeout(failure) : nil
    inspection = timeout(observed.inspectionError)
  }
}
