internal import EaselModel

extension Finding {
  /// Former members that have come back as a cluster of their own; nil if there are none among the hosts.
  static func secondCluster(among hosts: some Sequence<Host>, of cluster: UID? = nil) -> Finding? {
    let serving = hosts.filter {
      $0.status.fence?.isServing == true && (cluster == nil || $0.status.fence?.cluster.uid == cluster)
    }
    guard let first = serving.first, let fence = first.status.fence else { return nil }
    let names = serving.map(\.name)
    let advice: Advice =
      "deletes its part of that cluster, and the changes that were made only there. First copy what you need, with kubectl and /etc/kubernetes/admin.conf on \(first.name)"
    return Finding(
      cause: .secondCluster, severity: .critical, summary: "a second cluster runs on \(names.joined(separator: ", "))",
      evidence: [
        "it was found with a quorum of its own, after it left \(fence.cluster.name)"
          + (fence.since.map { " at \($0)" } ?? ""),
        "the two clusters have different data; Easel has not stopped it",
      ], hosts: names, since: fence.since,
      remedies: [
        Remedy(easel: "host reset \(first.name)", advice, intent: .host(.reset, names: [first.name])),
        Remedy(diagnose: first.name, "check again when the host responds"),
      ])
  }
}
