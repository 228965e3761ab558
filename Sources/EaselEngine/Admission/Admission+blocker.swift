package import EaselModel

extension Admission {
  /// Why a cluster refuses a kind of operation, whatever its arguments are.
  package enum Blocker: Sendable {
    case onlyWatched
    /// The cluster's platform has no such workflow.
    case unsupported
    case busy(with: Operation)
  }

  /// Lets a front end refuse a change before it asks for the arguments. Nil if only they can decide.
  package static func blocker(of verb: Operation.Verb, on cluster: Cluster, in site: SiteSnapshot) -> Blocker? {
    guard WorkflowIndex.has(verb, for: cluster) else { return cluster.isWatched ? .onlyWatched : .unsupported }
    let rules = IntentRules(site: site, actor: Actor(name: ""), content: nil, sealed: nil, now: site.now)
    guard let operation = rules.running(on: cluster.uid) else { return nil }
    let admitted = try? rules.interruptingHeld(for: .run(verb, cluster: cluster.name)) { rules in
      _ = try rules.requireTurn(of: verb, on: cluster)
      return .nothing(ObjectReference(cluster), verb.rawValue, "")
    }
    return admitted == nil ? .busy(with: operation) : nil
  }
}

extension IntentRules {
  /// Requires that the cluster is idle, or that the workflow supersedes its operation.
  ///
  /// - Returns: the records that close superseded operations.
  func requireTurn(of verb: Operation.Verb, on cluster: Cluster) throws -> [Record] {
    let superseded = WorkflowCommand.of(verb)?.supersedes == true ? supersede(on: cluster) : []
    if superseded.isEmpty { try requireIdle(ObjectReference(cluster)) }
    return superseded
  }
}
