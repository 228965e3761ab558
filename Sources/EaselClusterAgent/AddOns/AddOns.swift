import EaselKube
import EaselModel

/// Keeps the add-ons of a cluster as its definition wants them. Each pass does what can be done now.
struct AddOns {
  /// What a pass has found.
  struct Report {
    var addOns: [ClusterObservation.AddOn] = []
    /// Objects that have left the profile but hold data.
    var kept: [Place] = []
    /// Changed objects of layers that are not repaired.
    var drifted: [Place] = []
    /// The objects that another controller keeps changing, each as a sentence.
    var conflicts: [String] = []
    /// Seconds until another look is needed, if nothing changes; nil: none.
    var nextLook: Double?

    mutating func lookAgain(in seconds: Double) { nextLook = min(nextLook ?? seconds, seconds) }
  }

  let cluster: KubeClient
  let name: String
  let helm: Helm
  /// Seconds that a new version has to become healthy before it counts as failed.
  let patience: Double
  let log: @Sendable (String) -> Void

  private(set) var observations: Observations
  var inventories: [String: Inventory]
  private(set) var outline: Outline?
  var repairs = Repairs()
  private var unfinished: [String: Installation.Progress] = [:]
  private var isPruned = false
  /// Of the running pass: profiles are large, so it does not stay.
  private var definition: Definition?
  var attempts: [String: Attempts] = [:]

  init(
    _ cluster: KubeClient, name: String, helm: Helm, patience: Double, bell: Bell,
    log: @escaping @Sendable (String) -> Void
  ) async throws {
    (self.cluster, self.name, self.helm, self.patience, self.log) = (cluster, name, helm, patience, log)
    observations = Observations(cluster, bell: bell, log: log)
    inventories = try await Inventory.all(in: cluster, of: name)
  }

  /// - Returns: nil while the state of the add-ons is not known yet.
  mutating func pass(_ spec: ClusterResource.Spec, secret: JSON) async throws -> Report? {
    defer { definition = nil }
    let source = Outline.Source(spec, secret: secret)
    if outline?.source != source {
      let definition = try await Definition(spec, secret: secret, in: cluster)
      (self.definition, outline, attempts) = (definition, Outline(definition, source), [:])
      (unfinished, isPruned) = ([:], false)
    }
    follow()
    guard let layers = outline?.layers, observations.areCurrent else { return nil }
    var report = Report()
    var blocker: String?
    var areAllInstalled = true
    for layer in layers {
      // No layer of the network can be healthy before nodes are Ready, and that takes all of them.
      let addOn = try await bring(layer, spec, secret, blocker: layer.isNetwork ? nil : blocker, &report)
      report.addOns.append(addOn)
      if (try? layer.digest.get()) != inventories[layer.name]?.digest { areAllInstalled = false }
      if layer.waitsForHealth, addOn.phase != .healthy { blocker = blocker ?? layer.name }
    }
    // What has moved to another layer must belong to it before the old one goes.
    try await removeOthers(than: layers, Set(spec.deleteData ?? []), canBegin: areAllInstalled, &report)
    follow()
    if !isPruned, report.addOns.allSatisfy({ $0.phase == .healthy }) {
      isPruned = true
      try await ProfilePruning.prune(
        in: cluster, keeping: Set(spec.profiles + inventories.values.flatMap { $0.good?.profiles ?? [] }))
    }
    return report
  }

  private mutating func follow() {
    observations.follow(Set(inventories.values.flatMap { Array($0.objects.keys) + $0.kept }.map(\.kind)))
  }

  // MARK: One layer

