package import EaselModel

/// The labels and taints that Easel and kubeadm give a node. A kubelet that registers again does not restore them.
package struct NodeMarks: Sendable, Hashable {
  static let socketAnnotation = "kubeadm.alpha.kubernetes.io/cri-socket"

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
    let role = ["node-role.kubernetes.io/control-plane": ""]
    labels = isSchedulable ? role : role.merging([Cluster.ControlPlane.balancerLabel: ""]) { $1 }
    taints =
      isSchedulable ? [] : rules.controlPlaneTaints.map { Cluster.Taint(key: $0, value: nil, effect: .noSchedule) }
  }

  /// In the form in which the agent lists them. Without the label for load balancers, which operators may remove.
  var required: [String] {
    labels.filter { $0.key != Cluster.ControlPlane.balancerLabel }.map { "label \($0)=\($1)" }.sorted()
      + taints.map { "taint \($0.text)" }
      + (needsSocket ? ["annotation \(Self.socketAnnotation)"] : [])
  }
}
