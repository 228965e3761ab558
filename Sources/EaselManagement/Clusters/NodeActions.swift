import EaselKube
import EaselModel

/// Cordons and drains nodes through a cluster's API.
package struct NodeActions: Sendable {
  let cluster: KubeClient

  package init(in cluster: KubeClient) { self.cluster = cluster }

  package func setSchedulable(_ isSchedulable: Bool, _ node: String) async throws {
    try await cluster.patch(.node, node, ["spec": ["unschedulable": isSchedulable ? .null : true]])
  }

  /// Evicts a node's pods, and waits until they are gone. Those of DaemonSets stay, as with kubectl.
  ///
  /// - Returns: what is left when the time is over; nil if nothing is.
  package func drain(_ node: String, seconds: Double, report: @Sendable (String) -> Void) async throws -> String? {
    let end = ContinuousClock.now + .seconds(seconds)
    var last = ""
    while true {
      let pods = try await cluster.list(.pod, fields: "spec.nodeName=\(node)").objects.filter(\.leavesWithDrain)
      guard let first = pods.first else { return nil }
      var message = "\(pods.count) pods left, such as \(first)"
      for pod in pods where !pod.isBeingDeleted {
        do { try await cluster.evict(pod: pod.name, in: pod.namespace) } catch let error as EaselError {
          guard error.is(.disruptionBudget, .tooManyRequests) else {
            if error.is(.notFound) { continue }
            throw error
          }
          message = error.message
        }
      }
      if message != last { report(message) }
      last = message
      guard ContinuousClock.now < end else { return message }
      try await Task.sleep(for: .seconds(2))
    }
  }
}

extension KubeObject {
  /// Not those that have ended, nor those that the kubelet itself or a DaemonSet would start again.
  fileprivate var leavesWithDrain: Bool {
    if ["Succeeded", "Failed"].contains(json.status.phase) { return false }
    if json.metadata.annotations["kubernetes.io/config.mirror"] != .null { return false }
    return !owners.contains { $0.kind == "DaemonSet" }
  }
}
