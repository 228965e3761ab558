internal import EaselModel
internal import EaselPlans

/// What makes a cluster's machines and keeps them. Each is a folder beside this file; the engine knows no other difference between
/// clusters than what it asks here.
protocol Platform: Sendable {
  /// Its part in accepting an intent.
  var admission: any PlatformAdmission { get }
  /// The changes that it supports.
  var workflows: [Workflow] { get }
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
  /// Whether the executor keeps polling a cluster once it was asked about it.
  var pollsByItself: Bool { get }
  /// Where a task about a node runs; nil while nothing can carry it out.
  func placement(about subject: Machine, orItself: Bool, in state: DecisionState) -> TaskPlacement?
  /// What makes the plans of its hosts, with their install paths; nil if it runs none.
  func distribution(for profile: Profile?) -> (any Distribution)?
  /// The task of a scheduled backup; nil if the cluster cannot be backed up now.
  func backup(in state: DecisionState) -> TaskRequest?
  /// Goes on at each decision without being asked, before the cluster is judged.
  func reconcile(_ state: DecisionState)
}

extension Platform {
  var pollsByItself: Bool { false }
  func workflow(_ verb: Operation.Verb) -> Workflow? {
    let workflows = workflows
    return workflows.indices.first { workflows[$0].verb == verb }.map { workflows[$0] }
  }
}

struct MachineStanding: Sendable {
  /// It answers, and takes changes from this site.
  var isReachable = true
  /// It is away because somebody asked for that: no incident.
  var isAway = false
  /// Its kubelet or runtime does not run, whatever its node still says.
  var isStopped = false
  /// Why it does not serve, where that is not its node's fault.
  var trouble: String?
  /// What it says of the other site that has taken it over, if one has.
  var otherOwner: String?
  /// Since when it answers, or does not.
  var since: Timestamp?
}
