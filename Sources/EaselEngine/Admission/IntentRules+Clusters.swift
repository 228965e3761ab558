internal import EaselModel
internal import EaselPlans

/// Intents about clusters.
extension IntentRules {
  func create(
    _ name: String, _ given: Cluster.Spec, _ labels: [String: String], clusterUID: UID, operationUID: UID
  ) throws -> Admitted {
    var spec = given
    guard spec.origin == nil else {
      throw EaselError(.refused, .permanent, "only an adoption sets it", advice: "remove it", field: "spec.origin")
    }
    try checkMaintenance(of: spec)
    let platform = Platforms.of(spec.mode).admission
    try platform.applyDefaults(to: &spec, name: name, replacing: nil, self)
    let profile = site.profiles.settle(profilesOf: &spec)
    try throwAll(
      ClusterValidation.check(name: name, spec: spec, profile: profile, masked: sealed)
        + site.profiles.compositionProblems(of: spec) + LabelValidation.check(labels))
    if site.clusters.first(named: name) != nil {
      throw EaselError(
        .conflict, .clusterExists, "cluster \"\(name)\" already exists",
        advice: "choose another name, or change the existing cluster")
    }
    guard profile != nil else {
      throw EaselError(
        .refused, .unknownProfile, "there is no profile \"\(spec.profile.name)\"", field: "spec.profile.name")
    }
    try platform.requireMachines(for: spec, of: nil, self)
    let fetches = try platform.fetches(for: spec, insteadOf: nil, nil, profile, self)
    var cluster = Cluster(
      metadata: Metadata(name: name, uid: clusterUID, createdAt: now, labels: labels), spec: spec)
    try seal(&cluster, profile)
    _ = try sealLogins(of: &cluster, insteadOf: nil)
    var operation = makeOperation(
      .createCluster, "create", on: ObjectReference(cluster), generation: 1, uid: operationUID)
    operation.spec.fetches = fetches
    return accept(
      operation, "create",
      "create cluster \(name) with \(machines(of: spec)) at \(spec.kubernetesVersion)"
        + (spec.image.map { " on \($0)" } ?? ""),
      writing: [Record(cluster)])
  }

  /// `1 control plane and 2 workers`, with the pools by name where there is more than the usual one.
  private func machines(of spec: Cluster.Spec) -> String {
    let planes = count(spec.controlPlane.replicas, "control plane")
    guard spec.pools.contains(where: { $0.name != "workers" }) else {
      return "\(planes) and \(count(spec.machineCount - spec.controlPlane.replicas, "worker"))"
    }
    let pools = spec.pools.map { "pool \($0.name) of \($0.replicas)" }
    return "\(planes), \(pools.joined(separator: ", "))"
  }

  func change(
    _ name: String, to given: Cluster.Spec, expecting: Int64?, deletingDataOf released: [String] = [], operationUID: UID
  ) throws -> Admitted {
    var cluster = try self.cluster(name)
    // Before anything else: what was meant for another definition must not be judged by this one.
    if let expecting, expecting != cluster.metadata.generation {
      throw EaselError(
        .conflict, .conflict, "cluster \(name) was changed since it was read",
        advice: "reload it and repeat the change")
    }
    let old = cluster.spec
    var spec = given.keepingDefaults(of: old)
    try requireOwned(cluster)
    if spec.maintenance != old.maintenance { try checkMaintenance(of: spec) }
    if released.isEmpty, let admitted = changeMaintenance(of: cluster, to: spec) { return admitted }
    let platform = Platforms.of(cluster).admission
    try platform.applyDefaults(to: &spec, name: name, replacing: cluster, self)
    let profile = site.profiles.settle(profilesOf: &spec)
    // A cluster that was adopted keeps its secrets to itself: they are asked for with its next profile.
    let masked = spec.profiles == old.profiles ? nil : sealed?.union(cluster.maskedValues)
    try throwAll(
      ClusterValidation.check(name: name, spec: spec, insteadOf: old, profile: profile, masked: masked)
        + site.profiles.compositionProblems(of: spec))
    try platform.checkChange(to: spec, of: cluster, self)
    if spec.kubernetesVersion != old.kubernetesVersion {
      try requireNoDowngrade(of: cluster, to: spec.kubernetesVersion)
    }
    try requireSameNetwork(old.profile, profile)
    try checkReleased(released, from: old, to: profile)
    let reference = ObjectReference(cluster)
    let sealsValues = sealed?.isEmpty == false
    if sealsValues {
      try requireIdle(reference)
      try seal(&cluster, profile)
    }
    if spec == old, !sealsValues {
      if let operation = running(on: cluster.uid),
        operation.spec.verb == .createCluster || operation.spec.before.map({ $0 != spec }) ?? false
      {
        if operation.abortedAt != nil { throw busy(name, operation) }
        // Asked for again while it is being done: whoever waits, waits for that.
        var joined = nothing(
          reference, "change", "operation \(operation.name) is already doing this, so no other is started")
        joined.submission.operation = ObjectReference(operation)
        return joined
      }
      let lacking = site.lackingSettings(cluster)
      if !lacking.isEmpty, running(on: cluster.uid) == nil {
        let operation = makeOperation(
          .changeCluster, "change", on: reference, generation: cluster.metadata.generation, before: old,
          uid: operationUID)
        return accept(
          operation, "change", "apply the settings of cluster \(name) to \(list(lacking.map(\.name)))",
          writing: [Record(cluster)])
      }
      let behind = site.behind(cluster)
      guard !behind.isEmpty, running(on: cluster.uid) == nil else {
        return nothing(reference, "change", "cluster \(name) is unchanged")
      }
      try requireNoDowngrade(of: cluster, to: spec.kubernetesVersion)
      return try finish(cluster, behind, operationUID: operationUID)
    }
    if let operation = running(on: cluster.uid) {
      return try amend(operation, cluster, to: spec)
    }
    guard cluster.status.initializedAt != nil else {
      throw EaselError(
        .refused, .notRunning, "cluster \(name) was never created completely, so it cannot be changed",
        advice: "delete it and create it again")
    }
    try platform.requireMachines(for: spec, of: cluster, self)
    let fetches = try platform.fetches(for: spec, insteadOf: old, cluster, profile, self)
    let (verb, word, detail) = describe(from: old, to: spec, name: name)
    cluster.spec = spec
    cluster.metadata.generation += 1
    var operation = makeOperation(
      verb, word, on: reference, generation: cluster.metadata.generation, before: old, uid: operationUID)
    operation.spec.fetches = fetches
    operation.spec.deletesData = released.isEmpty ? nil : released
    let forgotten = try sealLogins(of: &cluster, insteadOf: old)
    var admitted = accept(operation, word, detail, writing: [Record(cluster)])
    admitted.forgottenSecrets = forgotten
    return admitted
  }

