internal import EaselModel

/// What is said of hosts without being asked. Reads host observations; alone writes `Host.status` and the machine condition
/// `HostOwned`.
enum HostHealth {
  /// A host that came back is simply there once its node is Ready, or has had its time.
  static func endStarts(_ state: DecisionState) {
    for machine in state.joinedMachines {
      guard let host = state.host(of: machine), let absence = host.status.absence, absence.isStarting else { continue }
      if !absence.covers(state.now) || state.hasReported(machine) {
        state.updateHost(host.uid) { $0.status.absence = nil }
      } else if let until = absence.until {
        state.lookAgain(at: until.adding(seconds: 1))
        state.recheck()
      }
    }
  }

  /// A host is polled at once if a user waits for it, or if the cluster's poll disagrees with its phase.
  static func pollDoubtfulHosts(_ state: DecisionState) {
    guard let status = state.cluster?.status, state.watcher != nil else { return }
    let isNew = status.observedAt != state.before.cluster?.status.observedAt
    guard isNew || status.pollRequestedAt != nil else { return }
    let failed = Set(status.observed?.probes?.lazy.filter { $0.error != nil }.map(\.node) ?? [])
    for machine in state.joinedMachines {
      guard let host = state.host(of: machine), host.status.phase == .ready else { continue }
      let time = failed.contains(machine.spec.nodeName) ? status.observedAt : status.pollRequestedAt
      if let time, host.status.lastSeen ?? .zero < time { state.decision.looks.append(.host(host.uid)) }
    }
  }

  /// The host's agent says from which site it takes changes. What another site has adopted is not ours to change, and we say so.
  static func checkSite(_ seen: HostObservation, of uid: UID, at time: Timestamp, in state: DecisionState) {
    guard let owner = seen.owner, let host = state.hosts[uid] else { return }
    let known = host.status.conditions[Host.owned]
    // Nobody of this site's own has led under a higher epoch than we do: that is a copy of it.
    let isCopy = owner.site == state.site.uid && owner.epoch > state.before.epoch
    guard owner.site != state.site.uid || isCopy else {
      guard known?.status == .no else { return }
      return state.updateHost(uid) { $0.status.conditions.set(Host.owned, .yes, reason: "Owner", at: time) }
    }
    let message =
      isCopy
      ? "a copy of this site, restored from a backup, adopted it under epoch \(owner.epoch)"
      : owner.adoptionText
    guard known?.status != .no || known?.message != message else { return }
    state.updateHost(uid) {
      $0.status.conditions.set(Host.owned, .no, reason: "AdoptedByAnotherSite", message: message, at: time)
    }
    // While this site waits to take it over, that it belongs to another one is no news.
    guard host.metadata.annotations[Host.adoptsLater] == nil, host.status.conditions["Reachable"] != nil else { return }
    state.event(
      .warning, "AdoptedByAnotherSite", "host \(host.name) now has another owner: \(message)",
      about: ObjectReference(host))
  }

  /// A host that carries a machine says whose member it is; a re-imaged one says nothing.
  static func checkOwner(_ seen: HostObservation, of uid: UID, at time: Timestamp, in state: DecisionState) {
    if state.cluster == nil { return checkFree(seen, of: uid, at: time, in: state) }
    if state.hosts[uid]?.status.fence != nil { state.updateHost(uid) { $0.status.fence = nil } }
    if state.hosts[uid]?.status.leftover != nil {
      // What it held has become a cluster of this site.
      state.updateHost(uid) {
        $0.status.leftover = nil
        $0.status.conditions.set("Clean", .yes, reason: "Member", at: time)
      }
    }
    // The hosts of a watched cluster are not marked, and those of one that is being forgotten lose their mark.
    guard state.cluster?.isWatched == false, state.operation?.spec.verb != .releaseCluster,
      let machine = state.machines.values.first(where: { $0.host?.uid == uid }),
      // An observation from before the mark can still arrive.
      state.operation?.spec.verb != .manageCluster,
      let joined = machine.status.joinedAt,
      joined < time, !machine.status.hostReset, machine.status.phase != .deleting
    else { return }
    let known = machine.status.conditions["HostOwned"]
    if seen.ownerCluster == machine.spec.cluster.uid {
      guard known?.status == .no else { return }
      state.updateMachine(machine.uid) { $0.status.conditions.set("HostOwned", .yes, reason: "Member", at: time) }
      return
    }
    guard known?.status != .no else { return }
    let message =
      "host \(machine.host?.name ?? "?") no longer runs cluster \(machine.spec.cluster.name): it was reinstalled or "
      + "restored; replace its machine: easel replace machine \(machine.name)"
    state.updateMachine(machine.uid) {
      $0.status.conditions.set("HostOwned", .no, reason: "HostReimaged", message: message, at: time)
      $0.status.phase = .failed
    }
    state.event(.warning, "HostReimaged", message, about: ObjectReference(machine))
  }

  /// A free host should be nobody's member.
  private static func checkFree(_ seen: HostObservation, of uid: UID, at time: Timestamp, in state: DecisionState) {
    if let fence = state.hosts[uid]?.status.fence, fence.cluster.uid != seen.ownerCluster {
      state.updateHost(uid) { $0.status.fence = nil }
    }
    guard let host = state.hosts[uid], host.status.cluster == nil, host.status.leftover != seen.ownerCluster else {
      return
    }
    guard let owner = seen.ownerCluster else {
      return state.updateHost(uid) {
        $0.status.leftover = nil
        $0.status.conditions.set("Clean", .yes, reason: "Clean", at: time)
      }
    }
    let message =
      host.status.fence.map {
        "host \(host.name) has the data of a former member of \($0.cluster.name); to use it: easel host reset \(host.name)"
      }
      ?? "host \(host.name) reports that it is a member of cluster \(owner), which this site does not manage on it: adopt that "
      + "cluster if it is still needed, or reset the host before you use it"
    state.updateHost(uid) {
      $0.status.leftover = owner
      $0.status.conditions.set("Clean", .no, reason: "HoldsCluster", message: message, at: time)
    }
    state.event(.warning, "HoldsCluster", message, about: ObjectReference(host))
  }
}
