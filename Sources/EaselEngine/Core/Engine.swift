package import EaselModel

/// The engine: a pure function from what is to what to do. No clock, no random source, no I/O.
package enum Engine {
  /// Decides about one cluster, or one free host. Level-triggered: applied to its own result it decides nothing.
  package static func decide(_ snapshot: Snapshot, now: Timestamp) -> Decision {
    decide(snapshot, now: now, rules: EngineRules())
  }

  /// The same under other limits; only tests use others.
  package static func decide(_ snapshot: Snapshot, now: Timestamp, rules: EngineRules) -> Decision {
    let operation = snapshot.operations.active(on: snapshot.operations.first?.spec.target.uid)
    guard operation?.spec.interrupts != nil, let effective = operation?.spec.before, let stored = snapshot.cluster
    else {
      return decide(DecisionState(snapshot, now: now, rules: rules), running: operation)
    }
    // The stored spec is the goal of the held operation, and must not reach the cluster through this one.
    var snapshot = snapshot
    snapshot.cluster?.spec = effective
    snapshot.profile = snapshot.profiles.composed(for: effective)
    var decision = decide(DecisionState(snapshot, now: now, rules: rules), running: operation)
    decision.writes = decision.writes.map { record in
      guard var cluster = record.as(Cluster.self) else { return record }
      (cluster.spec, cluster.metadata, cluster.status.observedGeneration) = (
        stored.spec, stored.metadata, stored.status.observedGeneration
      )
      return Record(cluster)
    }
    return decision
  }

  private static func decide(_ state: DecisionState, running operation: Operation?) -> Decision {
    state.operation = operation
    state.applyObservations()
    if let operation = state.operation {
      if state.site.restoredFrom == nil {
        OperationRunner(state: state).run(operation)
      } else {
        state.holdRestored(operation)
      }
    }
    state.platform.reconcile(state)
    if state.cluster != nil, !state.clusterDeleted {
      ClusterHealth.reconcile(state)
      if state.site.restoredFrom == nil { BackupSchedule.reconcile(state) }
    }
    return state.finish()
  }
}
