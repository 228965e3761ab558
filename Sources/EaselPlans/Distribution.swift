package import EaselHostPlan
package import EaselModel

/// How Kubernetes is installed on a host: converts tasks to plans, and the plans' output to values for the engine.
package protocol Distribution: Sendable {
  /// The name in profiles, for example `kubeadm`.
  var name: String { get }

  /// What brings one machine of a role to another version, in this order; the control planes come first, one by one.
  func upgradeOrder(of role: Machine.Role) -> [TaskVerb]

  /// The secrets that a host needs to join in a role, by name. `mint-join-secrets` makes all of them.
  func joinSecrets(for role: Machine.Role) -> [String]

  /// Parts of the pod network for new machines, lowest free one first; less than `count` where no more are free.
  func podRanges(_ count: Int, in podCIDR: String, besides used: Set<String>) -> [String]

  /// The plan of a task. A function of its arguments alone: the same arguments give the same digest.
  ///
  /// - Throws: `EaselError`, for example `ContentMissing` if the content is incomplete.
  func plan(
    for verb: TaskVerb, context: TaskContext, input: TaskValue, inventory: Inventory?, content: ContentIndex
  ) throws -> HostPlan

  /// Read-only plans of one question each: whether a member can be brought to the context's version. The one that fails says what to do.
  func upgradeChecks(context: TaskContext, inventory: Inventory?, content: ContentIndex) throws -> [HostPlan]

  /// Reads what a finished plan printed.
  ///
  /// - Returns: the outcome, and the new secrets, by name without prefix.
  func outcome(
    of verb: TaskVerb, context: TaskContext, outputs: [String: String], secretOutputs: [String: Secret], now: Timestamp
  ) throws -> (outcome: DurableTask.Outcome, secrets: [String: Secret])

  /// Read-only plans for one part of a poll, on the host of the context's member. They can run side by side.
  func pollPlans(_ part: PollPart, context: TaskContext, inventory: Inventory?) throws -> [HostPlan]

  /// Parses the outputs of `PollPart.member`; unreadable values are missing, not zero.
  func report(outputs: [String: String], of member: TaskContext.Member, now: Timestamp) -> MemberReport

  /// Parses the outputs of the other parts.
  func observation(outputs: [String: String], completing poll: ClusterPoll) -> ClusterObservation

  /// A read-only plan that reads a cluster's definition on an unknown control-plane host.
  func definitionPlan(inventory: Inventory?) throws -> HostPlan

  /// Parses the output of the definition plan: the definition, and the cluster's nodes; uses the host's own copy if the
  /// API does not respond.
  ///
  /// - Throws: `DefinitionUnreadable` if there is none, or none that this build supports.
  func definition(outputs: [String: String], host: String) throws -> ReadDefinition
}

/// A cluster's definition, read from one of its hosts.
package struct ReadDefinition: Sendable {
  package var cluster: PublishedCluster
  /// The names of the cluster's nodes; empty if its API did not respond.
  package var nodes: [String]
  /// Whether it is the host's own copy, because the API did not respond.
  package var isKept: Bool
}
