import EaselKube
import EaselModel

extension AddOns {
  /// Each runs a `helm` of up to 150 MiB.
  private static let concurrency = 4

  /// Installs the first of these layers together with the later ones that depend on nothing that is still to be done. `install` takes
  /// the results when their turn comes.
  ///
  /// Only new layers take part: in an upgrade, objects can move between layers, which needs their order.
  mutating func installConcurrently(
    from layers: ArraySlice<Outline.Layer>, after unhealthy: [Outline.Layer], _ spec: ClusterResource.Spec,
    _ secret: JSON
  ) async throws {
    func isNew(_ layer: Outline.Layer) -> Bool {
      inventories[layer.name] == nil && attempts[layer.name] == nil && concurrentResults[layer.name] == nil
        && (try? layer.digest.get()) != nil
    }
    // An object of a new layer can also come from one that is upgraded or removed.
    let isSettled = inventories.keys.allSatisfy { name in
      outline?.layers.first { $0.name == name }.map(isInstalled) ?? false
    }
    guard isSettled, layers.first.map(isNew) == true else { return }
    let ready = layers.indices.filter { index in
      let layer = layers[index]
      return isNew(layer) && !(unhealthy + layers[..<index]).contains { layer.waits(for: $0) || layer.isNetwork }
    }
    guard ready.count > 1 else { return }
    var waiting: [Installation.Attempt] = []
    for index in ready {
      // Its own turn reports what is wrong with it.
      if let attempt = try? await prepare(layers[index].name, spec, secret) { waiting.append(attempt) }
    }
    let ended = await withTaskGroup(of: Installation.Attempt.self) { group in
      var ended: [Installation.Attempt] = []
      for (index, attempt) in waiting.enumerated() {
        if index >= Self.concurrency, let first = await group.next() { ended.append(first) }
        group.addTask {
          var attempt = attempt
          await attempt.run()
          return attempt
        }
      }
      return await group.reduce(into: ended) { $0.append($1) }
    }
    for attempt in ended { concurrentResults[attempt.inventory.layer] = attempt }
  }
}
