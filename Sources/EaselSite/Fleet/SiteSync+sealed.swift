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
}
