internal import EaselModel
internal import EaselPlans

/// Decides what `easel repair cluster` does, and what it leaves alone.
extension RepairRequest {
  mutating func admitFixes() throws {
    let observed = try observation()
    let findings = Diagnosis.findings(of: cluster, machines: machines, in: rules.site)
    let faults = findings.flatMap(\.faults)
    let drift = faults.filter(\.isDrift).flatMap(\.defects)
    try choice.resolve(among: drift, in: cluster)
    let chosen = try choose(among: faults, observed)
    for (fix, names) in chosen.flatMap(\.fixes) where fix != .rejoinEtcd || observed.hasQuorum == true {
      repair[fix] += names.filter { !repair[fix].contains($0) }
    }
    try admitRejoining(observed)
    let defects = chosen.flatMap(\.defects)
    let left = drift.filter { !defects.contains($0) }
    try requireAgents(toLeave: left, of: repair[.restoreHost] + repair[.restoreObjects])
    try requireRestartable(restoring: defects, leaving: left, observed)
    renewTokensOfWorkers(restoring: defects)
    planRestarts(for: chosen, observed)
    repair.fixes = repair.fixes.filter { !$0.value.isEmpty }
    note(defects)
    repair.faults = chosen.map(\.key)
    repair.mismatches = defects.filter { $0.mismatchAtRisk != nil }.nilIfEmpty
    repair.consequences += defects.compactMap(Self.consequence)
    guard repair.fixes.isEmpty else { return }
    if let reason = repair.untouched?.first { throw refusal(reason) }
    throw EaselError(
      .refused, .nothingToRepair,
      findings.first.map { "this command does not repair the problem of \(name): \($0.summary)" }
        ?? "cluster \(name) has no known problem",
      advice: "see: \(easel: "diagnose \(name)")")
  }

  /// Records what the operation must end.
  mutating func note(_ defects: [Defect]) {
    repair.items = Dictionary(grouping: defects, by: place).mapValues { $0.map(\.subject) }.nilIfEmpty
    let digests = Dictionary(defects.map { ($0.item, $0.digest) }) { first, _ in first }
    repair.digests = digests.compactMapValues(\.self).nilIfEmpty
  }

  /// The name of its machine, or of the cluster.
  func place(of defect: Defect) -> String { machines.first { $0.spec.nodeName == defect.node }?.name ?? name }

  /// An agent before 1.0.0 takes all of its differences at once.
  func requireAgents(toLeave left: [Defect], of places: [String]) throws {
    for defect in left where defect.kind != .nodeMark && defect.isInBaseline && places.contains(place(of: defect)) {
      let hosts = machines.touched(by: [place(of: defect)], in: cluster).compactMap(host(of:))
      guard let old = hosts.first(where: { !$0.comparesItems(in: rules.site.site) }) else { continue }
      throw EaselError(
        .refused, .dataAtRisk, "\(defect.sentence), and the agent on \(old.name) cannot leave that out",
        advice: old.appliance == nil
          ? "upgrade it first: \(easel: "host upgrade --all")" : "name each of its differences with --item")
    }
  }

  /// A restored file restarts the components of its control plane, which then also read the files that were left out.
  private func requireRestartable(restoring defects: [Defect], leaving left: [Defect], _ observed: ClusterObservation)
    throws
  {
    guard !choice.names.isEmpty, !choice.isForced else { return }
    let restarted = defects.filter { $0.kind == .changed && HandEdits.isReadAtStart($0.subject) }.map(\.node)
    for unusable in observed.defects(.unusable) where restarted.contains(unusable.node) {
      guard unusable.subject.hasPrefix("/etc/kubernetes/"), !defects.contains(where: { $0.isAbout(unusable) }),
        let cause = left.first(where: { $0.isAbout(unusable) })
      else { continue }
      throw EaselError(
        .refused, .dataAtRisk, "\(unusable.sentence), and this repair restarts the control plane there",
        advice: "restore that too, with --item \(cause.item.shellWord)")
    }
  }

  /// A kubelet keeps its pods' tokens for most of an hour, also those that a replaced key has signed.
  private mutating func renewTokensOfWorkers(restoring defects: [Defect]) {
    guard defects.contains(where: { $0.kind == .changed && $0.subject == HandEdits.signingKey }) else { return }
    let workers = machines.filter { !$0.isControlPlane && host(of: $0)?.status.phase == .ready }.map(\.name)
    repair[.restartServices] += workers.filter { !repair[.restartServices].contains($0) }
  }

