import EaselModel
import FoundationEssentials

/// What headquarters asks of the sites that it names.
package struct ActionRequest {
  package var verb: Action.Verb
  package var cluster: String?
  package var operation: String?
  package var item: String?
  /// Nil for a day, or for `stickDays` at a site that only a stick reaches.
  package var validSeconds: Double?

  package init(_ verb: Action.Verb) { self.verb = verb }
}

extension FleetSession {
  /// The actions for a site, by its last report.
  ///
  /// - Throws: why there are none.
  package func actions(_ request: ActionRequest, at site: FleetSite) throws -> [Action] {
    let report = try currentReport(of: site, for: "actions")
    let now = Timestamp.wallClock()
    let seconds = request.validSeconds ?? Double(report.byStick ? view.settings.stickDays : 1) * 86_400
    func action(cluster: String?, _ operation: SiteReport.OperationState? = nil) -> Action {
      Action(
        id: shortDigest([UUID().uuidString]), verb: request.verb.rawValue, cluster: cluster, operation: operation?.name,
        uid: operation?.uid, issuedAt: now, expiresAt: now.adding(seconds: seconds))
    }
    func refusal(_ code: ErrorCode, _ message: String, _ advice: Advice? = nil) -> EaselError {
      EaselError(
        .refused, code, "\(site.name) \(message)", advice: advice ?? "see: \(easel: "fleet status \(site.name)")")
    }
    let clusters = report.clusters.map(\.name).filter { request.cluster ?? $0 == $0 }
    if clusters.isEmpty, request.cluster != nil || [.repair, .backup].contains(request.verb) {
      throw refusal(.unknownCluster, "has reported no cluster" + (request.cluster.map { " \"\($0)\"" } ?? ""))
    }
    if [.repair, .backup].contains(request.verb) { return clusters.map { action(cluster: $0) } }
    let needsStop = [.retry, .skip].contains(request.verb)
    let operations = (report.operations ?? []).filter { operation in
      request.operation ?? operation.name == operation.name && request.cluster ?? operation.target == operation.target
        && (!needsStop || !operation.stopped.isEmpty)
    }
    if operations.isEmpty, request.verb == .retry, request.operation == nil, report.order.state == .failed {
      return [action(cluster: request.cluster)]
    }
    guard let first = operations.first else {
      throw refusal(.notStopped, "has reported no such operation that \(needsStop ? "has stopped" : "is open")")
    }
    if request.verb == .retry { return operations.map { action(cluster: $0.target, $0) } }
    guard operations.count == 1 else {
      throw refusal(.ambiguous, "has several: \(abridged(operations.map(\.name)))", "choose one with --operation")
    }
    guard request.verb != .cancel || first.isUntouched else {
      throw refusal(
        .notAbortable, "has not reported that \(first.name) waits without having touched a node",
        "if it is still staging files, try again when it waits; otherwise abort it, or let it finish")
    }
    var chosen = action(cluster: first.target, first)
    guard request.verb == .skip else { return [chosen] }
    let items = first.stopped.filter { $0.isSkippable && request.item ?? $0.item == $0.item }
    guard items.count == 1 else {
      throw items.isEmpty
        ? refusal(.notSkippable, "has no such step in \(first.name) that can be skipped", "retry or abort it")
        : refusal(.ambiguous, "has stopped at \(abridged(items.map(\.item)))", "choose one with --item")
    }
    chosen.step = items[0].step
    chosen.item = items[0].item
    return [chosen]
  }

  /// They replace those that have expired or that the site has answered, and the same ones that it has not seen yet.
  package func order(_ actions: [String: [Action]]) throws {
    try requireNoUnpublishedDefinitions()
    let titles = Set(actions.values.joined().map(\.title)).sorted()
    let (now, sites) = (Timestamp.wallClock(), view.sitesByName)
    try changeMembers(actions.keys.sorted(), "Order \(abridged(actions.keys.sorted())) to \(abridged(titles))") {
      order in
      let answered = sites[order.site].flatMap { fleet.report(of: $0) }?.order.actions?.map(\.id) ?? []
      let new = actions[order.site] ?? []
      let open = (order.member.actions ?? []).filter { $0.expiresAt > now && !answered.contains($0.id) }
      // The site may have run it since its last report, so the same one keeps its id.
      order.member.actions = open + new.filter { action in !open.contains { $0.title == action.title } }
      return [:]
    }
  }

  /// They may be meant for a rollout, and an action would take them along to all their sites at once.
  private func requireNoUnpublishedDefinitions() throws {
    let sent = [Fleet.published, Fleet.carried].compactMap(git.resolve)
    let waiting = try sent.map { commit in
      try git.changedPaths(from: commit, to: view.commit).filter {
        ($0.hasPrefix("sites/") || $0.hasPrefix("groups/")) && !$0.hasSuffix("/member.yaml")
      }
    }
    guard !waiting.contains(where: \.isEmpty), let paths = waiting.first else { return }
    throw EaselError(
      .conflict, .fleetConflict, "this would also publish your commits to \(abridged(paths))",
      advice: "first run \(easel: "fleet sync"), or \(easel: "fleet rollout --changes")")
  }

  /// - Throws: unless the site has said that it understands all that this release can order.
  package func currentReport(of site: FleetSite, for feature: String) throws -> SiteReport {
    guard site.key != nil, let report = fleet.report(of: site) else {
      throw EaselError(.notFound, .unknownSite, "\(site.name) is not accepted, or has not reported yet")
    }
    guard report.orderFormat ?? 1 >= 2 else {
      throw EaselError(
        .refused, .releaseDiffers, "\(site.name) runs Easel \(report.build.oneLine(40)), which takes no \(feature)",
        advice: "install a later release there once; from then on, orders can upgrade it")
    }
    return report
  }
}
