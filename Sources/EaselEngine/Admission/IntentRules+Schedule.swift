package import EaselModel

extension Operation.Verb {
  /// Whether it can wait for a window or an approval. For `changeCluster` that also depends on what changes.
  package var isSchedulable: Bool {
    [.upgradeCluster, .upgradeTools, .changeProfile, .changeCluster, .renewCertificates, .patchCluster].contains(self)
  }

  /// Whether it is admitted while another operation of a cluster on hosts is held between nodes.
  package var canInterrupt: Bool {
    [.repairCluster, .renewCertificates, .backupCluster, .checkCluster, .acceptChanges, .restoreVolume].contains(self)
  }
}

extension Cluster.Spec {
  /// Whether the change to this spec can wait between nodes.
  package func canWait(replacing old: Self) -> Bool {
    old.pools == pools && old.controlPlane == controlPlane && old.settings == settings
  }
}

/// Operations that wait for their time, and those that run meanwhile.
extension IntentRules {
  func schedule(_ unscheduled: Admitted, at schedule: Operation.Schedule) throws -> Admitted {
    var admitted = unscheduled
    let reference = admitted.submission.operation
    if let known = reference.flatMap({ site.operations.first($0.uid) }), known.spec.schedule != schedule {
      throw busy(known.spec.target.name, known)
    }
    if admitted.writes.isEmpty, admitted.deletes.isEmpty { return admitted }
    guard let index = admitted.writes.firstIndex(where: { $0.uid == reference?.uid }),
      var operation = admitted.writes[index].as(Operation.self),
      let cluster = admitted.writes.of(Cluster.self).first ?? site.clusters.first(operation.spec.target.uid),
      operation.spec.verb.isSchedulable, let before = operation.spec.before,
      cluster.spec.canWait(replacing: before)
    else {
      throw EaselError(
        .refused, .notSchedulable, "only upgrades, rollouts, patches and renewals can wait for their time")
    }
    var when = "after its approval"
    if schedule == .window {
      let maintenance = cluster.spec.maintenance
      guard let start = maintenance.nextStart(from: now, lasting: 60) else {
        throw EaselError(
          .refused, .noWindow, "cluster \(cluster.name) has no maintenance window",
          advice:
            "set one such as 'Sat 02:00-05:00': \(easel: "set cluster \(cluster.name) --window WINDOW --time-zone ZONE")"
        )
      }
      when = start == now ? "in the window that is open now" : "in the window from \(maintenance.localText(of: start))"
    }
    operation.spec.schedule = schedule
    admitted.writes[index] = Record(operation)
    admitted.auditDetail += ", \(when)"
    admitted.submission.message += ", \(when)"
    return admitted
  }

  func approve(_ name: String) throws -> Admitted {
    var operation = try openOperation(name, "approved")
    guard operation.pendingSchedule != nil else {
      throw EaselError(.refused, .notScheduled, "operation \(name) waits for no window or approval")
    }
    operation.spec.approvedBy = actor.name
    return control(operation, "approve", "approve operation \(name)")
  }

  /// An operation can be held for weeks. What keeps its cluster alive is admitted meanwhile, for the spec that is still in effect.
  func interruptingHeld(for intent: Intent, _ admit: (IntentRules) throws -> Admitted) throws -> Admitted {
    guard var cluster = maintainedCluster(by: intent), cluster.spec.has(.hosts),
      let held = site.operations.of(cluster.uid).first(where: {
        $0.heldAt != nil && $0.spec.interrupts == nil
      })
    else { return try admit(self) }
    cluster.spec = held.spec.before ?? cluster.spec
    let versions = site.machines.of(cluster.uid).filter { $0.isControlPlane }.compactMap(
      \.status.componentVersion)
    if let lowest = versions.min() { cluster.spec.kubernetesVersion = lowest }
    var (rules, ended) = (self, held)
    ended.status.phase = .aborted
    rules.site.operations.put(ended)
    rules.site.clusters.put(cluster)
    var admitted = try admit(rules)
    // Writing the held one makes an engine that is about to continue it decide again.
    admitted.writes =
      [Record(held)]
      + admitted.writes.map { record in
        guard var operation = record.as(Operation.self) else { return record }
        operation.spec.interrupts = held.name
        return Record(operation)
      }
    return admitted
  }

  /// The cluster of an intent that changes neither its spec nor its members.
  private func maintainedCluster(by intent: Intent) -> Cluster? {
    // The automation gives its operation up when that is held in turn.
    switch actor == .automation ? intent.unscheduled : intent {
    case .run(let verb, let name, _, _) where verb.canInterrupt:
      site.clusters.first(named: name)
    case .changeAddresses(let specs):
      specs.keys.compactMap { site.hosts.first(named: $0)?.status.cluster }.first.flatMap(site.clusters.first(named:))
    default: nil
    }
  }
}
