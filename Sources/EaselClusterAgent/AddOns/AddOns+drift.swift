import EaselKube
import EaselModel

extension AddOns {
  /// Restores the objects that others have changed, or reports them.
  mutating func settle(
    _ layer: Outline.Layer, _ spec: ClusterResource.Spec, _ secret: JSON, _ report: inout Report
  ) async throws {
    guard var inventory = inventories[layer.name], inventory.digest != nil else { return }
    // What Helm has made is known now.
    for (place, digest) in inventory.objects where !OwnedFields.isComparable(digest, of: place.kind) {
      inventory.objects[place] = observations[place]?.fields ?? ""
    }
    inventories[layer.name] = inventory
    repairs.expire()
    let profiles = inventory.refused == nil ? nil : inventory.good?.profiles
    let unchecked = drifted(inventory).filter { place in
      layer.ignored.cover(place) && observations[place].map { $0.fields != confirmedDrift[place] } == true
    }
    if !unchecked.isEmpty, isDue(layer.name, &report),
      let rendered = try await render(layer.name, spec, secret, from: profiles)
    {
      let observed = unchecked.map { observations[$0]?.fields }
      let equal = try await installation(of: layer.name).restore(Set(unchecked), of: rendered, onlyIfEqual: true) ?? [:]
      for (place, fields) in zip(unchecked, observed) { confirmedDrift[place] = equal[place] == nil ? fields : nil }
      for place in equal.keys { repairs.forget(place) }
      inventory.objects.merge(equal) { $1 }
      try await save(inventory)
      try await observations.wait(for: equal)
    }
    let drifted = drifted(inventory)
    guard layer.drift == .repair else { return report.drifted += drifted }
    for pause in drifted.map({ repairs.pause(for: $0) }) where pause > 0 { report.lookAgain(in: pause) }
    let due = drifted.filter { repairs.pause(for: $0) <= 0 }
    guard let first = due.first, isDue(layer.name, &report) else { return }
    log("repairing \(layer.name): \(first)\(due.count > 1 ? " and \(due.count - 1) more" : "")")
    guard let rendered = try await render(layer.name, spec, secret, from: profiles) else { return }
    let before = Dictionary(uniqueKeysWithValues: due.map { ($0, observations[$0]?.fields) })
    var managers: [Place: String] = [:]
    for place in due.prefix(20) where before[place] != .some(nil) {
      managers[place] = (try? await cluster.get(place.kind, place.name, in: place.namespace)).flatMap(
        OwnedFields.lastOtherManager)
    }
    guard let restored = try await installation(of: layer.name).restore(Set(due), of: rendered) else {
      log("the release of \(layer.name) is gone")
      return try await install(layer.name, spec, secret, from: profiles, insteadOf: inventory.refused)
    }
    // If applying it changed nothing, only the recorded digest was out of date.
    for place in due where restored[place] == nil || restored[place] != before[place] {
      repairs.note(place, changedBy: managers[place])
    }
    for place in due { confirmedDrift[place] = nil }
    inventory.objects.merge(restored) { $1 }
    try await save(inventory)
    attempts[layer.name] = nil
    try await observations.wait(for: restored)
    report.lookAgain(in: 2)
  }

  /// - Returns: the objects of a layer that another controller keeps changing, each as a sentence.
  func noteConflicts(of layer: String, _ report: inout Report) -> [String] {
    let conflicts = repairs.conflicts(among: (inventories[layer]?.objects ?? [:]).keys)
    report.conflicts += conflicts
    if !conflicts.isEmpty { report.lookAgain(in: 600) }
    return conflicts
  }

  private func drifted(_ inventory: Inventory) -> [Place] {
    // Of two layers with the same object, the later one counts.
    let later = (outline?.layers ?? []).drop { $0.name != inventory.layer }.dropFirst().compactMap {
      inventories[$0.name]
    }
    return inventory.objects.filter { place, digest in
      // A finished job may have been deleted, and must not run twice.
      guard place.kind != .job, observations[place].map({ $0.fields != digest }) ?? observations.isMissing(place) else {
        return false
      }
      return !later.contains { $0.objects[place] != nil }
    }.keys.sorted()
  }
}
