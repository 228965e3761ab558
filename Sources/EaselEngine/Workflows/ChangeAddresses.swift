package import EaselModel

extension Operation.Verb {
  package static let changeAddresses = Operation.Verb("change-addresses")
}

extension Workflow {
  /// A control plane joins etcd again under its new address. If a majority has moved, etcd starts over from the newest data.
  static let changeAddresses = Workflow(
    .changeAddresses, permanent: consequences, steps: [.safeguard] + [WorkflowStep].rebuild)
}
