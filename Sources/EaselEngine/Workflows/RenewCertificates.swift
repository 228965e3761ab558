package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let renewCertificates = Operation.Verb("renew-certificates")
}

extension Workflow {
  /// One control plane after another, so that the others go on serving.
  static let renewCertificates = Workflow(
    repair: WorkflowCommand(
      .renewCertificates,
      summary: "Renew the certificates of control planes and kubelets, also after they have expired",
      action: WorkflowAction(
        key: "N", label: "Renew the certificates", title: "Renew the certificates of {1}", confirm: "Renew")),
    phase: { $0.cluster?.status.conditions["CertificatesValid"]?.status == .no ? nil : .running }, admit: { _ in },
    steps: [
      .renewCertificates,
      .renewKubeletCertificates,
      .waitReady,
    ])
}

extension WorkflowStep {
  fileprivate static let renewCertificates = WorkflowStep(
    "renew-certificates", "Renew certificates, one control plane after another",
    items: { state in state.servingControlPlanes.filter { state.takesPart($0, in: "renew") }.map { Item.machine($0) } },
    // With expired certificates they do not talk to each other: each waits for all others.
    lane: { state, _ in state.hasExpiredCertificates ? .unlimited : .serial },
    [
      Stage(
        name: "renew", title: "renewing the certificates",
        skip: .item("its certificates stay unchanged and expire as before"),
        isDone: { state, item in state.succeeded(item: item.name, stage: "renew") },
        gate: { state, item in
          if let block = state.hostGate(item, needsOperator: true) { return block }
          guard state.observation(after: state.operation?.status.startedAt ?? .zero) != nil else {
            return .waiting("reading the certificates first")
          }
          // Where they have ended, the API answers nobody: it cannot be asked for the other members, and there is nothing to lose.
          if state.hasExpiredCertificates { return nil }
          return state[item].flatMap { state.hasExpiredCertificate($0) ? nil : state.mayRestart($0) }
        },
        act: { state, item in state.onOwnHost(.renewCertificates, item) })
    ])

  fileprivate static let renewKubeletCertificates = WorkflowStep(
    "renew-kubelet-certificates", "Renew the certificates of the workers", isParallel: true,
    machines: { state in state.earlierMembers.filter { !$0.isControlPlane && state.takesPart($0, in: "renew-kubelet") }
    },
    [
      .task("renew-kubelet", "renewing the certificates", skip: .item("its certificates stay unchanged")) {
        state, machine in
        JoinSecrets.missing(for: machine, in: state).map(Act.blocked)
          ?? state.request(
            .renewKubeletCertificate, NoInput(), on: machine, secrets: JoinSecrets.stored(for: machine, in: state))
      }
    ])
}

extension DecisionState {
  /// On so many control planes that the others have no quorum, or no API.
  fileprivate var hasExpiredCertificates: Bool {
    cluster?.status.observed?.apiHealthy == false && standingControlPlanes.contains(where: hasExpiredCertificate)
  }
}
