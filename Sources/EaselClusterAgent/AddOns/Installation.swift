import EaselKube
import EaselModel

/// Installs one version of a layer, and marks as leaving what the one before had and it has not.
///
/// The inventory is written before anything is changed and after everything is: whoever finds it unfinished begins again, and everything
/// here can be done twice.
struct Installation {
  /// An installation that waits for something; it continues with the objects that are left.
  struct Progress {
    let rendered: Rendered
    /// With the digests of their fields.
    var installed: [Place: String] = [:]
    var hasChart = false
    /// Why objects cannot be applied yet.
    var reason: String?

    init(_ rendered: Rendered) { self.rendered = rendered }
  }

  /// What the rest of the profile means for a chart.
  struct Others {
    /// The custom resource definitions that other layers keep up to date.
    var definitions: Set<Place> = []
    /// The objects that Helm must not delete; nil if the layer has no release yet.
    var needed: Set<Place>?
    /// The objects of all layers that have ignored fields of this one.
    var withIgnoredFields: Set<Place> = []
  }

  /// One run of `install` with all that it needs, so that several can run at the same time.
  struct Attempt: Sendable {
    let installation: Installation
    var progress: Progress
    var inventory: Inventory
    let others: Others
    private(set) var result: Result<Bool, any Error> = .success(false)

    mutating func run() async {
      do { result = .success(try await installation.install(&progress, &inventory, besides: others)) } catch {
        result = .failure(error)
      }
    }
  }

  let cluster: KubeClient
  /// The cluster's name.
  let name: String
  let helm: Helm
  let ignored: IgnoredFields

  /// Manifests come before the chart, except those that need it.
  ///
  /// - Returns: false if objects wait for their kind, namespace or webhook, which an operator may still provide.
  func install(_ progress: inout Progress, _ inventory: inout Inventory, besides others: Others) async throws -> Bool {
    let (rendered, layer) = (progress.rendered, progress.rendered.layer)
    if inventory.digest != nil || inventory.version != layer.version { inventory.since = .wallClock() }
    let isStarted = !progress.installed.isEmpty || progress.reason != nil
    (inventory.version, inventory.digest, inventory.wasHealthy) = (layer.version, nil, false)
    if layer.chart != nil { inventory.release = layer.namespace ?? "default" }
    if !isStarted, !rendered.objects.isEmpty { try await createNamespace(of: rendered) }
    try await apply(rendered.objects, &progress, &inventory, recordsStart: !isStarted)
    if layer.chart != nil, !progress.hasChart {
      let definitions = try await helm.definitions(of: rendered)
      try await apply(
        definitions.objects.filter { !others.definitions.contains($0.place) }, &progress, &inventory, establishes: true)
      try await installChart(rendered, &inventory, others, skippingDefinitions: definitions.areComplete)
      let released = try await StoredRelease.objects(of: rendered, in: cluster) ?? []
      for place in try await located(released, of: layer).objects.map(\.place) {
        // The watches tell the fields of a new object. Of any other, they may still have those from before.
        let isNew = inventory.objects[place] == nil
        let current = isNew ? nil : try? await cluster.get(place.kind, place.name, in: place.namespace)
        progress.installed[place] = current.map(OwnedFields.digest) ?? ""
      }
      progress.hasChart = true
      try await apply(rendered.objects, &progress, &inventory)
    }
    guard progress.reason == nil else {
      inventory.objects.merge(progress.installed) { $1 }
      return false
    }
    if layer.chart == nil, let release = inventory.release {
      // Its objects can be the layer's own now; the others are leaving.
      try await helm.forget(layer.name, in: release, cluster)
      inventory.release = nil
    }
    let installed = Set(progress.installed.keys.map(\.withoutVersion))
    inventory.leaving = inventory.leaving.union(inventory.objects.keys).filter {
      !installed.contains($0.withoutVersion)
    }
    inventory.kept = inventory.kept.filter { !installed.contains($0.withoutVersion) }
    (inventory.objects, inventory.digest) = (progress.installed, rendered.digest)
    try await inventory.write(to: cluster, of: name)
    return true
  }

  private func installChart(
    _ rendered: Rendered, _ inventory: inout Inventory, _ others: Others, skippingDefinitions: Bool
  ) async throws {
    var live = PostRendering.LiveFields(ignored: ignored, namespace: rendered.layer.namespace ?? "default")
    for place in others.withIgnoredFields {
      if let object = try await cluster.existing(place) { live.objects.append(object.json) }
    }
    var protection = UpgradeProtection(cluster)
    do {
      if let needed = others.needed {
        // An object can also move from the chart to the layer's manifests. Whoever deletes a StatefulSet must note its claims.
        let own = Set(try await located(rendered.objects, of: rendered.layer).objects.map(\.place.withoutVersion))
        try await protection.add(
          inventory.objects.keys.filter {
            needed.contains($0) || own.contains($0.withoutVersion) || $0.kind == .statefulSet
          })
      }
      try await helm.install(
        rendered, skippingDefinitions: skippingDefinitions, isRollback: inventory.refused != nil, live: live,
        in: cluster)
      await protection.withdraw()
    } catch {
      await protection.withdraw()
      // Helm compares with the last revision that succeeded, so it would never delete what this one has created.
      let attempted = (try? await StoredRelease.objects(of: rendered, in: cluster, newest: true)) ?? []
      let places = (try? await located(attempted, of: rendered.layer).objects.map(\.place)) ?? []
      let new = places.filter { inventory.objects[$0] == nil }
      for place in new { inventory.objects[place] = "" }
      if !new.isEmpty { try? await inventory.write(to: cluster, of: name) }
      throw error
    }
  }

