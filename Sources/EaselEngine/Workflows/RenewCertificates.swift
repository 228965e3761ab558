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
      summary: "Renew the certificates of control planes and kubelets, also after they have expired", role: .operator,
      action: WorkflowAction(
        label: "Renew the certificates", title: "Renew the certificates of {1}", confirm: "Renew")),
    // The restarts of a healthy cluster's components are no failure.
    phase: {
      $0.repair?.stillFailing != nil || $0.joinedMachines.contains(where: $0.hasExpiredCertificate) ? nil : .running
    },
    admit: { $0.admitRenewal() },
    steps: [
      .safeguard,
      .renewCertificates,
      .renewKubeletCertificates,
      .waitReady,
      .checkWorkloads,
    ])
}

extension WorkflowStep {
  fileprivate static let renewCertificates = WorkflowStep(
    "renew-certificates", "Renew certificates, one control plane after another",
    items: { state in state.servingControlPlanes.filter { state.renews($0, in: "renew") }.map { Item.machine($0) } },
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
    ]
  ).disruptive(minutes: 5)

  fileprivate static let renewKubeletCertificates = WorkflowStep(
    "renew-kubelet-certificates", "Renew the certificates of the workers", isParallel: true,
    machines: { state in state.earlierMembers.filter { !$0.isControlPlane && state.renews($0, in: "renew-kubelet") }
    },
    [
      .task("renew-kubelet", "renewing the certificates", skip: .item("its certificates stay unchanged")) {
        state, machine in
        JoinSecrets.missing(for: machine, in: state).map(Act.blocked)
          ?? state.request(
            .renewKubeletCertificate, NoInput(), on: machine, secrets: JoinSecrets.stored(for: machine, in: state))
      }
    ]
  ).disruptive(minutes: 5)
}

extension RepairRequest {
  /// Beside a failed control plane, the healthy ones cannot restart without losing the quorum. What has expired cannot wait for that.
  fileprivate mutating func admitRenewal() {
    let nodes = cluster.status.observed?.nodesWithExpiredCertificates(at: rules.now) ?? []
    let expired = machines.filter { nodes.contains($0.spec.nodeName) }.map(\.name)
    markRepaired(expired)
    guard !expired.isEmpty, cluster.status.observed?.apiHealthy == true,
      let failed = controlPlanes.first(where: { hasFailed($0) && !isHealthyMember($0) })
    else { return }
    repair[.renewCertificates] = expired
    repair.consequences.append(
      "only the certificates of \(rules.list(expired)) are renewed, as \(failed.name) has failed; renew the others after its repair"
    )
  }
}

extension DecisionState {
  fileprivate func renews(_ machine: Machine, in stage: String) -> Bool {
    let chosen = repair?[.renewCertificates] ?? []
    return (chosen.isEmpty || chosen.contains(machine.name)) && takesPart(machine, in: stage)
  }

  /// On so many control planes that the others have no quorum, or no API.
  fileprivate var hasExpiredCertificates: Bool {
    cluster?.status.observed?.apiHealthy == false && standingControlPlanes.contains(where: hasExpiredCertificate)
  }
}
