import EaselContent
import EaselEngine
import EaselFleet
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSimulation
import EaselSiteAPI
import EaselYAML
import Synchronization

/// Brings the order of the trusted commit into the site, as `easel apply` of its signer would.
extension SiteSync {
  typealias Outcome = (state: Membership.Order.State, message: String)

  func applyOrder(from stick: FleetStick?) throws {
    // After a restore, the commit is missing until the fleet is reached.
    guard let commit = state.trusted, git.resolve(commit) != nil else { return }
    var result = Membership.Order()
    do { (result.state, result.message) = try apply(commit, from: stick, &result) } catch {
      let error = EaselError(wrapping: error)
      (result.state, result.message) = (
        error.onlyDelaysOrder ? .waiting : .refused, error.each.prefix(3).map(\.description).joined(separator: "; ")
      )
      if error.is(.operationRunning), let progress = try site.snapshot().orderProgress(of: []) {
        (result.state, result.message) = progress
      }
    }
    result.message = SecretFilter.ofProgram(result.message).oneLine(1000)
    membership.status.order = result
  }

  private func apply(_ commit: String, from stick: FleetStick?, _ result: inout Membership.Order) throws -> Outcome {
    settings = try FleetSettings(at: commit, in: git)
    (membership.status.fleet, membership.status.syncSeconds) = (settings.name.oneLine(63), settings.syncSeconds)
    let order = try Order.read(of: [membership.name], at: commit, in: git).first
    guard let order, order.member.key == key.publicKey
    else {
      try state.ledger.includeClusters(of: site.snapshot())
      return (
        .notAccepted,
        order == nil
          ? "headquarters has yet to accept this site"
          : "the fleet has another site of this name; accepting this one replaces it"
      )
    }
    let last = membership.status.order
    // An invited site is accepted from its first exchange on.
    if last.state == .notAccepted {
      try state.ledger.includeClusters(of: site.snapshot())
      if order.member.invited == true { try state.ledger.questionClusters(of: site.snapshot(), in: order) }
    }
    (result.digest, result.commit, result.signer) = (order.digest, last.commit, last.signer)
    if last.digest != order.digest {
      (result.commit, result.signer) = try order.origin(before: commit, in: git) ?? (commit, state.signer)
    }
    // They do not depend on the definitions, which may be refused or have diverged.
    let (signer, mayRun) = (result.signer ?? state.signer, try hold(of: order) == nil)
    let actions =
      try runActions(of: order.member, as: signer, mayRun: mayRun)
      + followRepository(of: order.member, as: signer, mayRun: mayRun)
    let results = try results(of: order.member)
    result.actions = results.isEmpty ? nil : results
    let supply = try OrderSupply(at: commit, for: self, stick: stick)
    // After a rollback, the rest of the order still counts.
    let release = try followRelease(of: order, supply, as: signer)
    if let release, release.state != .failed { return release }
    let layers = try order.layers()
    do {
      let outcome = try apply(order, supply, after: actions, &result)
      if let release, outcome.state != .needsApproval { return release }
      guard outcome.state == .applied else {
        let isKnown = actions.isEmpty || !mayRun
        return isKnown ? outcome : (outcome.state, "\(outcome.message); waiting: \(abridged(actions))")
      }
      if let agents = try agentProgress(of: order) { return agents }
      if !actions.isEmpty { return (.waiting, abridged(actions)) }
      return recentFailure(among: results).map { (.failed, $0) } ?? outcome
    } catch let error as EaselError {
      if let release { return release }
      throw layers.located(error)
    }
  }

  /// Why nothing of the order may be done now; nil if it may.
  func hold(of order: Order, signer: String = "", changes: String = "") throws -> Outcome? {
    let snapshot = try site.snapshot()
    if snapshot.site.restoredFrom != nil {
      return (.held, "the site was restored, and only observes until you confirm an operation")
    }
    switch try snapshot.requireMembership().spec.mode {
    case .hold: return (.held, "the site is on hold: \(changes)")
    case .approve where state.approved != order.digest: return (.needsApproval, "\(signer) orders: \(changes)")
    default: return nil
    }
  }

