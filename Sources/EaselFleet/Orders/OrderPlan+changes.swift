import EaselEngine
import EaselModel
import EaselYAML

/// The intents that bring a site to its order.
extension OrderPlan {
  mutating func decide() throws {
    for part in parts where !isBeingCalledOff(part) {
      let isWatched = part.kind == .cluster || part.named != .null
      ledger.baseline[part.key] = isWatched ? try part.current(in: site) : nil
    }
    next = ledger
    next.sealedReceivers =
      input.sealedReceivers.isEmpty ? nil : input.sealedReceivers.mapValues { $0.map { $0.masked(in: site.site) } }
    decideDeletions()
    for manifest in input.manifests where OrderPart(key: manifest.record.kind.rawValue.lowercased()) == nil {
      try placed(in: manifest) { try $0.decideOnce(manifest) }
    }
    for part in parts where !isBeingCalledOff(part) { try placed(in: part.manifest) { try $0.decide(part) } }
  }

  private mutating func placed(in manifest: Manifest?, _ work: (inout Self) throws -> Void) throws {
    do { try work(&self) } catch let error as EaselError { throw manifest?.placed(error) ?? error }
  }

  private mutating func decideDeletions() {
    for cluster in site.clusters where isDeleted(cluster.name) && ledger.ordered["delete/\(cluster.uid)"] == nil {
      changes.append((.deleteCluster(name: cluster.name), nil))
      effects.append("cluster/\(cluster.name) is deleted with all its data")
    }
    // A deletion that is aborted at the site is not repeated.
    next.ordered = (input.member.deleteClusters ?? [:]).values.reduce(into: [:]) { $0["delete/\($1)"] = true }
  }

  /// A profile, or a kind that the site refuses.
  private mutating func decideOnce(_ manifest: Manifest) throws {
    guard let intent = try manifest.record.object.change(in: site, generation: nil) else { return }
    changes.append((intent, manifest))
    effects.append("profile/\(manifest.record.name) is added")
  }

  private mutating func decide(_ part: OrderPart) throws {
    let old = ledger.named?[part.key] ?? .null
    next.named?[part.key] = part.named == .null ? nil : part.named
    guard let current = try part.current(in: site) else {
      // One that was named before was deleted at the site, and that was kept.
      if let definition = part.definition, old == .null { try create(part, definition) }
      if part.definition == nil, part.kind == .cluster { next.named?[part.key] = nil }
      return
    }
    let fallback = part.definition ?? ledger.own?[part.key] ?? current
    var own = next.own ?? [:]
    own[part.key] =
      part.definition == nil && part.named != .null ? current.changed(from: old, to: .null, fallback: fallback) : nil
    next.own = own.isEmpty ? nil : own
    let value = try part.stored(current.changed(from: old, to: part.named, fallback: fallback), in: site)
    if part.kind == .cluster, let known = site.clusters.first(named: part.name) {
      return try change(known, to: value.decoded(), part, current)
    }
    guard value != current, part.named != .null || part.kind != .host else { return }
    switch part.kind {
    case .site: add(.configureSite(spec: try unmasked(value.decoded()), expecting: site.site.metadata.generation), part)
    case .labels:
      let old = site.clusters.first(named: part.name)?.metadata.labels
      add(.setLabels(cluster: part.name, labels: try value.decoded(), expecting: old), part)
    default: try part.manifest?.record.object.change(in: site, generation: nil).map { add($0, part) }
    }
    note(part, from: current, to: value)
  }

  private mutating func add(_ intent: Intent, _ part: OrderPart) { changes.append((intent, part.manifest)) }

  private mutating func note(_ part: OrderPart, from current: JSON, to value: JSON) {
    desired[part.key] = value
    effects += changeLines(of: part, from: current, to: value)
  }

  private func changeLines(of part: OrderPart, from current: JSON, to value: JSON) -> [String] {
    func line(_ difference: (path: [String], old: JSON, new: JSON)) -> String {
      describe(difference, of: part) { "\($0) -> \($1)" }
    }
    return current.differences(to: value).flatMap { difference in
      guard difference.path == ["pools"] else { return [line(difference)] }
      let (old, new) = (difference.old.array ?? [], difference.new.array ?? [])
      return Set((old + new).compactMap(\.name.string)).sorted().flatMap { name in
        let (before, after) = (old.first { $0.name.string == name }, new.first { $0.name.string == name })
        if let before, let after { return before.differences(to: after, at: ["pools", name]).map(line) }
        let replicas = (before ?? after)?.replicas.int ?? 0
        return [
          "\(part.key) pools.\(name): \(after == nil ? "removed" : "added"), with \(replicas) \(replicas == 1 ? "machine" : "machines")"
        ]
      }
    }
  }

