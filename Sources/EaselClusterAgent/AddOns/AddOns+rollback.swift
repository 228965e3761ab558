import EaselKube
import EaselModel

extension AddOns {
  /// Not nil if the desired version of the layer was rolled back.
  func refusal(of layer: Outline.Layer) -> Inventory.Refusal? {
    inventories[layer.name]?.refused.flatMap { $0.digest == (try? layer.digest.get()) ? $0 : nil }
  }

  /// Gives up the desired version. The refusal is stored first, so that no later agent runs its hooks again.
  ///
  /// - Returns: false if the layer's policy is to keep it, or if there is nothing to return to.
  mutating func refuse(_ layer: Outline.Layer, _ spec: ClusterResource.Spec, because reason: String) async throws
    -> Bool
  {
    guard layer.onFailure == .rollBack, var inventory = inventories[layer.name], let good = inventory.good,
      good.profiles != spec.profiles
    else { return false }
    log("rolling back \(layer.name) to \(good.version): \(reason)")
    (inventory.digest, inventory.refused) = (nil, Inventory.Refusal(digest: try layer.digest.get(), reason: reason))
    try await save(inventory)
    (attempts[layer.name], unfinished[layer.name]) = (nil, nil)
    return true
  }

  /// Installs the last healthy version in place of a refused one, and keeps it.
  ///
  /// - Returns: the layer's message.
  mutating func rollBack(
    _ layer: Outline.Layer, _ refusal: Inventory.Refusal, _ spec: ClusterResource.Spec, _ secret: JSON,
    _ report: inout Report
  ) async throws -> String {
    let good = inventories[layer.name]?.good
    if inventories[layer.name]?.digest == nil, let good, isDue(layer.name, &report) {
      do { try await install(layer.name, spec, secret, from: good.profiles, insteadOf: refusal) } catch let error
        as EaselError where !error.is(.unreachable)
      {
        noteFailure(of: layer.name, error, &report)
      }
    }
    let version = good?.version ?? ""
    guard inventories[layer.name]?.digest != nil else {
      _ = isDue(layer.name, &report)
      let obstacle = attempts[layer.name]?.error ?? outline?.redacted(unfinished[layer.name]?.reason ?? "") ?? ""
      return "\(layer.version) has failed: \(refusal.reason); \(version) cannot be installed again yet: \(obstacle)"
    }
    try await settle(layer, spec, secret, &report)
    _ = noteConflicts(of: layer.name, &report)
    return "\(layer.version) has failed, so \(version) was installed again: \(refusal.reason)"
  }
}

extension EaselError {
  /// Whether an installation has failed by what the layer contains, and not by the state of the API server or of the agent. Helm is
  /// not run again for a doubt, as it would repeat the hooks.
  var isFaultOfLayer: Bool {
    if code == "HelmFailed" { return !message.contains("cluster unreachable") && !message.hasPrefix("starting helm") }
    // The API server reports an object that does not fit its schema as an internal error.
    return each.contains { [.usage, .refused].contains($0.category) || $0.message.contains("typed patch object") }
  }
}
