import EaselKube
import EaselModel

extension AddOns {
  /// Notes in the report if the layer waits only for servers that later layers bring.
  mutating func health(
    of layer: String, _ spec: ClusterResource.Spec, _ secret: JSON, _ report: inout Report, ofMissing: Bool = true
  ) async throws -> Health {
    guard let inventory = inventories[layer] else { return .waiting("is not installed") }
    let examination = Examination(cluster: cluster)
    var worst = Health.healthy
    var laterServer: String?
    // A few are enough for a reason.
    var rest = 5
    for place in Examination.causesFirst(inventory.objects.keys) where rest > 0 {
      let seen = observations[place]?.health
      if seen == nil, !ofMissing || place.kind == .job && inventory.wasHealthy { continue }
      var health = seen ?? .waiting("does not exist")
      guard health != .healthy || (!inventory.wasHealthy && Examination.isNeeded(for: place.kind)) else { continue }
      if seen != nil { health = try await examination.health(of: place, health) }
      guard let reason = health.reason else { continue }
      if seen != nil, ofMissing, place.kind.needsServer,
        let later = try await laterLayer(serving: place, after: layer, spec, secret)
      {
        laterServer = laterServer ?? "\(place): \(reason); the later layer \(later) brings its server"
        continue
      }
      rest -= 1
      if case .failed = health { worst = .failed("\(place): \(reason)") }
      if worst == .healthy { worst = .waiting("\(place): \(reason)") }
    }
    if worst == .healthy, let laterServer {
      worst = .waiting(laterServer)
      report.awaitingLaterLayers.insert(layer)
    }
    // Pods and endpoints are not watched. What has been wrong for an hour need not be looked at every ten seconds.
    if worst != .healthy {
      let age = Timestamp.wallClock().seconds(since: inventory.since)
      report.lookAgain(in: min(max(10, age / 20), 60) * Double.random(in: 0.8...1.2))
    }
    return worst
  }

  /// The later layer with the service that a webhook or an API service lacks, or with its pods. Nil if it lacks another one too.
  private mutating func laterLayer(
    serving place: Place, after layer: String, _ spec: ClusterResource.Spec, _ secret: JSON
  ) async throws -> String? {
    let later = Array((outline?.layers ?? []).drop { $0.name != layer }.dropFirst())
    guard !later.isEmpty else { return nil }
    var found: String?
    services: for service in try await Examination(cluster: cluster).unservedServices(of: place) {
      let selector = try await cluster.existing(service)?.spec.selector.object ?? [:]
      for candidate in later {
        guard let planned = try await plan(of: candidate, spec, secret),
          planned.contains(service) || planned.hasPods(matching: selector, in: service.namespace)
        else { continue }
        found = candidate.name
        continue services
      }
      return nil
    }
    return found
  }

  mutating func noteHealth(of layer: String, _ spec: ClusterResource.Spec) async throws {
    guard var inventory = inventories[layer], !inventory.wasHealthy else { return }
    inventory.wasHealthy = true
    inventory.good = Inventory.Release(
      profile: spec.profile, addOnProfiles: spec.addOnProfiles, version: inventory.version)
    try await save(inventory)
    log("\(layer) \(inventory.version) is healthy")
  }
}