  private mutating func bring(
    _ layer: Outline.Layer, _ spec: ClusterResource.Spec, _ secret: JSON, blocker: String?, _ report: inout Report
  ) async throws -> ClusterObservation.AddOn {
    func state(_ phase: AddOn.Phase, _ message: String = "") -> ClusterObservation.AddOn {
      ClusterObservation.AddOn(
        name: layer.name, version: inventories[layer.name]?.version ?? "", phase: phase, message: message)
    }
    do {
      let digest = try layer.digest.get()
      let known = inventories[layer.name]
      let refusal = known?.refused.flatMap { $0.digest == digest ? $0 : nil }
      if let refusal, known?.digest == nil, let good = known?.good, isDue(layer.name, &report) {
        try await install(layer.name, spec, secret, from: good.profiles, insteadOf: refusal)
      }
      if known?.digest != digest, refusal == nil {
        if let blocker { return state(.pending, "waits for \(blocker)") }
        if isDue(layer.name, &report) {
          try await install(layer.name, spec, secret)
        } else if let error = attempts[layer.name]?.error {
          return state(.failed, error)
        }
        if let waiting = unfinished[layer.name]?.reason, let since = inventories[layer.name]?.since {
          _ = isDue(layer.name, &report)
          // Usually the operator that should provide it does not run.
          let cause = try await health(of: layer.name, &report, ofMissing: false).reason.map { "\($0); " } ?? ""
          let isLate = Timestamp.wallClock().seconds(since: since) > patience
          return state(isLate ? .failed : .installing, outline?.redacted(cause + waiting) ?? "")
        }
      }
      try await settle(layer, spec, secret, &report)
      let conflicts = repairs.conflicts(among: (inventories[layer.name]?.objects ?? [:]).keys)
      report.conflicts += conflicts
      if !conflicts.isEmpty { report.lookAgain(in: 600) }
      let health = try await health(of: layer.name, &report)
      if let refusal {
        return state(
          .failed, "\(layer.version) has failed, so \(known?.version ?? "") was installed again: \(refusal.reason)")
      }
      guard let reason = health.reason else {
        try await noteHealth(of: layer.name, spec)
        return state(.healthy, conflicts.first ?? "")
      }
      guard let inventory = inventories[layer.name], !inventory.wasHealthy else { return state(.degraded, reason) }
      var hasFailed = Timestamp.wallClock().seconds(since: inventory.since) > patience
      if case .failed = health { hasFailed = true }
      if hasFailed, layer.onFailure == .rollBack, try await rollBack(layer, digest, spec, secret, reason) {
        report.lookAgain(in: 1)
      }
      return state(hasFailed ? .failed : .installing, reason)
    } catch let error as EaselError where error.code != "Unreachable" {
      let count = error.each.count
      let message = (outline?.redacted(error.each[0].description) ?? "") + (count > 1 ? ", and \(count - 1) more" : "")
      log("\(layer.name): \(message)")
      attempts[layer.name, default: Attempts()].fail(message)
      report.lookAgain(in: attempts[layer.name]?.rest ?? 10)
      return state(.failed, message)
    }
  }

  mutating func install(
    _ layer: String, _ spec: ClusterResource.Spec, _ secret: JSON, from profiles: [Cluster.ProfileReference]? = nil,
    insteadOf refusal: Inventory.Refusal? = nil
  ) async throws {
    var progress: Installation.Progress
    if let started = unfinished.removeValue(forKey: layer), profiles == nil {
      progress = started
    } else {
      guard let rendered = try await render(layer, spec, secret, from: profiles) else { return }
      log("installing \(layer) \(rendered.layer.version)")
      progress = Installation.Progress(rendered)
    }
    var inventory = inventories[layer] ?? Inventory(layer: layer, since: .wallClock())
    inventory.refused = refusal
    defer { inventories[layer] = inventory }
    if try await installation(spec).install(&progress, &inventory, sparing: objects(besides: layer)) {
      attempts[layer] = nil
    } else {
      unfinished[layer] = progress
      if attempts[layer]?.error != nil { attempts[layer] = nil }
      attempts[layer, default: Attempts()].poll()
    }
    inventories[layer] = inventory
    follow()
    try await observations.wait(for: progress.installed)
  }

  mutating func render(
    _ name: String, _ spec: ClusterResource.Spec, _ secret: JSON, from profiles: [Cluster.ProfileReference]?
  ) async throws -> Rendered? {
    let source =
      if let definition, profiles == nil { definition } else {
        try await Definition(spec, profiles: profiles, secret: secret, in: cluster)
      }
    if profiles == nil { definition = source }
    guard let layer = source.profile.addOns.first(where: { $0.name == name }) else { return nil }
    return try await Rendered(layer, source.values, in: cluster)
  }

  func installation(_ spec: ClusterResource.Spec) -> Installation {
    Installation(
      cluster: cluster, name: name, helm: helm,
      removal: Removal(cluster: cluster, released: Set(spec.deleteData ?? [])))
  }

