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
  private typealias Outcome = (state: Membership.Order.State, message: String)

  func applyOrder(from stick: FleetStick?) throws {
    // After a restore, the commit is missing until the fleet is reached.
    guard let commit = state.trusted, git.resolve(commit) != nil else { return }
    var result = Membership.Order()
    do { (result.state, result.message) = try apply(commit, from: stick, &result) } catch {
      let error = EaselError(wrapping: error)
      let isTemporary =
        error.category == .conflict
        || error.is(.noWindow, .operationRunning, .contentMissing, .downloadFailed, .stickDamaged, .interrupted)
      (result.state, result.message) = (
        isTemporary ? .waiting : .refused, error.each.prefix(3).map(\.description).joined(separator: "; ")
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
    (result.digest, result.commit, result.signer) = (order.digest, last.commit, last.signer)
    if last.digest != order.digest {
      (result.commit, result.signer) = try order.origin(before: commit, in: git) ?? (commit, state.signer)
    }
    let layers = try order.layers()
    do { return try apply(order, OrderSupply(at: commit, for: self, stick: stick), &result) } catch let error
      as EaselError
    { throw layers.located(error) }
  }

  private func apply(_ order: Order, _ supply: OrderSupply, _ result: inout Membership.Order) throws -> Outcome {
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
      if snapshot.site.restoredFrom != nil {
        return (.held, "the site was restored, and only observes until you confirm an operation")
      }
      if membership.spec.mode != .hold {
        try supply.provide(needs)
        result.wantedContent = []
      }
      // A download takes long.
      let mode = try site.snapshot().requireMembership().spec.mode
      let changes = abridged(plan.changes.map(\.intent.summary))
      if mode == .hold { return (.held, "the site is on hold: \(changes)") }
      if mode == .approve, state.approved != order.digest {
        return (.needsApproval, "\(result.signer ?? "") orders: \(changes)")
      }
      try submit(plan, as: result.signer ?? state.signer)
    }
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
    let user = SiteUser(Actor(name: signer.oneLine(150) + OrderPlan.actorSuffix), role: .administrator)
    let call = Call(handler: SiteHandler(site.directory), user: user, observer: observer)
    call.handler.session.withLock { $0.site = site }
    // Whether the transaction has failed or only the start of an engine, the store knows what counts.
    try site.store.write(epoch: nil, storeState)
    defer { state = (try? site.store.read(storedState)) ?? state }
    _ = try locating({ plan.changes[$0].manifest?.placed($1) ?? $1 }) {
      try call.prepare(Changes(intents), resumes: true) { completed in
        // With the ledger in one transaction: otherwise an order would look like a local change after a power cut.
        try site.submit(
          completed, sealing: secrets, as: user.actor, authorize: { try requireUntouched($0, of: plan, in: $1) },
          placing: indexed
        ) { [self] changed, writer in
          state.ledger = try plan.ledger(after: changed)
          try storeState(writer)
        }
      }
    }
  }

  /// The window may have opened since the plan has decided to call an operation off.
  private func requireUntouched(_ intent: Intent, of plan: OrderPlan, in site: SiteSnapshot) throws {
    guard case .abort(let name) = intent, let operation = site.operations.first(named: name),
      let cluster = site.clusters.first(operation.spec.target.uid),
      plan.changes.contains(where: { $0.intent == intent }), !operation.isUntouched(on: cluster)
    else { return }
    throw EaselError(.conflict, .conflict, "\(name) has begun to change nodes")
  }

  func presentContent(of snapshot: SiteSnapshot) -> [ContentIndex.Item] {
    (try? ContentDirectory(path: site.directory.contentFolder(of: snapshot.site)))?.present ?? []
  }
}
