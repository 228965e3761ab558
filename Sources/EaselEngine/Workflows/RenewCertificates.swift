package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let renewCertificates = Operation.Verb("renew-certificates")
}

extension Workflow {
  /// One control plane after another, so that the others go on serving.
  static let renewCertificates = Workflow(
    WorkflowCommand(
      .renewCertificates, summary: "Renew the certificates issued by kubeadm, one control plane after another",
      action: WorkflowAction(
        key: "N", label: "Renew the certificates", title: "Renew the certificates of {1}", confirm: "Renew")),
    phase: { _ in .running },
    steps: [
      .renewCertificates,
      .waitReady,
    ])
}

extension WorkflowStep {
  fileprivate static let renewCertificates = WorkflowStep(
    "renew-certificates", "Renew certificates, one control plane after another",
    items: { state in state.standingControlPlanes.map { Item.machine($0) } },
    // With expired certificates they do not talk to each other: each waits for all others.
    lane: { state, _ in state.hasExpiredCertificates ? .unlimited : .serial },
    [
      Stage(
        name: "renew", title: "renewing the certificates",
        skip: .item("its certificates stay unchanged and expire as before"),
        isDone: { state, item in state.succeeded(item: item.name, stage: "renew") },
        gate: { state, item in
          if let block = state.hostGate(item, needsOperator: true) { return block }
          // Where they have ended, the API answers nobody: it cannot be asked for the other members, and there is nothing to lose.
          if state.hasExpiredCertificates { return nil }
          return state[item].flatMap { state.mayRestart($0) }
        },
        act: { state, item in state.onOwnHost(.renewCertificates, item) })
    ])
}

extension DecisionState {
  fileprivate var hasExpiredCertificates: Bool { cluster?.status.conditions["CertificatesValid"]?.status == .no }
}
