import EaselContent
import EaselModel
import EaselPlans
import EaselSimulation
import EaselSiteAPI

/// What a simulated site starts with, so that a new user can try everything without a network.
package enum SampleSite {
  package static let clusterName = "sample"
  private static let label = "easel.dev/sample"
  /// The cluster has this version, so that there is a newer one to roll out.
  private static let addOnProfile = Cluster.ProfileReference(name: "observability", version: "1.0.0")

  /// Whether a simulated cluster runs a small shop, one of whose pods crashes.
  static func runsShop(_ cluster: Cluster) -> Bool {
    cluster.name == clusterName || cluster.metadata.labels[label] != nil
  }

  /// Imports the profiles, and creates the cluster. Hosts stay free if there are enough.
  package static func intents(in site: SiteSnapshot) throws -> [Intent] {
    let hosts = site.hosts.count
    let profile = site.profiles.first(meaning: Profile.builtInName) ?? .builtIn(at: site.now)
    // An earlier minor, so that there is an upgrade to try.
    let version =
      VersionCatalog.simulatedVersions.filter { $0.minor == 33 }.max() ?? VersionCatalog.simulatedPatch(of: 33)
    var request = ClusterRequest(profile: profile.reference, version: version)
    request.controlPlaneReplicas = hosts >= 8 ? 3 : 1
    request.pools = hosts > 1 ? [Cluster.Pool(name: ClusterDefaults.poolName, replicas: min(2, hosts - 1))] : []
    request.image = site.hasOnlyBoxes(among: []) ? site.installedImage(on: []) : nil
    var spec = request.spec
    spec.addOnProfiles = [addOnProfile]
    return try imports() + [.createCluster(name: clusterName, spec: spec, labels: [label: "true"])]
  }

  private static func imports() throws -> [Intent] {
    let next = Cluster.ProfileReference(name: addOnProfile.name, version: "1.1.0")
    let drafts = [
      try ProfileDraft(builtIn: Profile.edge.name, from: .installed())?.simulated,
      ProfileDraft.simulated(addOnProfile, addOns: ["logs": "2.4.0", "dashboards": "1.8.0"]),
      ProfileDraft.simulated(next, addOns: ["logs": "2.5.0", "dashboards": "1.8.0", "tracing": "0.9.0"]),
    ]
    return try drafts.compactMap { try $0?.profile(sources: ProfileSources()) }.map {
      .importProfile(name: $0.stack, spec: $0.spec)
    }
  }

  /// Gives the shop's database its volume, once the cluster runs. Scaling down removes its node last.
  package static func addVolume(to world: inout SimulatedWorld, in site: SiteSnapshot) {
    guard let cluster = site.clusters.first(named: clusterName) else { return }
    let machines = site.machines.of(cluster.uid).sorted { NaturalOrder.precedes($0.name, $1.name) }
    guard let machine = machines.first(where: { !$0.isControlPlane }) ?? machines.first else { return }
    var volume = ObservedVolume(
      name: "shop-db", claim: "shop/data-db-0", node: machine.spec.nodeName, path: "/srv/simulated/shop-db")
    volume.createdAt = site.now
    volume.capacity = "20Gi"
    volume.usedBytes = 3 << 30
    world.edit(cluster: cluster.uid) { $0.volumes = [volume] }
  }

  /// The same in a stored world. An engine that still has the world in memory loses its lease, and the next one reads it again.
  static func addVolume(to store: any SiteStore, in site: SiteSnapshot) throws {
    try store.write(epoch: nil) { writer in
      var world = try SimulatedWorld(seed: 0, parts: writer.worldParts(), now: site.now)
      addVolume(to: &world, in: site)
      for (key, bytes) in world.takeChangedParts() { try writer.setWorldPart(key, bytes) }
      try writer.setLease(Lease(epoch: writer.lease().epoch + 1, holder: "", expiresAt: .zero))
    }
  }
}