  /// A member's own data gives way only to that of a majority.
  private mutating func admitRejoining(_ observed: ClusterObservation) throws {
    let rejoining = machines.filter { repair[.rejoinEtcd].contains($0.name) }
    try requireUsualDataDirectory(on: rejoining)
    let serving = controlPlanes.filter(isHealthyMember).map(\.spec.nodeName)
    for machine in rejoining where machine.status.hasStaleEtcd != true {
      let node = machine.spec.nodeName
      guard serving.count * 2 > controlPlanes.count else {
        throw refusal(
          "only \(rules.list(serving)) of \(controlPlanes.count) control planes would keep the data, and \(node) may have newer data"
        )
      }
      guard observed.probe(of: node)?.hasOtherData == true else { continue }
      repair.consequences.append(
        "etcd on \(node) gets the data of \(rules.list(serving)); what only \(node) has is lost to the cluster, and stays in /var/lib/etcd"
      )
    }
  }

  private func refusal(_ reason: String) -> EaselError {
    EaselError(.refused, .dataAtRisk, reason, advice: "see what you can do: \(easel: "diagnose \(name)")")
  }

  private mutating func choose(among faults: [Fault], _ observed: ClusterObservation) throws -> [Fault] {
    let schedule = rules.actor == .automation ? RepairSchedule(cluster, machines: machines, in: rules.site) : nil
    var untouched: [(isMismatch: Bool, text: String)] = []
    let chosen = try faults.filter { fault in
      let objection = fault.isDrift ? objection(toRestoring: fault.defects[0], observed) : nil
      let isNamed = choice.names.isEmpty || (fault.defects + fault.causes).contains(where: choice.includes)
      let isWanted = schedule?.isDue(fault) ?? isNamed
      if isWanted, objection == nil { return true }
      let text =
        "\(fault.defects.first?.sentence ?? fault.summary); that stays" + (objection.map { ", as \($0)" } ?? "")
      if isWanted, !choice.names.isEmpty { throw refusal(text) }
      untouched.append((fault.defects.first?.mismatch != nil, text))
      return false
    }
    repair.untouched = (untouched.filter(\.isMismatch) + untouched.filter { !$0.isMismatch }).map(\.text).nilIfEmpty
    return chosen
  }

  private func objection(toRestoring defect: Defect, _ observed: ClusterObservation) -> String? {
    if let mismatch = defect.mismatchAtRisk {
      guard mismatch.isReversible else { return mismatch.loss }
      return choice.isForced ? nil : "\(mismatch.loss) (it needs --item \(defect.item.shellWord) --force)"
    }
    // An upgrade by hand also writes files and objects that name no version.
    let nearby = observed.mismatches.filter { defect.node == nil ? $0.componentVersion != nil : $0.node == defect.node }
    let related = nearby.first { $0.mismatch?.kind == ($0.kubernetesVersion == nil ? .otherCluster : .higherVersion) }
    guard let mismatch = related?.mismatch, defect.mismatch == nil else { return nil }
    if mismatch.kind == .higherVersion, defect.kind == .missing || defect.isDamaged == true {
      let hasVersion = defect.isManifest || defect.isProgram || defect.subject.hasPrefix("DaemonSet ")
      return hasVersion && !choice.isForced
        ? "\(mismatch.message), and Easel has only the older version of this item" : nil
    }
    return choice.names.isEmpty ? "it may belong to the same change: \(mismatch.message)" : nil
  }

  /// A whole repair restarts the services of each host that it restores. A partial one does so only where they have failed.
  private mutating func planRestarts(for chosen: [Fault], _ observed: ClusterObservation) {
    let restored = repair[.restoreHost]
    if rules.actor == .automation || !choice.names.isEmpty || repair.untouched != nil {
      let failed = chosen.filter { !$0.isDrift }.flatMap(\.fixes).filter { $0.fix != .routes }.flatMap(\.names)
      repair.keptRunning = restored.filter { !failed.contains($0) }.nilIfEmpty
    }
    let restarted = repair[.restartServices] + restored.filter { repair.keptRunning?.contains($0) != true }
    for fix in [Operation.Repair.Fix.restartServices, .routes] {
      repair[fix].removeAll { restored.contains($0) && restarted.contains($0) }
    }
    // A kubelet registers a deleted node again, but without its role, labels and taints.
    for machine in machines where restarted.contains(machine.name) && !repair[.markNode].contains(machine.name) {
      if !observed.nodes.contains(where: { $0.name == machine.spec.nodeName }) {
        repair[.markNode].append(machine.name)
      }
    }
    markRepaired(restarted + repair[.rejoinEtcd] + (repair.untouched == nil ? restored : []))
  }

  private static func consequence(of defect: Defect) -> String? {
    let saved = "a copy is saved in \(HandEdits.directory)"
    if let mismatch = defect.mismatchAtRisk { return "\(defect.sentence); \(mismatch.loss); \(saved)" }
    if defect.mismatch != nil { return "\(defect.sentence); the file returns with that edit" }
    if defect.kind == .nodeMark {
      return defect.difference.map { _ in "\(defect.sentence); its other value is overwritten" }
    }
    return defect.isWritten ? "\(defect.sentence); that is undone, and \(saved)" : nil
  }
}