  /// - Parameter actions: those that have not run yet.
  private func apply(_ order: Order, _ supply: OrderSupply, after actions: [String], _ result: inout Membership.Order)
    throws -> Outcome
  {
    ordered = try order.clusters().map(\.name)
    let needs = try supply.needs(of: order)
    let snapshot = try site.snapshot()
    let versions =
      snapshot.site.spec.simulation == nil
      ? supply.content.versions : KubernetesMinor.known.map { VersionCatalog.simulatedPatch(of: $0.number) }
    var input = OrderPlan.Input(try needs.profiles + order.manifests(), for: order.member, versions: versions)
    input.decision = decision
    input.sealedReceivers = try sealedReceivers(of: order.member)
    input.formerReceivers = try rememberReceivers(of: snapshot.site)
    func compare(_ current: SiteSnapshot) throws -> OrderPlan {
      let plan = try OrderPlan(input, in: current, ledger: state.ledger)
      result.unused = plan.unused.isEmpty ? nil : plan.unused.prefix(100).map { $0.oneLine() }
      (state.ledger, result.differences, result.differencesDigest) = (
        plan.ledger, Array(plan.differences.prefix(100)), plan.differencesDigest
      )
      return plan
    }
    let plan = try compare(snapshot)
    guard plan.diverged.isEmpty else { return (.diverged, snapshot.divergence(of: plan.diverged)) }
    if !plan.changes.isEmpty {
      result.wantedContent = supply.lacking(needs).prefix(100).map(\.title)
      if try hold(of: order)?.state != .held {
        try supply.provide(needs)
        result.wantedContent = []
      }
    }
    // Again, as a download takes long.
    if case let changes = actions + plan.changes.map(\.intent.summary), !changes.isEmpty,
      let held = try hold(of: order, signer: result.signer ?? "", changes: abridged(changes))
    {
      return held
    }
    if !plan.changes.isEmpty { try submit(plan, as: result.signer ?? state.signer) }
    let changed = plan.changes.isEmpty ? snapshot : try site.snapshot()
    if plan.changes.isEmpty { state.ledger = try plan.ledger(after: changed) }
    let rest = plan.changes.isEmpty ? plan : try compare(changed)
    guard rest.diverged.isEmpty else {
      return (.diverged, "the site has stored other values than the order names: \(abridged(rest.diverged))")
    }
    if let progress = changed.orderProgress(of: ordered) { return progress }
    guard rest.changes.isEmpty else { return (.applying, "the next step follows") }
    return (.applied, rest.differences.isEmpty ? "" : "except for what the site keeps")
  }

  private func submit(_ plan: OrderPlan, as signer: String) throws {
    let secrets = try plan.sealed.mapValues { values in
      try values.reduce(into: [String: Secret]()) { $0[$1.key] = try open($1.value, named: $1.key) }
    }
    let snapshot = try site.snapshot()
    let intents = try plan.changes.map {
      try snapshot.withinWindows($0.intent, hasSecrets: secrets[$0.intent.sealedObject ?? ""] != nil)
    }
    try locating({ plan.changes[$0].manifest?.placed($1) ?? $1 }) {
      try submit(intents, sealing: secrets, as: signer, callsOff: true) { [self] changed in
        state.ledger = try plan.ledger(after: changed)
      }
    }
  }

  /// - Parameters:
  ///   - callsOff: an abort is refused once its operation has touched a node.
  ///   - record: changes the state, in the same transaction. Otherwise a power cut would repeat an action, or make an order look like a
  ///     local change.
  func submit(
    _ intents: [Intent], sealing secrets: [String: [String: Secret]] = [:], as signer: String, callsOff: Bool,
    record: @escaping (SiteSnapshot) throws -> Void
  ) throws {
    func check(_ intent: Intent, in site: SiteSnapshot) throws {
      guard callsOff, intents.contains(intent), case .abort(let name) = intent,
        let operation = site.operations.first(named: name),
        site.clusters.first(operation.spec.target.uid).map(operation.canBeCalledOff) != true
      else { return }
      throw EaselError(.refused, .notAbortable, "\(name) has begun to change nodes, and cannot be called off")
    }
    let user = SiteUser(Actor(name: signer.oneLine(150) + OrderPlan.actorSuffix), role: .administrator)
    let call = Call(handler: SiteHandler(site.directory), user: user, observer: observer)
    call.handler.session.withLock { $0.site = site }
    // Whether the transaction has failed or only the start of an engine, the store knows what counts.
    try site.store.write(epoch: nil, storeState)
    defer { state = (try? site.store.read(storedState)) ?? state }
    _ = try call.prepare(Changes(intents), resumes: true) { completed in
      try site.submit(completed, sealing: secrets, as: user.actor, authorize: check, placing: indexed) {
        [self] changed, writer in
        try record(changed)
        try storeState(writer)
      }
    }
  }

  func presentContent(of snapshot: SiteSnapshot) -> [ContentIndex.Item] {
    (try? ContentDirectory(path: site.directory.contentFolder(of: snapshot.site)))?.present ?? []
  }
}
