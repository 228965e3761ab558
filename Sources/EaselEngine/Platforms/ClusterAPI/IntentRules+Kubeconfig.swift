internal import EaselModel

extension IntentRules {
  /// Also during an operation, which may be waiting for it.
  func setKubeconfig(of name: String) throws -> Admitted {
    var cluster = try cluster(name)
    guard cluster.spec.has(.clusterAPI), !isSimulated else {
      throw EaselError(
        .refused, .notApplicable, "only a real cluster in controller mode takes a kubeconfig",
        advice: "for a cluster on hosts, use: \(easel: "renew certificates \(name)")")
    }
    cluster.status.pollRequestedAt = now
    var admitted = nothing(ObjectReference(cluster), "set-kubeconfig", "the kubeconfig of cluster \(name) was replaced")
    admitted.writes = [Record(cluster)]
    return admitted
  }
}
