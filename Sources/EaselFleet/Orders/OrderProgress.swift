import EaselEngine
import EaselModel

extension EaselError {
  /// Whether the same order can succeed later, without a change.
  package var onlyDelaysOrder: Bool {
    category == .conflict
      || self.is(
        .noWindow, .operationRunning, .contentMissing, .downloadFailed, .stickDamaged, .interrupted, .siteUpgrading)
  }
}

extension SiteSnapshot {
  /// What has become of the operations of orders; nil if all is done.
  ///
  /// - Parameter names: the clusters that the order defines.
  package func orderProgress(of names: [String]) -> (state: Membership.Order.State, message: String)? {
    let open = operations.filter { !$0.status.phase.isFinal && $0.isOrdered }
    if let stopped = open.first(where: { $0.status.phase == .stopped }) {
      return (.failed, "\(stopped.name) has stopped: \(stopped.status.message)")
    }
    if let running = open.first(where: { $0.status.phase != .blocked }) {
      return (.applying, "\(running.name) is running")
    }
    if let ending = open.first(where: { $0.abortedAt != nil }) { return (.applying, "\(ending.name) is being aborted") }
    if let waiting = open.first { return (.waiting, "\(waiting.name): \(waiting.status.message)") }
    for cluster in names.compactMap(clusters.first(named:))
    where cluster.status.initializedAt == nil || isIncomplete(cluster) {
      return operations.active(on: cluster.uid).map { (.applying, "\($0.name) is running") }
        ?? (.failed, "the change of cluster \(cluster.name) was aborted or skipped on some machines")
    }
    return nil
  }

  /// Whether some of its machines lack its version or its settings.
  package func isIncomplete(_ cluster: Cluster) -> Bool {
    !behind(cluster).isEmpty || !lackingSettings(cluster).isEmpty
  }

  /// Why the site differs from its order in these objects.
  package func divergence(of keys: [String]) -> String {
    let aborted = keys.compactMap(OrderPart.init(key:)).compactMap { part in
      operations.filter { $0.spec.target.name == part.name && $0.spec.before != nil }
        .max { $0.spec.requestedAt < $1.spec.requestedAt }
    }
    .first { $0.isOrdered && $0.status.phase == .aborted }
    return aborted.map { "\($0.name) was aborted" } ?? "changed at the site: \(abridged(keys))"
  }

  /// An intent of an order, kept to its cluster's windows. One that cannot wait between nodes is submitted only while a window is open.
  ///
  /// - Throws: `NoWindow` until then.
  package func withinWindows(_ intent: Intent, hasSecrets: Bool) throws -> Intent {
    var maintenance: Cluster.Maintenance?
    if case .deleteCluster(let name) = intent { maintenance = clusters.first(named: name)?.spec.maintenance }
    if case .changeCluster(let name, let spec, _, _) = intent, spec.maintenance.hasWindows,
      var old = clusters.first(named: name)?.spec
    {
      (old.maintenance, maintenance) = (spec.maintenance, spec.maintenance)
      if old == spec, !hasSecrets { return intent }
      if spec.canWait(replacing: old) { return intent.at(.window) }
    }
    guard let maintenance, let start = maintenance.nextStart(from: now, lasting: 60), start > now else { return intent }
    throw EaselError(.refused, .noWindow, "it waits for the window from \(maintenance.localText(of: start))")
  }
}
