internal import EaselModel

/// Whether it may be the site that is cut off, rather than its hosts that are dead.
extension SiteSnapshot {
  /// The site's own machine is reached without a network.
  var reachesNoHost: Bool { hosts.allSatisfy { $0.status.phase != .ready || $0.spec.transport == .local } }
  /// One silent host says nothing about the site's own network.
  var isCutOff: Bool { hosts.count > 1 && reachesNoHost }
}

extension Host {
  /// The kernel of the site's machine says so if it has no route at all; a dead neighbour is "No route to host".
  var lacksRoute: Bool { status.conditions["Reachable"]?.message.contains("Network is unreachable") == true }
}

extension ClusterDiagnosis {
  /// In place of the findings of its members, if none of them responds and nothing shows that the site's network works.
  func outOfReach(_ found: [(MemberDiagnosis, Finding)], of members: [MemberDiagnosis]) -> Finding? {
    let down = found.filter { $0.1.cause == .hostDown }
    let away = found.count { $0.1.cause == .hostShutDown }
    guard let first = down.first?.0.host, down.contains(where: \.0.machine.isControlPlane),
      down.count + away == members.count,
      site.reachesNoHost || down.allSatisfy(\.0.host.lacksRoute)
    else { return nil }
    let advice: Advice =
      "check the network of this machine first, as the cluster may still be running; then whether the hosts are on, or have moved: \(easel: "host set \(first.name) --address IP"). Only if they are lost, add a host and restore: \(easel: "restore cluster \(name)")"
    return Finding(
      cause: .hostDown, severity: .critical,
      summary: members.count == 1 ? "\(first.name) does not respond" : "the site reaches no host of the cluster",
      evidence: down.prefix(7).map { "\($0.0.host.name): \($0.1.evidence.first ?? "no response")" }
        + ["the state of the cluster is unknown"], hosts: down.map(\.0.host.name),
      since: down.compactMap(\.1.since).max(),
      remedies: [.powerOn(first.name), Remedy(diagnose: name, advice)])
  }
}
