import EaselKube
import EaselModel

/// Whether the first node of a cluster can run Cluster API's pods.
package enum NodeReadiness {
  /// What is missing; nil if one node is ready.
  ///
  /// - Parameter cloudProvider: the one that must initialize nodes; nil where none must.
  package static func problem(_ nodes: [KubeObject], cloudProvider: String?) -> String? {
    let problems = nodes.map { problem($0, cloudProvider) }
    return problems.contains(nil) ? nil : problems.first ?? "no node has registered"
  }

  private static func problem(_ node: KubeObject, _ cloudProvider: String?) -> String? {
    if let cloudProvider {
      let isTainted =
        node.spec.taints.array?.contains { $0.key == "node.cloudprovider.kubernetes.io/uninitialized" } == true
      if isTainted || node.spec.providerID == .null {
        return
          "node \(node.name) \(isTainted ? "has the taint uninitialized" : "has no provider ID") until \(cloudProvider) works"
      }
    }
    let ready = node.conditions.first { $0.type == "Ready" }
    return ready?.status == "True"
      ? nil : "node \(node.name) is not Ready" + (ready?.message.string.map { ": \($0)" } ?? "")
  }
}
