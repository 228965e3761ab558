import EaselModel
import EaselRuntime
import EaselStore

/// Makes a site: the database, the site's own object and the built-in profile, in one transaction with its audit record.
package enum SiteFounding {
  /// - Throws: `SiteExists` (conflict) when the directory holds a site.
  package static func found(
    in directory: StateDirectory, name: String, simulation: Site.Simulation?, contentDirectory: String?, as actor: Actor
  ) throws -> SQLiteStore {
    guard !name.trimmed.isEmpty, name.count <= 253, !name.unicodeScalars.contains(where: \.drivesTerminals) else {
      throw EaselError(.usage, .invalidName, "a site's name must have 1 to 253 characters, and no control characters")
    }
    let store = try SQLiteStore.open(directory: directory.path, create: true)
    let now = Timestamp.wallClock()
    var site = Site(
      metadata: Metadata(name: name, uid: UID.fresh(), createdAt: now),
      spec: Site.Spec(simulation: simulation, contentDirectory: contentDirectory))
    site.spec.automation = .standard
    site.spec.includesVolumes = true
    if simulation != nil { site.status.simulatedNow = now }
    try store.write(epoch: nil) { writer in
      guard try writer.records(.site, scope: nil).isEmpty else {
        throw EaselError(
          .conflict, .siteExists, "creating a site in \(directory.path): it already contains one",
          advice: "use it, or choose another directory with --state")
      }
      try writer.put(site, expecting: 0)
      try writer.put(Profile.builtIn(at: now), expecting: 0)
      try writer.append(
        AuditRecord(
          at: now, actor: actor.name, verb: "create-site", object: ObjectReference(site),
          detail: simulation == nil ? "for real hosts" : "simulated"))
    }
    return store
  }

}