  private func objects(besides layer: String) -> Set<Place> {
    Set(inventories.values.filter { $0.layer != layer }.flatMap(\.objects.keys))
  }

  func isDue(_ layer: String, _ report: inout Report) -> Bool {
    guard let rest = attempts[layer]?.rest, rest > 0 else { return true }
    report.lookAgain(in: rest)
    return false
  }

  // MARK: Health

  private func health(of layer: String, _ report: inout Report, ofMissing: Bool = true) async throws -> Health {
    guard let inventory = inventories[layer] else { return .waiting("is not installed") }
    let examination = Examination(cluster: cluster)
    var worst = Health.healthy
    // A few are enough for a reason.
    var rest = 5
    for place in Examination.causesFirst(inventory.objects.keys) where rest > 0 {
      let seen = observations[place]?.health
      if seen == nil, !ofMissing || place.kind == .job && inventory.wasHealthy { continue }
      var health = seen ?? .waiting("does not exist")
      guard health != .healthy || (!inventory.wasHealthy && Examination.isNeeded(for: place.kind)) else { continue }
      if seen != nil { health = try await examination.health(of: place, health) }
      guard let reason = health.reason else { continue }
      rest -= 1
      if case .failed = health { worst = .failed("\(place): \(reason)") }
      if worst == .healthy { worst = .waiting("\(place): \(reason)") }
    }
    // Pods and endpoints are not watched. What has been wrong for an hour need not be looked at every ten seconds.
    if worst != .healthy {
      let age = Timestamp.wallClock().seconds(since: inventory.since)
      report.lookAgain(in: min(max(10, age / 20), 60) * Double.random(in: 0.8...1.2))
    }
    return worst
  }

  private mutating func noteHealth(of layer: String, _ spec: ClusterResource.Spec) async throws {
    guard var inventory = inventories[layer], !inventory.wasHealthy else { return }
    inventory.wasHealthy = true
    inventory.good = Inventory.Release(
      profile: spec.profile, addOnProfiles: spec.addOnProfiles, version: inventory.version)
    try await inventory.write(to: cluster, of: name)
    inventories[layer] = inventory
    log("\(layer) \(inventory.version) is healthy")
  }

  /// - Returns: false if there is nothing to return to.
  private mutating func rollBack(
    _ layer: Outline.Layer, _ digest: String, _ spec: ClusterResource.Spec, _ secret: JSON, _ reason: String
  ) async throws -> Bool {
    guard let good = inventories[layer.name]?.good, good.profiles != spec.profiles else { return false }
    log("rolling back \(layer.name) to \(good.version): \(reason)")
    try await install(
      layer.name, spec, secret, from: good.profiles, insteadOf: Inventory.Refusal(digest: digest, reason: reason))
    return true
  }

  // MARK: What has left the profile

  private mutating func removeOthers(
    than layers: [Outline.Layer], _ released: Set<String>, canBegin: Bool, _ report: inout Report
  ) async throws {
    var removal = Removal(cluster: cluster, released: released)
    for (layer, known) in inventories.sorted(by: { $0.key > $1.key }) {
      var inventory = known
      let hasLeft = !layers.contains { $0.name == layer }
      removal.releasesLayer = hasLeft && released.contains(layer)
      if hasLeft, !inventory.objects.isEmpty || inventory.release != nil {
        guard canBegin else {
          report.addOns.append(
            .init(name: layer, version: known.version, phase: .removing, message: "waits for the others"))
          continue
        }
        log("removing \(layer)")
        let installation = Installation(cluster: cluster, name: name, helm: helm, removal: removal)
        try await installation.uninstall(&inventory, sparing: objects(besides: layer))
      }
      inventory.kept = inventory.kept.filter { !observations.isMissing($0) }
      let free = inventory.kept.filter(removal.isReleased)
      if !free.isEmpty { inventory.kept.subtract(free.subtracting(try await removal.remove(free))) }
      report.kept += inventory.kept.sorted()
      if hasLeft, inventory.kept.isEmpty {
        try await cluster.delete(.secret, Inventory.name(layer), in: ClusterResource.namespace)
        inventories[layer] = nil
      } else if inventory != known {
        try await inventory.write(to: cluster, of: name)
        inventories[layer] = inventory
      }
    }
  }
}
