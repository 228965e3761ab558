package import EaselModel

extension TaskVerb {
  /// Bring a control plane's etcd to the patch release that the next Kubernetes minor needs, unless it has that.
  package static let stepEtcd = TaskVerb("step-etcd")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let stepEtcd = TaskDefinition(
    .stepEtcd, words: "update etcd, if it is too old, on", impact: .servicesRestart, timeLimitSeconds: 1500,
    simulation: Simulation((15, 5)),
    plan: Plan(title: { "prepare the etcd of \($0.here) for \($0.version)" }, steps: { $0.stepEtcd() }),
    pause: { item, planes in
      planes < 3 ? (20, "the API is unavailable for about 20 s if etcd restarts on \(item)") : nil
    })
}
