internal import EaselModel
internal import EaselPlans

/// For a mode that this build cannot run. Validation refuses new clusters of it, and a stored one is left unchanged.
struct UnsupportedPlatform: Platform, PlatformAdmission {
  var admission: any PlatformAdmission { self }
  var workflows: [Workflow] { [] }
  var abort: Workflow { Workflow(Operation.Verb("abort"), steps: [.finishRunning]) }

  func claim(_ missing: [MissingMachines], in state: DecisionState) -> Act {
    .blocked(Block("NotYet", "this build does not support the cluster's mode", needsOperator: true))
  }
  func release(_ machine: Machine, in state: DecisionState) {}
  func standing(of machine: Machine, in state: DecisionState) -> MachineStanding { MachineStanding(isReachable: false) }
  func request(in state: DecisionState) -> ObservationRequest? { nil }
  func placement(about subject: Machine, orItself: Bool, in state: DecisionState) -> TaskPlacement? { nil }
  func distribution(for profile: Profile?) -> (any Distribution)? { nil }
  func backup(in state: DecisionState) -> TaskRequest? { nil }
  func reconcile(_ state: DecisionState) {}

  func applyDefaults(to spec: inout Cluster.Spec, name: String, replacing cluster: Cluster?, _ rules: IntentRules) {}
  func checkChange(to spec: Cluster.Spec, of cluster: Cluster, _ rules: IntentRules) {}
  func requireMachines(for spec: Cluster.Spec, of cluster: Cluster?, _ rules: IntentRules) {}
  func fetches(
    for spec: Cluster.Spec, insteadOf old: Cluster.Spec?, _ cluster: Cluster?, _ profile: Profile?, _ rules: IntentRules
  ) -> [String]? { nil }
  func prepare(_ verb: Operation.Verb, on cluster: Cluster, about machine: Machine?, _ rules: IntentRules) -> Cluster {
    cluster
  }
  var fallbackAdvice: String { "upgrade Easel" }
}
