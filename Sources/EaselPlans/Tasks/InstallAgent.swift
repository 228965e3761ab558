package import EaselModel

extension TaskVerb {
  /// Install the agent in the cluster, with the definition that it keeps. Runs on a control-plane host.
  package static let installAgent = TaskVerb("install-agent")
}

extension TaskDefinition<AgentInput, NoResult> {
  package static let installAgent = TaskDefinition(
    .installAgent, words: "install the agent in", impact: .none, timeLimitSeconds: 1800,
    simulation: Simulation((6, 3), parts: ["apply the manifests", "wait for the agent"]),
    plan: Plan(
      title: { context, _ in "install the agent of \(context.clusterName)" }, steps: { try $0.installAgent($1) }),
    succeeded: Self.noteAgent)
}
