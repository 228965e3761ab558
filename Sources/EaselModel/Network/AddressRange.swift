/// Consecutive IPv4 addresses: `192.0.2.240-192.0.2.250`, or `192.0.2.240/28`. MetalLB reads both forms.
package struct AddressRange: Sendable {
  private let bits: ClosedRange<UInt128>

  package init?(_ text: String) {
    if let network = CIDR(text), network.address.family == .v4 {
      self = AddressRange(network)
      return
    }
    let ends = text.split(separator: "-", omittingEmptySubsequences: false).map { IPAddress(String($0)) }
    guard ends.count == 2, let first = ends[0], let last = ends[1], first.family == .v4, last.family == .v4,
      first.bits <= last.bits, !first.isLoopback, !first.isUnspecified, !last.isMulticast
    else { return nil }
    self.init(bits: first.bits...last.bits)
  }

  private init(bits: ClosedRange<UInt128>) { self.bits = bits }

  package init(_ network: CIDR) {
    bits =
      network.address.bits...network.address.bits | ~(UInt128.max << (network.address.family.width - network.length))
  }

  package func contains(_ address: String) -> Bool {
    IPAddress(address).map { $0.family == .v4 && bits.contains($0.bits) } ?? false
  }

  package func overlaps(_ other: AddressRange) -> Bool { bits.overlaps(other.bits) }
}
