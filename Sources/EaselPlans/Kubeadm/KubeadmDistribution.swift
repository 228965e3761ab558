package import EaselHostPlan
package import EaselModel

/// Kubernetes by kubeadm.
package struct KubeadmDistribution: Distribution {
  package init() {}

  package var name: String { "kubeadm" }

  package func plan(
    for verb: TaskVerb, context: TaskContext, input: TaskValue, inventory: Inventory?, content: ContentIndex
  ) throws -> HostPlan {
    let type = verb.type
    guard let own = type.plan else {
      throw EaselError(
        .usage, .verbWithoutPlan, "\(verb.rawValue) is done by the transport and has no plan",
        advice: "ask the host's transport for it")
    }
    let plan = try KubeadmPlan(context: context, inventory: inventory, content: content)
    return try own(plan, input)
  }

  package func upgradeChecks(context: TaskContext, inventory: Inventory?, content: ContentIndex) throws -> [HostPlan] {
    try KubeadmPlan(context: context, inventory: inventory, content: content).upgradeChecks().map {
      try HostPlan(title: $0.title, readOnly: true, steps: [$0])
    }
  }

  package func pollPlans(_ part: PollPart, context: TaskContext, inventory: Inventory?) throws -> [HostPlan] {
    try KubeadmObservation.plans(part, KubeadmPlan(context: context, inventory: inventory, content: ContentIndex()))
  }

  package func report(outputs: [String: String], of member: TaskContext.Member, now: Timestamp) -> MemberReport {
    KubeadmObservation.report(outputs, of: member, now: now)
  }

  package func observation(outputs: [String: String], completing poll: ClusterPoll) -> ClusterObservation {
    KubeadmObservation.observation(outputs, completing: poll)
  }

  package func definitionPlan(inventory: Inventory?) throws -> HostPlan {
    try HostPlan(
      title: "read the definition of the cluster", readOnly: true,
      steps: PublishedDefinition.steps(InstallLayout(inventory)))
  }

  package func definition(outputs: [String: String], host: String) throws -> ReadDefinition {
    try PublishedDefinition.read(outputs, host: host)
  }

  package func outcome(
    of verb: TaskVerb, context: TaskContext, outputs: [String: String], secretOutputs: [String: Secret], now: Timestamp
  ) throws -> (outcome: DurableTask.Outcome, secrets: [String: Secret]) {
    var output = TaskOutput(context: context, outputs: outputs, secretOutputs: secretOutputs, now: now)
    try verb.type.read(&output)
    return (output.outcome, output.secrets)
  }
}
