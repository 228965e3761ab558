package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let renewKeys = Operation.Verb("renew-keys")
}

extension Workflow {
  /// Every API server can read with the new key before one writes with it, so no machine can be skipped. It can end at any point
  /// without a loss, as it removes no key.
  static let renewKeys = Workflow(
    repair: WorkflowCommand(
      .renewKeys, summary: "Encrypt the Secrets of a cluster with a new key; older backups still restore",
      action: WorkflowAction(label: "Renew the key for Secrets", title: "Renew the key of {1}", confirm: "Renew")),
    phase: { _ in .running }, admit: { try $0.admitKeyRenewal() },
    steps: [
      round(.create, "Create a new key") { $0.prefix(1) },
      round(.receive, "Give it to the other control planes") { $0.dropFirst() },
      round(.use, "Write with it, one control plane after another") { $0[...] },
      round(.rewrite, "Store every Secret again") { $0.prefix(1) },
      .waitReady,
      .checkWorkloads,
    ])

  private static func round(
    _ round: KeyInput.Round, _ title: String, on choose: @escaping @Sendable ([Machine]) -> ArraySlice<Machine>
  ) -> WorkflowStep {
    let name = "\(round.rawValue)-key"
    let stage = Stage.task(name, "renewing the key") { state, machine in
      let input = KeyInput(name: "key-\(state.operation?.spec.requestedAt.milliseconds ?? 0)", round: round)
      let secrets = round == .receive ? state.nodeSettings.joinSecrets(for: .controlPlane) : []
      return state.request(.renewKey, input, on: machine, secrets: secrets.map(machine.spec.cluster.secret))
    }
    return WorkflowStep(name, title, machines: { Array(choose($0.joinedMachines.filter(\.isControlPlane))) }, [stage])
  }
}

extension RepairRequest {
  fileprivate mutating func admitKeyRenewal() throws {
    guard cluster.spec.settings.encryptSecrets == true else {
      throw EaselError(
        .refused, .invalidArgument, "Easel does not encrypt the Secrets of cluster \(name)",
        advice: "set spec.settings.encryptSecrets to true in its definition")
    }
    let observed = try observation()
    if let obstacle = controlPlanes.lazy.compactMap({ [self] in obstacleToKeyRenewal(on: $0, observed) }).first {
      throw EaselError(
        .refused, .dataAtRisk, "every API server must restart with the new key, but \(obstacle)",
        advice: "see: \(easel: "diagnose \(name)")")
    }
    repair.consequences.append("earlier keys stay on the control planes, only to read older backups")
  }

  private func obstacleToKeyRenewal(on machine: Machine, _ observed: ClusterObservation) -> String? {
    let node = machine.spec.nodeName
    guard let probe = observed.probe(of: node), probe.isServing, !hasFailed(machine) else {
      return "\(node) has failed"
    }
    guard host(of: machine)?.comparesItems(in: rules.site.site) == true else {
      return "the agent on \(node) is of an earlier release"
    }
    guard rules.site.site.spec.simulation != nil || probe.encryptionFile == NodeSettings.encryptionFile else {
      return "that of \(node) does not read \(NodeSettings.encryptionFile)"
    }
    if let secret = observed.unreadableSecret { return secret.text }
    let defects = observed.defects(.unusable) + observed.defects(.changed, .missing, .lost).filter(\.isEssential)
    return defects.first { $0.node == node && $0.subject.hasPrefix("/etc/kubernetes/") }?.sentence
  }
}
