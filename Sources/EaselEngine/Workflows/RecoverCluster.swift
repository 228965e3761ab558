package import EaselModel

extension Operation.Verb {
  package static let recoverCluster = Operation.Verb("recover-cluster")
}

extension Workflow {
  static let recoverCluster = Workflow(
    repair: WorkflowCommand(
      .recoverCluster, summary: "After a loss of quorum, start etcd over from the survivor with the newest data",
      role: .operator,
      confirmation: .typedName,
      action: WorkflowAction(
        key: "V", label: "Recover from a loss of quorum", title: "Recover {1}", confirm: "Recover"), supersedes: true),
    changes: .members, phase: { _ in .provisioning }, admit: { try $0.admitRecovery() }, steps: .rebuild)
}
