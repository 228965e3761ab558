import EaselClusterAPI
import EaselContent
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSimulation
import EaselSiteAPI
import Synchronization

extension PlanChanges: HandledRequest {
  /// Everyone may see what a change would do. A plan that leads to a submission is refused before it is confirmed.
  func authorize(_ call: Call) throws { if !isDryRun { try call.authorize(changes) } }

  func handle(_ call: Call) throws -> PlannedChanges {
    try call.prepare(changes, resumes: !isDryRun, isPlan: true) { intents in
      let (snapshot, directory) = (try call.snapshot, call.directory)
      try call.site.refusePlaceholders(in: intents)
      let verified = try intents.map {
        try directory.verifyBackup(of: $0, in: snapshot, store: call.store, isDryRun: isDryRun)
      }
      var plans = try Preview.of(
        verified.map(\.intent), as: call.actor, in: snapshot, content: { try directory.content(for: $0, in: snapshot) },
        tellsPlans: detailed, placing: indexed)
      let upstream = Upstream(directory: directory, site: snapshot.site, tell: call.say)
      // Addresses in a change that the user may not submit are not contacted.
      let asksOthers = call.maySubmit(changes)
      for index in plans.indices {
        if !verified[index].warnings.isEmpty {
          plans[index].warnings = (plans[index].warnings ?? []) + verified[index].warnings
        }
        guard asksOthers else { continue }
        do {
          let sized = try upstream.downloads(plans[index].fetches, images: intents[index].images)
          plans[index].downloads.insert(contentsOf: sized, at: 0)
          let edits = try HandEditCheck.warnings(for: plans[index], in: snapshot, directory: directory)
          plans[index].handEdits = edits.isEmpty ? nil : edits
        } catch let error as EaselError { throw indexed(index, error) }
      }
      return PlannedChanges(changes: Changes(intents), plans: plans)
    }
  }
}

extension SubmitChanges: HandledRequest {
  func authorize(_ call: Call) throws {
    try call.authorize(changes)
    try call.require(
      secrets.values.allSatisfy(\.isEmpty) ? Self.kind.role : .administrator,
      to: secrets.values.allSatisfy(\.isEmpty) ? "submit changes" : "store secrets")
  }

  func handle(_ call: Call) throws -> [Submission] {
    call.markAudited()
    return try call.prepare(changes, resumes: true) { intents in
      try call.site.submit(
        intents, sealing: secrets.mapValues { $0.mapValues(\.secret) }, as: call.actor, authorize: call.authorize,
        placing: indexed)
    }
  }
}

extension StoreLayers: HandledRequest {
  func handle(_ call: Call) throws -> Done {
    try changes.profiles.forEach(call.directory.layers.add)
    return Done()
  }
}

func indexed(_ index: Int, _ error: EaselError) -> EaselError {
  var error = error
  error.intentIndex = index < 0 ? nil : index
  return error
}

extension Call {
  /// The poll for a plan also serves its submission, if that follows within this time.
  private static let pollValidityMilliseconds: Int64 = 60_000

  /// Completes intents and polls the clusters whose state decides about them, before `body` plans or admits them.
  ///
  /// - Parameter resumes: whether an engine may be started that would also continue interrupted operations.
  func prepare<T>(_ changes: Changes, resumes: Bool, isPlan: Bool = false, _ body: ([Intent]) throws -> T) throws -> T {
    let intents = try user.role == .administrator ? withBuiltInProfiles(changes.intents) : changes.intents
    for cluster in try site.clustersToPoll(before: intents) {
      let last = handler.session.withLock { $0.polledAt.removeValue(forKey: cluster) }
      if !isPlan, let last, MonotonicClock.milliseconds() - last < Self.pollValidityMilliseconds { continue }
      try poll(cluster: cluster, resumes: resumes)
      if isPlan, resumes { handler.session.withLock { $0.polledAt[cluster] = MonotonicClock.milliseconds() } }
    }
    do { return try body(intents) } catch let error as EaselError {
      // Whoever is told to wait for an operation must not wait for an engine that has died.
      if resumes, error.is(.operationRunning) { _ = try? site.ensureEngine() }
      throw error.intentIndex.map { indexed($0 - (intents.count - changes.intents.count), error) } ?? error
    }
  }
}

extension Intent {
  fileprivate var images: [String] {
    switch unscheduled {
    case .createCluster(_, let spec, _), .changeCluster(_, let spec, _, _): NodeSettings(spec).images()
    default: []
    }
  }
}
