package import EaselModel

/// The labels and taints that Easel and kubeadm give a node. A kubelet that registers again does not restore them.
package struct NodeMarks: Sendable, Hashable {
  static let socketAnnotation = "kubeadm.alpha.kubernetes.io/cri-socket"
  /// Operators remove it to let a load balancer use the control planes, so a poll does not ask for it.
  private static let balancerLabel = "node.kubernetes.io/exclude-from-external-load-balancers"

  package let labels: [String: String]
  package let taints: [Cluster.Taint]
  private let needsSocket: Bool

  /// - Parameter pool: nil for a control plane.
  package init(role: Machine.Role, pool: Cluster.Pool?, isSchedulable: Bool, version: KubernetesVersion) {
    let rules = KubeadmRules(version: version)
    needsSocket = rules.readsSocketFromNode
    guard role == .controlPlane else {
      (labels, taints) = (pool?.labels ?? [:], pool?.taints ?? [])
      return
    }
    labels = ["node-role.kubernetes.io/control-plane": "", Self.balancerLabel: ""]
    taints =
      isSchedulable ? [] : rules.controlPlaneTaints.map { Cluster.Taint(key: $0, value: nil, effect: .noSchedule) }
  }

  /// In the form in which the agent lists them.
  var required: [String] {
    labels.filter { $0.key != Self.balancerLabel }.map { "label \($0)=\($1)" }.sorted()
      + taints.map { "taint \(KubeadmPlan.taintText($0))" }
      + (needsSocket ? ["annotation \(Self.socketAnnotation)"] : [])
  }
}
