import EaselAppliance
import EaselFleet
import EaselHosts
import EaselModel

/// The values that an order has encrypted to the site's key.
extension SiteSync {
  func open(_ sealed: String, named name: String) throws -> Secret {
    guard let bytes = key.open(sealed) else {
      throw EaselError(
        .refused, .invalidOrder, "the value of \(name) is encrypted to another key", advice: "seal it again")
    }
    return Secret(bytes)
  }

  func open(_ value: Member.SiteValue, of member: Member) throws -> Secret? {
    try member.sealed?[Member.siteValues]?[value.rawValue].map { try open($0, named: value.rawValue) }
  }

  func sealedReceivers(of member: Member) throws -> [String: [Receiver]] {
    try [Member.SiteValue.notify, .heartbeat].reduce(into: [:]) { all, value in
      all[value.rawValue] = try open(value, of: member)?.text.split(separator: "\n").map {
        try Receiver(option: value.rawValue, String($0))
      }
    }
  }

  /// The site forgets the address of a receiver that an order replaces, and needs it again when that order is reverted.
  func rememberReceivers(of current: Site) throws -> [Receiver] {
    let present = try current.spec.receivers.filter(\.isMasked).compactMap { receiver in
      try site.store.read { try $0.secret(receiver.secretName(in: current)) }.map(receiver.unmasked)
    }
    let former = (state.receivers ?? []).filter {
      !present.contains($0) && state.ledger.remembers($0.masked(in: current))
    }
    state.receivers = present + former
    return present + former
  }

  /// Changes to the ordered address of the repository, once the site can fetch and report there.
  ///
  /// - Returns: why that is left for later; empty if it is done.
  func followRepository(of member: Member, as signer: String, mayRun: Bool) throws -> [String] {
    let sealed = member.sealed?[Member.siteValues]?[Member.SiteValue.repository.rawValue]
    guard sealed != state.repository, let text = try open(.repository, of: member)?.text else { return [] }
    let address = try RemoteAddress(ofRepository: text)
    try address.requireUsable()
    let title = "change to the repository \(address)"
    guard mayRun else { return [title] }
    var other = git
    other.logIn(to: address.description, with: address.login)
    do {
      try other.verify(other.fetchOrders(from: address.description), after: state.trusted)
      try other.send([signedReport()], to: address.description, settings)
    } catch let error as EaselError { return ["\(title) (\(error.message))"] }
    state.repository = sealed
    try change(to: address, as: signer + OrderPlan.actorSuffix)
    git = other
    return []
  }

  /// - Parameter actor: nil writes no audit record.
  func change(to address: RemoteAddress, as actor: String?) throws {
    try site.store.write(epoch: nil) { writer in
      guard var stored = try writer.object(Membership.self, uid: membership.uid) else { return }
      try stored.set(address, in: writer)
      try storeState(writer)
      guard let actor else { return }
      try writer.append(
        AuditRecord(
          at: .wallClock(), actor: actor.oneLine(200), verb: "join-fleet", object: ObjectReference(stored),
          detail: "by \(address)"))
    }
    membership.spec.url = address.description
  }
}

extension Membership {
  /// Stores it with another address, and that address's login as a secret.
  mutating func set(_ address: RemoteAddress?, in writer: any StoreWriter) throws {
    let name = ObjectReference(self).secret("login")
    spec.url = address?.description
    metadata.generation += 1
    try writer.put(self, expecting: nil)
    try writer.deleteSecrets(prefix: name)
    if let login = address?.login { try writer.setSecret(name, login, expiresAt: nil) }
  }
}

extension RemoteAddress {
  /// A push runs the hooks of a local repository, which on a box would be a shell.
  func requireUsable() throws {
    guard isLocal, LocalBoxService.isBox else { return }
    throw EaselError(.refused, .invalidURL, "a box reaches its fleet by ssh or https, or by stick")
  }
}
