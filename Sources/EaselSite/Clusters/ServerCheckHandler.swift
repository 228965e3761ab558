import EaselKube
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSimulation
import EaselSiteAPI

extension CheckOnServer: HandledRequest {
  func handle(_ call: Call) throws -> [[CheckedObject]] {
    try call.prepare(changes, resumes: false) { intents in
      let (snapshot, store) = (try call.snapshot, try call.store)
      var rehearsal = Rehearsal(of: snapshot)
      return try intents.enumerated().compactMap { index, intent in
        do {
          let content = try call.directory.content(for: intent, in: snapshot)
          _ = try Preview.of(intent, as: call.actor, after: &rehearsal, content: content)
          if case .importProfile = intent { return nil }
          let cluster = try cluster(of: intent, in: rehearsal.site(), since: snapshot)
          return try blocking { try await ControllerCluster.check(cluster, in: store, log: call.say) }
            .map { CheckedObject(title: "\($0)", object: $0.json) }
        } catch let error as EaselError { throw indexed(index, error) }
      }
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
    case .createCluster(let name, _, _), .changeCluster(let name, _, _, _), .rollOut(_, let name, _, _): name
    default: nil
    }
  }
}
