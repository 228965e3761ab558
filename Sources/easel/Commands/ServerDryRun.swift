import EaselKube
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSimulation
import EaselSite

/// `--dry-run=server`: sends the Cluster API objects of clusters to the API server that has them, which checks them with its webhooks and
/// changes nothing.
struct ServerDryRun {
  var gate: LocalSite
  var actor: Actor
  var format: OutputFormat

  /// - Throws: what the site itself refuses, or everything that the server refuses.
  func run(_ intents: [Intent], placing: (Int, EaselError) -> EaselError) throws {
    let snapshot = try gate.snapshot()
    var rehearsal = Rehearsal(of: snapshot)
    for (index, intent) in intents.enumerated() {
      do {
        let content = try gate.directory.content(for: intent, in: snapshot)
        _ = try Preview.of(intent, as: actor, after: &rehearsal, content: content)
        if case .importProfile = intent { continue }
        let cluster = try cluster(of: intent, in: rehearsal.site(), since: snapshot)
        let objects = try blocking { [store = gate.store] in
          try await ControllerCluster.check(cluster, in: store, log: Terminal.err)
        }
        if format.isStructured {
          try printValue(objects.map(\.json), format: format)
        } else {
          for object in objects { Terminal.out("\(object) accepted") }
        }
      } catch let error as EaselError { throw placing(index, error) }
    }
  }

  /// The cluster that an intent defines, with everything that the site fills in.
  private func cluster(of intent: Intent, in site: SiteSnapshot, since snapshot: SiteSnapshot) throws -> Cluster {
    func notApplicable(_ what: String) -> EaselError {
      EaselError(
        .usage, .notApplicable, "--dry-run=server asks Cluster API, which has no part in \(what)",
        advice: "use --dry-run")
    }
    if snapshot.site.spec.simulation != nil { throw notApplicable("a simulated site") }
    guard let name = intent.definedCluster, var cluster = site.clusters.first(named: name) else {
      throw notApplicable("this change")
    }
    if !cluster.spec.has(.clusterAPI) { throw notApplicable("cluster \(name): it is in agent mode") }
    if cluster.status.adopted != nil {
      throw EaselError(
        .usage, .notApplicable, "--dry-run=server cannot check cluster \(name), which Easel did not create",
        advice: "use --dry-run")
    }
    // The rehearsal went further than the cluster is.
    cluster.status = snapshot.clusters.first(named: cluster.name)?.status ?? Cluster.Status()
    return cluster
  }
}

extension Intent {
  fileprivate var definedCluster: String? {
    switch self {
    case .createCluster(let name, _, _), .changeCluster(let name, _, _, _), .rollOut(_, let name, _): name
    default: nil
    }
  }
}