  /// The definition stays as it is: machines that an abort or a skip has left behind are brought to its version.
  private func finish(_ cluster: Cluster, _ behind: [Machine], operationUID: UID) throws -> Admitted {
    var operation = makeOperation(
      .upgradeCluster, "upgrade", on: ObjectReference(cluster), generation: cluster.metadata.generation,
      before: cluster.spec, uid: operationUID)
    operation.spec.fetches = try Platforms.of(cluster).admission.fetches(
      for: cluster.spec, insteadOf: nil, cluster, nil, self)
    return accept(
      operation, "upgrade",
      "upgrade \(list(behind.map(\.name))) of cluster \(cluster.name) to "
        + (cluster.spec.image?.description ?? "\(cluster.spec.kubernetesVersion)"),
      writing: [Record(cluster)])
  }

  /// Which workflow a difference needs, from the narrowest to the widest.
  private func describe(
    from old: Cluster.Spec, to new: Cluster.Spec, name: String
  ) -> (verb: Operation.Verb, word: String, detail: String) {
    var parts: [String] = []
    let versions = old.kubernetesVersion != new.kubernetesVersion
    let planes = old.controlPlane.replicas != new.controlPlane.replicas
    let pools = old.pools != new.pools
    let changed = new.variables.changes(since: old.variables).union(sealed ?? [])
    let profile = old.profiles != new.profiles || !changed.isEmpty
    if old.profile != new.profile { parts.append("profile from \(old.profile.text) to \(new.profile.text)") }
    if old.addOnProfiles != new.addOnProfiles {
      parts.append(
        new.addOnProfiles.isEmpty
          ? "no add-on profiles" : "add-on profiles \(new.addOnProfiles.map(\.text).joined(separator: ", "))")
    }
    let fields = (new.infrastructure?.values ?? [:]).changes(since: old.infrastructure?.values ?? [:])
    let values = changed.union(fields).sorted()
    if !values.isEmpty { parts.append("values of \(values.joined(separator: ", "))") }
    let patches = old.infrastructure?.patches != new.infrastructure?.patches
    if patches { parts.append("its patches") }
    let image = old.image != new.image
    if image, let before = old.image, let after = new.image { parts.append("from \(before) to \(after)") }
    if versions {
      parts.append((image ? "Kubernetes " : "") + "from \(old.kubernetesVersion) to \(new.kubernetesVersion)")
    }
    if planes { parts.append("control plane from \(old.controlPlane.replicas) to \(new.controlPlane.replicas)") }
    for pool in new.pools {
      let before = old.pools.first { $0.name == pool.name }
      if before?.size != pool.size {
        parts.append("pool \(pool.name) from \(before?.size.text ?? "0") to \(pool.size.text)")
      } else if before != pool {
        parts.append("pool \(pool.name)'s settings")
      }
    }
    for pool in old.pools where !new.pools.contains(where: { $0.name == pool.name }) {
      parts.append("pool \(pool.name) from \(pool.size.text) to 0")
    }
    let hosts = { (spec: Cluster.Spec) in spec.controlPlane.hosts + spec.pools.flatMap(\.hosts) }
    let (named, still) = (hosts(old), Set(hosts(new)))
    let dropped = named.filter { !still.contains($0) }
    if !dropped.isEmpty { parts.append("without the preferred hosts \(dropped.joined(separator: ", "))") }
    if old.infrastructure?.paused != new.infrastructure?.paused {
      let word = new.infrastructure?.paused == true ? "pause" : "resume"
      return (.changeCluster, word, (["\(word) cluster \(name)"] + parts).joined(separator: ", "))
    }
    let settings = SettingsChange.between(old, new).map(\.part.words)
    parts += settings
    let words = parts.isEmpty ? "its settings" : parts.joined(separator: ", ")
    guard settings.isEmpty else { return (.changeCluster, "change", "change cluster \(name): \(words)") }
    switch (versions || image, planes, pools, profile) {
    case (false, false, false, true) where fields.isEmpty && !patches:
      return (.changeProfile, "change", "change cluster \(name): \(words)")
    case (true, false, false, false): return (.upgradeCluster, "upgrade", "upgrade cluster \(name) \(words)")
    case (false, true, false, false): return (.scaleControlPlane, "scale", "scale cluster \(name): \(words)")
    case (false, false, true, false): return (.scalePool, "scale", "scale cluster \(name): \(words)")
    default: return (.changeCluster, "change", "change cluster \(name): \(words)")
    }
  }

