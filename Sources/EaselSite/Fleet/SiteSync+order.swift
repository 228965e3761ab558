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
    result.message = result.message.oneLine(1000)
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
    let (snapshot, manifests) = (try site.snapshot(), try needs.profiles + order.manifests())
    let versions =
      snapshot.site.spec.simulation == nil
      ? supply.content.versions : KubernetesMinor.known.map { VersionCatalog.simulatedPatch(of: $0.number) }
    func compare(_ current: SiteSnapshot) throws -> OrderPlan {
      let plan = try OrderPlan(
        manifests, for: order.member, in: current, ledger: state.ledger, decision: decision, versions: versions)
      (state.ledger, result.differences, result.differencesDigest) = (
        plan.ledger, Array(plan.differences.prefix(100)), plan.differencesDigest
      )
      return plan
    }
    let plan = try compare(snapshot)
    guard plan.diverged.isEmpty else { return (.diverged, "changed at the site: \(abridged(plan.diverged))") }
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
    let isComplete = try plan.changes.isEmpty || compare(changed).changes.isEmpty
    return changed.orderProgress(of: ordered) ?? (isComplete ? (.applied, "") : (.applying, "the next step follows"))
  }

  private func submit(_ plan: OrderPlan, as signer: String) throws {
    let secrets = try plan.sealed.mapValues { values in
      try values.reduce(into: [String: Secret]()) { opened, value in
        guard let bytes = key.open(value.value) else {
          throw EaselError(
            .refused, .invalidOrder, "the value of \(value.key) is encrypted to another key", advice: "seal it again")
        }
        opened[value.key] = Secret(bytes)
      }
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
        try site.submit(completed, sealing: secrets, as: user.actor, placing: indexed) { [self] changed, writer in
          state.ledger = try plan.ledger(after: changed)
          try storeState(writer)
        }
      }
    }
  }

  func presentContent(of snapshot: SiteSnapshot) -> [ContentIndex.Item] {
    (try? ContentDirectory(path: site.directory.contentFolder(of: snapshot.site)))?.present ?? []
  }
}
