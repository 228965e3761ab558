internal import EaselModel

/// What makes a cluster's machines and keeps them. Each is a folder beside this file; the engine knows no other difference between
/// clusters than what it asks here.
protocol Platform: Sendable {
  /// What a change of a cluster goes through; nil where there is no such change.
  func workflow(_ verb: Operation.Verb) -> Workflow?
  /// What an aborted operation on a cluster goes through.
  var abort: Workflow { get }

  /// Binds machines that the definition asks for and that are not there: all, or none of them.
  func claim(_ missing: [MissingMachines], in state: DecisionState) -> Act
  /// Lets go of what a machine was bound to: it has left its cluster.
  func release(_ machine: Machine, in state: DecisionState)

  /// How a machine stands, its node aside.
  func standing(of machine: Machine, in state: DecisionState) -> MachineStanding
  /// How the cluster itself can be asked; nil while nobody is there to ask.
  func request(in state: DecisionState) -> ObservationRequest?
  /// Where a task about a node runs; nil while nothing can carry it out.
  func placement(about subject: Machine, orItself: Bool, in state: DecisionState) -> TaskPlacement?
  /// Goes on at each decision without being asked, before the cluster is judged.
  func reconcile(_ state: DecisionState)
}

struct MachineStanding: Sendable {
  /// It answers, and takes changes from this site.
  var isReachable = true
  /// It is away because somebody asked for that: no incident.
  var isAway = false
  /// Why it does not serve, where that is not its node's fault.
  var trouble: String?
  /// What it says of the other site that has taken it over, if one has.
  var otherOwner: String?
  /// Since when it answers, or does not.
  var since: Timestamp?
}

enum Platforms {
  /// What the machines of a cluster come from.
  static func of(_ cluster: Cluster?) -> any Platform {
    cluster?.spec.mode == .controller ? ClusterAPIPlatform() : HostPlatform()
  }
}
