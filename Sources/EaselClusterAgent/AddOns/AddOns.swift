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
    /// The layers that lack only a server which a later layer brings.
    var awaitingLaterLayers: Set<String> = []
    /// What has failed besides the layers.
    var problem: EaselError?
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
  /// The digests of objects that differ in more than their ignored fields.
  var confirmedDrift: [Place: String] = [:]
  var plans = Plans()
  var unfinished: [String: Installation.Progress] = [:]
  /// Of the running pass: the installations that have run ahead of their turn.
  var concurrentResults: [String: Installation.Attempt] = [:]
  private var isPruned = false
  /// Of the running pass: profiles are large, so it does not stay.
  private var definition: Definition?
  var attempts: [String: Attempts] = [:]
  /// The removals that are announced or have failed, by layer.
  var removals: [String: Attempts] = [:]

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
      (unfinished, isPruned, removals, confirmedDrift, plans) = ([:], false, [:], [:], Plans())
    }
    follow()
    guard let layers = outline?.layers, observations.areCurrent else { return nil }
    var report = Report()
    var unhealthy: [Outline.Layer] = []
    // A pass that ends early must not forget what is installed.
    defer {
      for (layer, attempt) in concurrentResults { inventories[layer] = attempt.inventory }
      concurrentResults = [:]
    }
    for (index, layer) in layers.enumerated() {
      let blocker = unhealthy.first(where: layer.waits)
      if blocker == nil { try await installConcurrently(from: layers[index...], after: unhealthy, spec, secret) }
      let addOn = try await bring(layer, spec, secret, blocker: blocker?.name, &report)
      report.addOns.append(addOn)
      if layer.waitsForHealth, addOn.phase != .healthy, !report.awaitingLaterLayers.contains(layer.name) {
        unhealthy.append(layer)
      }
    }
    do {
      try await removeUnused(spec, secret, &report)
      if !isPruned, report.addOns.allSatisfy({ $0.phase == .healthy }) {
        isPruned = true
        try await ProfilePruning.prune(
          in: cluster, keeping: Set(spec.profiles + inventories.values.flatMap { $0.good?.profiles ?? [] }))
      }
    } catch let error as EaselError where !error.is(.unreachable) {
      log(message(of: error))
      report.problem = error
      report.lookAgain(in: 30)
    }
    follow()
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
      _ = try layer.digest.get()
      var progress: (phase: AddOn.Phase, message: String) = (.failed, "")
      if refusal(of: layer) == nil {
        if let blocker, !isInstalled(layer) { return state(.pending, "waits for \(blocker)") }
        progress = try await advance(layer, spec, secret, &report)
      }
      guard let refusal = refusal(of: layer) else { return state(progress.phase, progress.message) }
      report.awaitingLaterLayers.remove(layer.name)
      let outcome = try await rollBack(layer, refusal, spec, secret, &report)
      return state(.failed, outcome)
    } catch let error as EaselError where !error.is(.unreachable) {
      noteFailure(of: layer.name, error, &report)
      return state(.failed, message(of: error))
    }
  }

  /// Installs, repairs and examines the desired version of a layer, and refuses it if it fails.
  private mutating func advance(
    _ layer: Outline.Layer, _ spec: ClusterResource.Spec, _ secret: JSON, _ report: inout Report
  ) async throws -> (phase: AddOn.Phase, message: String) {
    if !isInstalled(layer) {
      if isDue(layer.name, &report) {
        do { try await install(layer.name, spec, secret) } catch let error as EaselError
          where !error.is(.unreachable) && inventories[layer.name]?.digest == nil
        {
          guard error.isFaultOfLayer || isLate(layer.name), try await refuse(layer, spec, because: message(of: error))
          else { throw error }
          return (.failed, message(of: error))
        }
      } else if let error = attempts[layer.name]?.error {
        return (.failed, error)
      }
      if let waiting = unfinished[layer.name]?.reason {
        _ = isDue(layer.name, &report)
        // Usually the operator that should provide it does not run.
        let cause = try await self.health(of: layer.name, spec, secret, &report, ofMissing: false).reason
        let reason = outline?.redacted((cause.map { "\($0); " } ?? "") + waiting) ?? ""
        guard isLate(layer.name) else { return (.installing, reason) }
        _ = try await refuse(layer, spec, because: reason)
        return (.failed, reason)
      }
    } else if var inventory = inventories[layer.name], inventory.refused != nil {
      // The definition has returned to the installed version.
      inventory.refused = nil
      try await save(inventory)
    }
    try await settle(layer, spec, secret, &report)
    let conflicts = noteConflicts(of: layer.name, &report)
    let health = try await self.health(of: layer.name, spec, secret, &report)
    guard let reason = health.reason else {
      try await noteHealth(of: layer.name, spec)
      return (.healthy, conflicts.first ?? "")
    }
    guard inventories[layer.name]?.wasHealthy == false else { return (.degraded, reason) }
    var hasFailed = isLate(layer.name)
    if report.awaitingLaterLayers.contains(layer.name) {
      // Its time counts from the start of the layers that it waits for.
      let later = (outline?.layers ?? []).drop { $0.name != layer.name }
      hasFailed = later.allSatisfy { isInstalled($0) && isLate($0.name) }
    }
    if case .failed = health { hasFailed = true }
    if hasFailed { _ = try await refuse(layer, spec, because: reason) }
    return (hasFailed ? .failed : .installing, reason)
  }

  mutating func install(
    _ layer: String, _ spec: ClusterResource.Spec, _ secret: JSON, from profiles: [Cluster.ProfileReference]? = nil,
    insteadOf refusal: Inventory.Refusal? = nil
  ) async throws {
    var attempt = concurrentResults.removeValue(forKey: layer)
    if attempt == nil {
      attempt = try await prepare(layer, spec, secret, from: profiles)
      attempt?.inventory.refused = refusal
      await attempt?.run()
    }
    guard let attempt else { return }
    inventories[layer] = attempt.inventory
    if try attempt.result.get() {
      attempts[layer] = nil
    } else {
      unfinished[layer] = attempt.progress
      if attempts[layer]?.error != nil { attempts[layer] = nil }
      attempts[layer, default: Attempts()].poll()
    }
    follow()
    try await observations.wait(for: attempt.progress.installed)
    try await pruneReplaced(layer, spec, secret)
  }

  /// Nil for a layer that the profiles lack.
  mutating func prepare(
    _ layer: String, _ spec: ClusterResource.Spec, _ secret: JSON, from profiles: [Cluster.ProfileReference]? = nil
  ) async throws -> Installation.Attempt? {
    var progress = unfinished.removeValue(forKey: layer)
    if progress == nil, let rendered = try await render(layer, spec, secret, from: profiles) {
      log("installing \(layer) \(rendered.layer.version)")
      progress = Installation.Progress(rendered)
    }
    guard let progress else { return nil }
    let needsOthers = progress.rendered.chart != nil && !progress.hasChart
    return Installation.Attempt(
      installation: installation(of: layer), progress: progress,
      inventory: inventories[layer] ?? Inventory(layer: layer, since: .wallClock()),
      others: needsOthers ? try await others(than: layer, spec, secret) : Installation.Others())
  }

  private mutating func others(than layer: String, _ spec: ClusterResource.Spec, _ secret: JSON) async throws
    -> Installation.Others
  {
    var others = Installation.Others(definitions: try await definitions(besides: layer, spec, secret))
    let ignored = installation(of: layer).ignored
    for inventory in inventories.values where !ignored.fields.isEmpty {
      others.withIgnoredFields.formUnion(inventory.leaving.union(inventory.objects.keys).filter(ignored.cover))
    }
    guard let inventory = inventories[layer], inventory.release != nil else { return others }
    let ownership = try await self.ownership(besides: layer, spec, secret)
    others.needed = Set(
      inventory.objects.keys.filter { ownership.isInProfile($0) || ownership.isRecorded($0, besides: layer) })
    return others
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

  func installation(of layer: String) -> Installation {
    let ignored = outline?.layers.first { $0.name == layer }?.ignored
    return Installation(cluster: cluster, name: name, helm: helm, ignored: ignored ?? IgnoredFields())
  }

  // MARK: State

  /// Writes it if it has changed.
  mutating func save(_ inventory: Inventory) async throws {
    if inventory != inventories[inventory.layer] { try await inventory.write(to: cluster, of: name) }
    inventories[inventory.layer] = inventory
  }

  /// In the desired version.
  func isInstalled(_ layer: Outline.Layer) -> Bool {
    inventories[layer.name]?.digest.map { $0 == (try? layer.digest.get()) } ?? false
  }

  func hasLeft(_ layer: String) -> Bool { outline?.layers.contains { $0.name == layer } == false }

  private func isLate(_ layer: String) -> Bool {
    inventories[layer].map { Timestamp.wallClock().seconds(since: $0.since) > patience } ?? false
  }

  /// Without the values of masked variables.
  func message(of error: EaselError) -> String {
    let count = error.each.count
    return (outline?.redacted(error.each[0].description) ?? "") + (count > 1 ? ", and \(count - 1) more" : "")
  }

  mutating func noteFailure(of layer: String, _ error: EaselError, _ report: inout Report) {
    let text = message(of: error)
    log("\(layer): \(text)")
    attempts[layer, default: Attempts()].fail(text)
    report.lookAgain(in: attempts[layer]?.rest ?? 10)
  }

  func isDue(_ layer: String, _ report: inout Report) -> Bool {
    guard let rest = attempts[layer]?.rest, rest > 0 else { return true }
    report.lookAgain(in: rest)
    return false
  }
}
