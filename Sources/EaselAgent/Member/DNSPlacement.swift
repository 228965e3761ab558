import EaselModel
import Glibc

/// Whether all pods of CoreDNS run on one node, although another node could run one.
///
/// They start before any other node has joined, and Kubernetes moves no running pod. kubeadm's Deployment prefers different nodes, so
/// the successor of a deleted pod goes elsewhere. A rolling restart could put both successors on the same other node.
struct DNSPlacement {
  private static let podsPath = "/api/v1/namespaces/kube-system/pods"

  let node: String
  let otherNode: String
  /// A pod that is not ready, if there is one.
  let podToMove: String

  /// - Parameter nodes: called only if the pods share a node.
  init?(pods: [JSON], nodes: () throws -> [JSON]) rethrows {
    let live = pods.filter {
      $0.metadata.deletionTimestamp == .null && !["Failed", "Succeeded"].contains($0.status.phase.orEmpty)
    }
    guard live.count > 1, let pod = live.first(where: { $0.condition("Ready").status != "True" }) ?? live.last,
      let node = pod.spec.nodeName.string, live.allSatisfy({ $0.spec.nodeName == pod.spec.nodeName }),
      let other = try nodes().first(where: { $0.metadata.name.orEmpty != node && Self.accepts($0, pod) })
    else { return nil }
    self.node = node
    otherNode = other.metadata.name.orEmpty
    podToMove = pod.metadata.name.orEmpty
  }

  var defect: Defect { Defect(.onOneNode, "CoreDNS", on: node, detail: "\(otherNode) could run one of them") }

  /// Deletes one pod if that spreads them, and does not wait for its successor.
  static func spread(_ api: APIClient) throws -> [String] {
    let pods = try api.list("\(podsPath)?labelSelector=k8s-app%3Dkube-dns")
    guard let placement = try DNSPlacement(pods: pods, nodes: { try settledNodes(api) }) else { return [] }
    if let edit = try ObjectBaseline(api).defects().first(where: { $0.subject.hasSuffix("/coredns") }) {
      return ["no pod of CoreDNS was moved, as its successor might not start: \(edit.text)"]
    }
    try api.request("DELETE", "\(podsPath)/\(placement.podToMove)").value()
    return ["deleted the pod \(placement.podToMove), as all pods of CoreDNS ran on \(placement.node)"]
  }

  /// A node keeps the taint `not-ready` for a few seconds after it has become Ready.
  private static func settledNodes(_ api: APIClient) throws -> [JSON] {
    var nodes = try api.list("/api/v1/nodes")
    for _ in 0..<20 where nodes.contains(where: isBecomingReady) {
      usleep(500_000)
      nodes = try api.list("/api/v1/nodes")
    }
    return nodes
  }

  private static func isBecomingReady(_ node: JSON) -> Bool {
    node.condition("Ready").status == "True"
      && (node.spec.taints.array ?? []).contains { $0.key == "node.kubernetes.io/not-ready" }
  }

  /// Even the effect PreferNoSchedule outweighs the preference for different nodes. A person's node affinity is not judged.
  private static func accepts(_ node: JSON, _ pod: JSON) -> Bool {
    let tolerations = pod.spec.tolerations.array ?? []
    let isTolerated = (node.spec.taints.array ?? []).allSatisfy { taint in
      tolerations.contains { tolerates($0, taint) }
    }
    let isSelected = (pod.spec.nodeSelector.object ?? [:]).allSatisfy { node.metadata.labels[$0.key] == $0.value }
    return node.condition("Ready").status == "True" && node.spec.unschedulable != true && isTolerated && isSelected
      && pod.spec.affinity.nodeAffinity == .null
  }

  private static func tolerates(_ toleration: JSON, _ taint: JSON) -> Bool {
    let hasValue = toleration["operator"] == "Exists" || toleration["value"].orEmpty == taint["value"].orEmpty
    return hasValue && ["key", "effect"].allSatisfy { ["", taint[$0].orEmpty].contains(toleration[$0].orEmpty) }
  }
}