  private mutating func create(_ part: OrderPart, _ definition: JSON) throws {
    guard let record = part.manifest?.record, let intent = try record.object.change(in: site, generation: nil) else {
      return
    }
    add(intent, part)
    desired[part.key] = definition
    effects.append("\(part.key) is created")
    if let cluster = record.as(Cluster.self) { seal(for: cluster.name, cluster.spec, replacing: nil) }
  }

  private mutating func change(_ known: Cluster, to ordered: Cluster.Spec, _ part: OrderPart, _ current: JSON) throws {
    if let operation = site.operations.active(on: known.uid), operation.isOrdered, operation.canBeCalledOff(on: known),
      let before = operation.spec.before, ordered.takesBack(known.spec, to: before)
    {
      let earlier = try JSON(encoding: before)
      let applied = ledger.named?[part.key] ?? .null
      next.named?[part.key] = applied.taking(earlier.limited(to: applied), where: earlier, differsFrom: current)
      next.baseline[part.key] = earlier
      effects.append("\(part.key): \(operation.name) has touched no node, and is called off")
      return add(.abort(operation: operation.name), part)
    }
    var spec = ordered
    let steps = OrderContent.path(from: known.spec.kubernetesVersion, to: spec.kubernetesVersion, among: input.versions)
    if spec.image == nil, steps.count > 1 {
      spec = known.spec
      spec.kubernetesVersion = steps[0]
      var applied = ledger.named?[part.key] ?? .null
      applied.kubernetesVersion = .string("\(steps[0])")
      next.named?[part.key] = applied
      effects += try changeLines(of: part, from: current, to: JSON(encoding: ordered))
      desired[part.key] = try JSON(encoding: spec)
    } else {
      let values = seal(for: known.name, spec, replacing: known.spec)
      for login in spec.settings.logins where values.contains(login.loginSecret) {
        spec.settings[login: login.host].loginRevision += 1
      }
      guard spec != known.spec || !values.isEmpty else { return }
      note(part, from: current, to: try JSON(encoding: spec))
    }
    add(.changeCluster(name: known.name, spec: spec, expecting: known.metadata.generation), part)
  }

  /// A value waits until a profile or a registry of the cluster has a use for it.
  ///
  /// - Returns: the names of those that are new to the cluster.
  @discardableResult
  private mutating func seal(for cluster: String, _ spec: Cluster.Spec, replacing old: Cluster.Spec?) -> [String] {
    guard let given = input.member.sealed?[cluster] else { return [] }
    var settled = spec
    _ = profiles.settle(profilesOf: &settled)
    let used = secretNames(of: spec)
    let values = given.filter {
      used.contains($0) && (old?.profiles != settled.profiles || ledger.sealed[cluster]?[$0] != $1)
    }
    sealed[cluster] = values.isEmpty ? nil : values
    effects += values.keys.sorted().map { "cluster/\(cluster) gets the sealed value \($0)" }
    return Array(values.keys)
  }

  /// A receiver that the site does not have yet needs its whole address.
  private func unmasked(_ given: Site.Spec) -> Site.Spec {
    var known: [Receiver] = input.manifests.flatMap { $0.record.as(Site.self)?.spec.receivers ?? [] }
    known += input.sealedReceivers.values.joined()
    known += input.formerReceivers
    func whole(_ receiver: Receiver) -> Receiver { known.first { $0.masked(in: site.site) == receiver } ?? receiver }
    var spec = given
    spec.notify = spec.notify?.map(whole)
    spec.heartbeat = spec.heartbeat?.map(whole)
    return spec
  }
}

extension Cluster.Spec {
  /// Whether this spec no longer wants what the change from `before` to `pending` brings.
  fileprivate func takesBack(_ pending: Self, to before: Self) -> Bool {
    kubernetesVersion < pending.kubernetesVersion
      || pending.machineCount > before.machineCount && machineCount < pending.machineCount
      || pending.image != before.image && image != pending.image
      || pending.profiles != before.profiles && profiles != pending.profiles
      || pending.variables != before.variables && variables != pending.variables
  }
}

extension Operation {
  /// Whether an order has requested it.
  package var isOrdered: Bool { spec.actor.hasSuffix(OrderPlan.actorSuffix) }

  /// Whether it waits, for its window or for free hosts, and has touched no node.
  package func canBeCalledOff(on cluster: Cluster) -> Bool {
    isUntouched(on: cluster)
      || status.phase == .blocked && abortedAt == nil && spec.before != nil
        && status.steps.flatMap(\.items).allSatisfy { $0.task == nil && !$0.state.isOver }
  }
}
