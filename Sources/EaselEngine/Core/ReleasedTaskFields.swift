internal import EaselModel

/// The fields that Easel 0.1 printed in `spec.context` of every task, used or not. They are written for scripts; nothing reads
/// them, and none is added.
enum ReleasedTaskFields {
  struct OnHost: TaskData {
    private var isFirst = false
    private let subject: TaskContext.Member?
    private let labels: [String: String]
    private let taints: [Cluster.Taint]
    private let drainTimeoutSeconds: Int

    init(pool: Cluster.Pool? = nil, subject: TaskContext.Member? = nil) {
      (self.subject, labels, taints) = (subject, pool?.labels ?? [:], pool?.taints ?? [])
      drainTimeoutSeconds = pool?.rollout.drainTimeoutSeconds ?? 300
    }
  }

  static func throughAPI(of cluster: Cluster) -> TaskValue {
    let context = TaskContext(
      clusterName: cluster.name, clusterUID: cluster.uid, distribution: "", version: cluster.spec.kubernetesVersion,
      endpoint: cluster.endpointOrDefault, clusterPodCIDR: cluster.spec.network.podCIDR,
      serviceCIDR: cluster.spec.network.serviceCIDR,
      member: TaskContext.Member(nodeName: "", address: "", podCIDR: "", role: .controlPlane), endpointAddress: "")
    return TaskValue(context, extra: OnHost())
  }
}
