package import EaselModel

extension Operation.Verb {
  package static let resetHost = Operation.Verb("reset-host")
}

extension Workflow {
  /// For a free host that holds what a cluster left on it.
  static let resetHost = Workflow(
    .resetHost,
    permanent: { operation, _, _ in
      let name = operation.spec.target.name
      return [
        "all cluster data on \(name) is lost: etcd data, keys, containers, images, volumes below /var/lib/kubelet",
        "a cluster elsewhere that still has \(name) as a member loses it",
      ]
    },
    steps: [.resetFreeHost])
}
