package import EaselModel
package import EaselPlans

/// A change that somebody has made to the definition in the cluster itself, for example with kubectl.
package struct DefinitionChange: Sendable {
  package var cluster: UID
  /// The generation that the engine has compared it with.
  package var generation: Int64
  package var found: ClusterResource.Spec
  /// What was there before, as the site knows it.
  package var known: ClusterResource.Spec
}

extension Actor {
  /// Who asks for changes that were made in the cluster itself.
  package static let clusterDefinition = Actor(name: "the cluster's definition")
}

extension Admission {
  /// Makes a change in the cluster an ordinary operation, by the rules of any other change. A refusal becomes a condition of the cluster;
  /// either way the site has taken note of the definition then, and does not try it again.
  ///
  /// - Throws: `EaselError` if the cluster has changed meanwhile: the engine decides again.
  package static func admit(
    _ change: DefinitionChange, in site: SiteSnapshot, content: (Intent) throws -> ContentIndex?, now: Timestamp,
    isTaken: @escaping (String) -> Bool = { _ in false }, newUID: () -> UID
  ) throws -> Admitted {
    guard var cluster = site.clusters.first(change.cluster), cluster.metadata.generation == change.generation,
      !site.operations.contains(where: { $0.spec.target.uid == cluster.uid && !$0.status.phase.isFinal })
    else { throw EaselError(.conflict, .conflict, "the cluster was changed since its definition was read") }
    let spec = change.applied(to: cluster, in: site)
    let intent = Intent.changeCluster(name: cluster.name, spec: spec, expecting: change.generation)
    var admitted: Admitted
    do {
      try change.found.requireHarmless(replacing: change.known, of: cluster.name, cluster.spec)
      admitted =
        spec == cluster.spec
        ? unchanged(cluster)
        : try admit(
          intent, as: .clusterDefinition, in: site, content: content(intent), sealed: [], now: now,
          isTaken: isTaken, newUID: newUID)
      cluster = admitted.writes.of(Cluster.self).first { $0.uid == cluster.uid } ?? cluster
      cluster.status.conditions.set("DefinitionChanged", .no, reason: "Accepted", at: now)
    } catch let error as EaselError where error.category != .conflict {
      admitted = refusal(of: change, by: error, for: &cluster, now: now)
    }
    cluster.status.agent?.definition = change.found
    admitted.writes.removeAll { $0.uid == cluster.uid }
    admitted.writes.append(Record(cluster))
    return admitted
  }

  private static func unchanged(_ cluster: Cluster) -> Admitted {
    .nothing(ObjectReference(cluster), "change", "cluster \(cluster.name) already is as its definition was changed")
  }

  private static func refusal(
    of change: DefinitionChange, by error: EaselError, for cluster: inout Cluster, now: Timestamp
  ) -> Admitted {
    let reference = ObjectReference(cluster)
    let message =
      "the definition was changed in the cluster itself, which is refused: \(error.description); change it again there, or here"
    cluster.status.conditions.set("DefinitionChanged", .yes, reason: error.code, message: message, at: now)
    var admitted = Admitted.nothing(reference, "refuse", message)
    admitted.events = [
      Event(at: now, severity: .warning, reason: "DefinitionRefused", message: message, object: reference)
    ]
    return admitted
  }
}

extension DefinitionChange {
  /// The cluster's definition with what was changed there, and only that.
  fileprivate func applied(to cluster: Cluster, in site: SiteSnapshot) -> Cluster.Spec {
    let planes = found.controlPlane == known.controlPlane ? nil : found.controlPlane.replicas
    let pools = (found.pools ?? []).filter { !(known.pools ?? []).contains($0) }.map {
      (name: $0.name, size: PoolSize($0.replicas, upTo: $0.maxReplicas))
    }
    var spec = cluster.spec.scaled(controlPlane: planes, pools: pools, cluster, in: site)
    if found.kubernetesVersion != known.kubernetesVersion { spec.kubernetesVersion = found.kubernetesVersion }
    if found.profile != known.profile { spec.profile = found.profile }
    if found.addOnProfiles != known.addOnProfiles { spec.addOnProfiles = found.addOnProfiles ?? [] }
    if found.variables != known.variables { spec.variables = found.variables ?? [:] }
    if found.paused != known.paused { spec.infrastructure?.paused = found.paused == true ? true : nil }
    return spec
  }
}