  private func apply(
    _ objects: [PendingObject], _ progress: inout Progress, _ inventory: inout Inventory, recordsStart: Bool = false,
    establishes: Bool = false
  ) async throws {
    let (found, unknown) = try await located(objects, of: progress.rendered.layer)
    let left = found.filter { progress.installed[$0.place] == nil }
    let new = left.filter { inventory.objects[$0.place] == nil }
    for object in new { inventory.objects[object.place] = "" }
    if recordsStart || !new.isEmpty { try await inventory.write(to: cluster, of: name) }
    var applying = Applying(cluster)
    (applying.establishes, applying.ignored) = (establishes, ignored)
    let (applied, errors) = try await applying.apply(left) { (Place($0), OwnedFields.digest($0)) }
    progress.installed.merge(applied) { $1 }
    func isTemporary(_ error: EaselError) -> Bool {
      error.category == .notFound || error.message.contains("failed calling webhook")
    }
    if let error = EaselError.all(errors.filter { !isTemporary($0) }) { throw error }
    progress.reason =
      unknown.first.map { "waits for the kind \($0.name) of \($0.apiVersion)" } ?? errors.map(\.message).min()
  }

  /// Applies objects again as they were installed: a chart's from its stored release, which is not rendered again.
  ///
  /// - Parameter onlyIfEqual: skips the objects that differ in more than their ignored fields. Of the others it regains the
  ///   ownership of whole lists, which a change of one element takes away.
  /// - Returns: the digests of their fields now; nil if the release is gone.
  func restore(_ places: Set<Place>, of rendered: Rendered, onlyIfEqual: Bool = false) async throws -> [Place: String]?
  {
    var restored: [Place: String] = [:]
    var rest = places
    func apply(_ objects: [PendingObject], as manager: String = OwnedFields.manager) async throws {
      var applying = Applying(cluster)
      (applying.manager, applying.ignored) = (manager, ignored)
      var drifted: [PendingObject] = []
      for object in try await located(objects, of: rendered.layer).objects where rest.contains(object.place) {
        rest.remove(object.place)
        if onlyIfEqual, try await !applying.changesNothing(object.load()) { continue }
        drifted.append(object)
      }
      if !drifted.isEmpty { try await createNamespace(of: rendered) }
      let (applied, errors) = try await applying.apply(drifted) { (Place($0), OwnedFields.digest($0)) }
      if let error = EaselError.all(errors) { throw error }
      restored.merge(applied) { $1 }
    }
    if rendered.chart != nil {
      guard let released = try await StoredRelease.objects(of: rendered, in: cluster) else { return nil }
      try await apply(released, as: Helm.manager)
    }
    try await apply(rendered.objects)
    if rendered.chart != nil, !rest.isEmpty {
      try await apply(try await helm.definitions(of: rendered).objects)
    }
    return restored
  }

  /// The objects with their namespaces, of equal ones the last; and the kinds that nothing defines yet.
  private func located(
    _ objects: [PendingObject], of layer: Profile.Layer
  ) async throws -> (objects: [PendingObject], unknown: [KubeKind]) {
    let scopes = Dictionary(objects.compactMap(\.defines).map { ($0.kind, $0.isNamespaced) }, uniquingKeysWith: { $1 })
    var (found, unknown, places) = ([PendingObject](), [KubeKind](), Set<Place>())
    for var object in objects.reversed() where !unknown.contains(object.place.kind) {
      let kind = object.place.kind
      do {
        let isNamespaced =
          if let defined = scopes["\(kind.group)/\(kind.name)"] { defined } else {
            try await cluster.isNamespaced(kind)
          }
        object.place.namespace = isNamespaced ? object.place.namespace ?? layer.namespace ?? "default" : nil
        if places.insert(object.place).inserted { found.append(object) }
      } catch let error as EaselError where error.is(.unknownKind) { unknown.append(kind) }
    }
    return (found.reversed(), unknown.reversed())
  }

  private func createNamespace(of rendered: Rendered) async throws {
    let namespace = rendered.layer.namespace ?? "default"
    do { _ = try await cluster.get(.namespace, namespace) } catch let error as EaselError where error.is(.notFound) {
      var object = KubeObject(.namespace, namespace)
      // Helm sets this label on the namespaces that it creates, and network policies select by it.
      if rendered.layer.chart != nil { object.metadata.labels["name"] = .string(namespace) }
      do { try await cluster.create(object) } catch let error as EaselError where error.is(.alreadyExists) {}
    }
  }
}