  /// While an operation runs, a pool of which nothing has been started may still be given another size.
  private func amend(_ operation: Operation, _ cluster: Cluster, to spec: Cluster.Spec) throws -> Admitted {
    var cluster = cluster
    let own = site.machines.of(cluster.uid)
    var onlyPools = spec
    onlyPools.pools = cluster.spec.pools
    let started = { (pool: String) in
      own.contains { machine in machine.spec.pool == pool }
    }
    let changed =
      spec.pools.filter { pool in cluster.spec.pools.first { $0.name == pool.name } != pool }.map(\.name)
      + cluster.spec.pools.filter { pool in !spec.pools.contains { $0.name == pool.name } }.map(\.name)
    let allowed: Set<Operation.Verb> = [.createCluster, .scalePool, .changeCluster]
    guard onlyPools == cluster.spec, allowed.contains(operation.spec.verb), !changed.contains(where: started),
      operation.abortedAt == nil
    else {
      throw busy(cluster.name, operation)
    }
    try Platforms.of(cluster).admission.requireMachines(for: spec, of: cluster, self)
    cluster.spec = spec
    cluster.metadata.generation += 1
    var operation = operation
    operation.spec.targetGeneration = cluster.metadata.generation
    return accept(
      operation, "change", "change pool \(changed.joined(separator: ", ")) of \(cluster.name) before it starts",
      writing: [Record(cluster)])
  }

  func remove(_ machine: String, from name: String, operationUID: UID) throws -> Admitted {
    var cluster = try self.cluster(name)
    try requireOwned(cluster)
    let machine = try self.machine(machine, of: cluster)
    try cluster.requireManaged(to: "remove machines")
    if let problem = cluster.endpointProblem(without: machine) { throw EaselError(.refused, .adopted, problem) }
    try requireIdle(ObjectReference(cluster))
    let old = cluster.spec
    var left = ""
    if machine.isControlPlane {
      let standing = site.machines.of(cluster.uid).filter { $0.isControlPlane }
      if standing.count <= 1 {
        throw EaselError(
          .refused, .lastControlPlane, "\(machine.name) is the last control plane of \(name)",
          advice: "delete the cluster, or scale its control plane to 3 first")
      }
      // Removing leaves an even number, as while a member is replaced: the next scale brings it to an odd one again.
      cluster.spec.controlPlane.replicas -= 1
      left = "; its control plane then has \(cluster.spec.controlPlane.replicas)"
    } else if let index = cluster.spec.pools.firstIndex(where: { $0.name == machine.spec.pool }) {
      cluster.spec.pools[index].replicas = max(0, cluster.spec.pools[index].replicas - 1)
    }
    cluster.spec.forgetHost(of: machine)
    cluster.metadata.generation += 1
    var operation = makeOperation(
      .removeMachine, "remove", on: ObjectReference(cluster), subjects: [ObjectReference(machine)],
      generation: cluster.metadata.generation, before: old, uid: operationUID)
    if cluster.spec.has(.hosts) {
      var request = RepairRequest(rules: self, cluster: cluster)
      if let host = request.host(of: machine), host.isDown { request.repair.consequences = [host.fenceWords] }
      if request.isLost(machine) || request.hasFailed(machine) { operation.spec.repair = request.repair }
    }
    return accept(
      operation, "remove", "remove machine \(machine.name) from cluster \(name)\(left)", writing: [Record(cluster)])
  }

  func delete(_ name: String, operationUID: UID) throws -> Admitted {
    let known = try self.cluster(name)
    try requireOwned(known)
    try requireIdle(ObjectReference(known))
    let cluster = try Platforms.of(known).admission.prepare(.deleteCluster, on: known, about: nil, self)
    let operation = makeOperation(
      .deleteCluster, "delete", on: ObjectReference(cluster), generation: cluster.metadata.generation,
      before: cluster.spec, uid: operationUID)
    return accept(
      operation, "delete", "delete cluster \(name)", writing: cluster == known ? [] : [Record(cluster)])
  }

  func count(_ number: Int, _ word: String) -> String { "\(number) \(word)\(number == 1 ? "" : "s")" }
}
