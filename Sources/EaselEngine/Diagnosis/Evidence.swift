internal import EaselClusterAPI
package import EaselModel

extension SiteSnapshot {
  /// False also while a poll that a user has asked for is overdue. A command gives up on it then.
  func hasCurrentObservation(of cluster: Cluster) -> Bool {
    guard !isStale(observedAt(cluster)) else { return false }
    guard site.spec.simulation == nil, let requested = cluster.status.pollRequestedAt else { return true }
    return cluster.status.observedAt ?? .zero > requested || now.seconds(since: requested) < Cluster.pollTimeoutSeconds
  }
}

extension Cluster {
  /// How long a poll may take that a user has asked for.
  package static let pollTimeoutSeconds = 45.0
}

extension ClusterObservation {
  /// No API server would start again while it is in etcd.
  var unreadableSecret: Defect? { defects(.unusable).first { $0.node == nil && $0.subject.hasPrefix("Secret ") } }

  /// One for each host: a person has written it, and its service has not started since.
  var untriedFiles: [Defect] {
    (probes ?? []).compactMap { probe in
      probe.unreadFile.map { Defect(.changed, $0, on: probe.node, detail: "its service has not started with it yet") }
    }
  }
}

extension ClusterObservation.Probe {
  /// Why it is unknown whether the host's services would start again; nil if all was judged.
  var gapInRestart: String? { unjudged.map { "\(node): the test of \($0) has failed or was too slow" } }
}

extension Diagnosis {
  private static let leases = "scheduler and controller manager renew their leases"
  private static let write = "a dry-run write passes"

  /// What the last poll and the last check have shown to work, a sentence each.
  package static func evidence(of cluster: Cluster, in site: SiteSnapshot) -> [String] {
    guard let observed = cluster.status.observed, observed.apiHealthy, site.hasCurrentObservation(of: cluster) else {
      return []
    }
    var shown = [
      "the API responds, and \(observed.nodes.count(where: \.ready)) of \(observed.nodes.count) nodes are Ready"
    ]
    if observed.hasQuorum == true {
      shown.append(
        "etcd has a quorum: \(observed.etcd.count(where: \.healthy)) of \(observed.etcd.count) members are healthy")
    }
    if cluster.spec.has(.clusterAPI), let dns = observed.dns {
      if observed.controlPlaneProblem == nil { shown += [leases, write] }
      if dns.ready > 0 { shown.append("the DNS Service has a ready endpoint") }
    }
    if observed.isInspected == true {
      let claims: [(String, [ClusterObservation.Defect])] = [
        (leases, observed.defects(.leaseStalled)),
        (write, observed.defects(.writeRefused)),
        (
          "files, settings and system objects are as Easel left them",
          observed.defects(.missing, .changed, .lost, .networkSetting, .nodeMark, .duplicateManifest)
        ),
      ]
      let lacksHost = observed.probes?.contains { $0.error != nil } == true
      shown += claims.dropLast(lacksHost || cluster.isWatched ? 1 : 0).filter(\.1.isEmpty).map(\.0)
    }
    guard let check = cluster.status.check, cluster.status.conditions[ClusterHealth.working]?.reason != "NotChecked"
    else { return shown }
    let age =
      "(\(check.nodes) node\(check.nodes == 1 ? "" : "s"), \(max(0, site.now.seconds(since: check.checkedAt)).asDuration) ago)"
    return shown + check.passed.enumerated().map { $1.claim + ($0 == 0 ? " \(age)" : "") } + promised(check, site)
  }

  private static func promised(_ check: ClusterCheck, _ site: SiteSnapshot) -> [String] {
    guard let promises = check.promises else { return [] }
    let reached = promises.reached.flatMap {
      $0.isEmpty ? nil : "the site's machine gets that page at \($0.joined(separator: ", "))"
    }
    let age = promises.checkedAt == check.checkedAt ? "" : " (\(site.ago(promises.checkedAt)))"
    return promises.passed.flatMap { [$0.claim + age] + ($0 == .ingress ? [reached].compactMap(\.self) : []) }
  }

  /// What can make an operation fail, hang or lose something, and what a repair leaves as it is: for its plan.
  package static func hazards(of cluster: Cluster, for operation: Operation) -> [String] {
    guard let observed = cluster.status.observed else { return [] }
    let defects = observed.defects(
      .duplicateManifest, .foreignManifest, .deadWebhook, .deadExtension, .writeRefused, .leaseStalled, .unusable,
      .deadEndpoint)
    // What a forced repair loses must not disappear below a long list.
    let isForced = operation.isForcedRepair
    let decidesOnItems = WorkflowCommand.of(operation.spec.verb)?.choosesItems == true
    let faults = operation.spec.verb == .upgradeProviders ? [] : (observed.controllers ?? []).compactMap(\.knownFault)
    let mismatches = decidesOnItems ? [] : observed.mismatches
    var hazards = (defects + observed.untriedFiles + mismatches).map(\.sentence)
    hazards += faults.map { "\($0); run this first: easel upgrade providers \(cluster.name)" }
    if !isForced { hazards += operation.spec.repair?.untouched ?? [] }
    return hazards
  }
}
