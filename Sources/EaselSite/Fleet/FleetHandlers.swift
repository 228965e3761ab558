import EaselFleet
import EaselHosts
import EaselModel
import EaselRuntime
import EaselSiteAPI
import EaselStore
import FoundationEssentials

extension JoinFleet: HandledRequest {
  func handle(_ call: Call) throws -> String {
    let (site, address) = (
      try call.snapshot, try url.map { try RemoteAddress(ofRepository: $0.secret.text) }
    )
    try address?.requireUsable()
    let name = name ?? site.membership?.name ?? site.site.name
    if let problem = Membership.problem(name: name, fleetID: fleetID) {
      throw EaselError(.usage, .invalidName, problem)
    }
    let known = site.membership
    if let known, known.status.fleet != nil,
      known.name != name && known.status.order.state != .notAccepted
        || fleetID ?? known.spec.fleetID != known.spec.fleetID
    {
      throw EaselError(
        .conflict, .otherFleet, "this site is already in a fleet, as \(known.name)",
        advice: "leave it first: \(easel: "fleet leave")")
    }
    let lock = try FolderLock(in: call.directory.fleetFolder)
    defer { withExtendedLifetime(lock) {} }
    let seed = try key?.secret ?? RecoveryKey.generate()
    let publicKey = Member.key(from: seed).publicKey
    var membership =
      try call.snapshot.membership
      ?? Membership(
        metadata: Metadata(name: name, uid: .fresh(), createdAt: site.now),
        spec: .init(url: nil, mode: .follow, fleetID: nil, publicKey: publicKey))
    if key != nil { membership.spec.publicKey = publicKey }
    (membership.metadata.name, membership.status.problem) = (name, nil)
    (membership.spec.mode, membership.spec.fleetID) = (mode ?? membership.spec.mode, fleetID ?? membership.spec.fleetID)
    try call.store.write(epoch: nil) { writer in
      let keyName = ObjectReference(membership).secret("key")
      try membership.set(address, in: writer)
      if try key != nil || writer.secret(keyName) == nil { try writer.setSecret(keyName, seed, expiresAt: nil) }
    }
    // Joining again is how a site learns the new key of a git host.
    try? FileManager.default.removeItem(atPath: call.directory.fleetFolder + "/known_hosts")
    return "as \(name), by \(address?.description ?? "stick"), in the mode \(membership.spec.mode.rawValue)"
  }
}

extension SyncFleet: HandledRequest {
  func handle(_ call: Call) throws -> Membership {
    let site = try call.snapshot
    guard try stick != nil || site.requireMembership().spec.url != nil else {
      throw EaselError(
        .usage, .usage, "only a stick reaches this site", advice: "use: \(easel: "fleet sync --stick DIR")")
    }
    if site.isMoving { try call.site.ensureEngine() }
    for cluster in site.clusters where !site.engineRuns { try call.poll(cluster: cluster.name, resumes: true) }
    return try SiteSync(call.site, observer: call.observer).run(stick: stick, alwaysReports: true)
  }
}

extension ApproveOrder: HandledRequest {
  func handle(_ call: Call) throws -> Membership {
    let sync = try SiteSync(call.site, observer: call.observer)
    let order = sync.membership.status.order
    guard order.state == .needsApproval, order.digest == digest else { throw EaselError.orderChanged }
    try call.audit("approve-order", detail: order.message)
    sync.state.approved = digest
    return try sync.run()
  }
}

extension ResolveDifferences: HandledRequest {
  func handle(_ call: Call) throws -> Membership {
    let sync = try SiteSync(call.site, observer: call.observer)
    guard sync.membership.status.order.differencesDigest == digest else { throw EaselError.orderChanged }
    try call.audit(
      "resolve-differences",
      detail: "keep the \(keepsSite ? "site" : "fleet")'s: \(abridged(sync.membership.status.order.differences))")
    sync.decision = Member.Decision(keep: keepsSite ? .site : .fleet, differences: digest)
    return try sync.run()
  }
}

extension SetFleetMode: HandledRequest {
  /// Without the lock, so that a site can be held during a long download.
  func handle(_ call: Call) throws -> String {
    let uid = try call.snapshot.requireMembership().uid
    try call.store.write(epoch: nil) { writer in
      guard var membership = try writer.object(Membership.self, uid: uid) else { return }
      (membership.spec.mode, membership.metadata.generation) = (mode, membership.metadata.generation + 1)
      try writer.put(membership, expecting: nil)
    }
    return "the site's mode is now \(mode.rawValue)"
  }
}

extension LeaveFleet: HandledRequest {
  func handle(_ call: Call) throws -> String {
    let (membership, lock) = (try call.snapshot.requireMembership(), try FolderLock(in: call.directory.fleetFolder))
    defer { withExtendedLifetime(lock) {} }
    try call.store.write(epoch: nil) { writer in
      try writer.delete(.membership, uid: membership.uid)
      try writer.deleteSecrets(prefix: ObjectReference(membership).secret(""))
    }
    try FileManager.default.removeItem(atPath: call.directory.fleetFolder)
    return "\(membership.name) has left its fleet; its clusters stay as they are"
  }
}

extension EaselError {
  fileprivate static let orderChanged = EaselError(
    .conflict, .conflict, "the order or the site has changed meanwhile", advice: "see: \(easel: "fleet status")")
}
