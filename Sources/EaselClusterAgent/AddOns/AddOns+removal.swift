import EaselKube
import EaselModel

extension AddOns {
  /// Uninstalls the layers that have left the profile, and prunes all layers. A failure becomes the state of its layer.
  mutating func removeUnused(_ spec: ClusterResource.Spec, _ secret: JSON, _ report: inout Report) async throws {
    let pending = inventories.filter { hasLeft($0.key) || !$0.value.leaving.isEmpty || !$0.value.kept.isEmpty }
    guard !pending.isEmpty else { return }
    let ownership = try await self.ownership(spec, secret)
    // What a layer provides stays until what replaces it is there.
    let canUninstall = observations.areCurrent && (outline?.layers ?? []).allSatisfy { isInstalled($0) }
    var kept: Set<Place> = []
    for (layer, known) in pending.sorted(by: { $0.key > $1.key }) {
      let isPresent = hasLeft(layer) && (!known.objects.isEmpty || known.release != nil)
      if isPresent, !canUninstall {
        report.addOns.append(
          .init(name: layer, version: known.version, phase: .removing, message: "waits for the others"))
      } else if isPresent, known.release != nil, removals[layer] == nil {
        // A hook can take minutes, so the states are written first.
        removals[layer] = Attempts()
        report.addOns.append(.init(name: layer, version: known.version, phase: .removing, message: ""))
        report.lookAgain(in: 0.1)
      } else {
        if removals[layer]?.rest ?? 0 <= 0 {
          do {
            if hasLeft(layer) { try await uninstall(layer, ownership) }
            try await prune(layer, ownership)
            removals[layer] = nil
          } catch let error as EaselError where !error.is(.unreachable) { noteFailedRemoval(in: layer, error) }
        }
        if let attempt = removals[layer], let message = attempt.error {
          report.lookAgain(in: max(1, attempt.rest))
          report.fail(layer, version: known.version, message)
        }
      }
      kept.formUnion((inventories[layer]?.kept ?? []).filter { ownership.use(of: $0, leaving: layer) == .unused })
    }
    report.kept = kept.sorted()
  }

  /// Right after an installation: what the old version had can be in the way of the new one, or of the next layer.
  mutating func pruneReplaced(_ layer: String, _ spec: ClusterResource.Spec, _ secret: JSON) async throws {
    guard inventories[layer]?.leaving.isEmpty == false else { return }
    do {
      let ownership = try await self.ownership(spec, secret)
      try await prune(layer, ownership)
    } catch let error as EaselError where !error.is(.unreachable) { noteFailedRemoval(in: layer, error) }
  }

  private mutating func noteFailedRemoval(in layer: String, _ error: EaselError) {
    let text = "\(hasLeft(layer) ? "its removal" : "the removal of its old objects") has failed: \(message(of: error))"
    log("\(layer): \(text)")
    removals[layer, default: Attempts()].fail(text)
  }

  /// Removes the release, and marks all objects as leaving.
  private mutating func uninstall(_ layer: String, _ ownership: Ownership) async throws {
    guard var inventory = inventories[layer] else { return }
    let (removal, objects) = (Removal(cluster: cluster), Array(inventory.objects.keys))
    if !objects.isEmpty { log("removing \(layer)") }
    // If the layer returns, it is installed again.
    (inventory.digest, inventory.good, inventory.refused) = (nil, nil, nil)
    // Helm deletes the sets that tell which claims are theirs.
    inventory.kept.formUnion(try await removal.claims(of: objects.filter { !ownership.isInProfile($0) }))
    try await save(inventory)
    try await removal.delete(
      definitions: objects.filter {
        $0.kind == .customResourceDefinition && ownership.mayDeleteData($0, leaving: layer)
      })
    if let release = inventory.release, objects.contains(where: { ownership.isInProfile($0) }) {
      // Helm and the chart's hooks would delete what has moved.
      try await helm.forget(layer, in: release, cluster)
    } else if let release = inventory.release {
      try await helm.uninstall(layer, from: release, cluster)
    }
    inventory.leaving.formUnion(objects)
    (inventory.objects, inventory.release) = ([:], nil)
    try await save(inventory)
  }

  /// Deletes what has left a layer and is unused, but data only if it is released.
  private mutating func prune(_ layer: String, _ ownership: Ownership) async throws {
    guard var inventory = inventories[layer] else { return }
    let removal = Removal(cluster: cluster)
    func use(_ place: Place) -> Ownership.Use { ownership.use(of: place, leaving: layer) }
    inventory.leaving = inventory.leaving.filter { use($0) != .owned }
    inventory.kept = inventory.kept.filter { use($0) != .owned }
    // The watch may not have seen a label yet that a claim has just got.
    for place in inventory.kept where observations.isMissing(place) {
      if try await cluster.labelled(place) == nil { inventory.kept.remove(place) }
    }
    let unused = inventory.leaving.filter { use($0) == .unused }.sorted(by: Removal.precedes)
    let claims = try await removal.claims(of: unused)
    inventory.kept.formUnion(claims)
    if !claims.isEmpty { try await save(inventory) }
    var errors: [EaselError] = []
    for place in unused {
      do {
        if try await removal.deleteOrKeep(place) { inventory.kept.insert(place) }
        inventory.leaving.remove(place)
      } catch let error as EaselError where !error.is(.unreachable) { errors.append(error) }
    }
    for place in inventory.kept.sorted(by: Removal.precedes) where ownership.mayDeleteData(place, leaving: layer) {
      do {
        try await removal.delete(place)
        inventory.kept.remove(place)
      } catch let error as EaselError where !error.is(.unreachable) { errors.append(error) }
    }
    if hasLeft(layer), inventory.leaving.isEmpty, inventory.kept.isEmpty {
      try await cluster.delete(.secret, Inventory.name(layer), in: ClusterResource.namespace)
      inventories[layer] = nil
    } else {
      try await save(inventory)
    }
    if let error = EaselError.all(errors) { throw error }
  }
}

extension AddOns.Report {
  /// A layer that is not healthy anyway keeps its own reason.
  fileprivate mutating func fail(_ layer: String, version: String, _ message: String) {
    let failed = ClusterObservation.AddOn(name: layer, version: version, phase: .failed, message: message)
    guard let index = addOns.firstIndex(where: { $0.name == layer }) else { return addOns.append(failed) }
    if addOns[index].phase == .healthy { addOns[index] = failed }
  }
}
