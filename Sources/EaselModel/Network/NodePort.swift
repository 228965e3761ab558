/// Traffic between the nodes of a cluster, as packs write it: `8472/udp (VXLAN)`, `4240-4244/tcp` or `IP protocol 4 (IP in IP)`.
package struct NodePort: Sendable, Hashable {
  /// `tcp`, `udp`, or the number of an IP protocol.
  package let transport: String
  /// Nil for a protocol without ports.
  package let range: ClosedRange<Int>?

  package init?(_ text: String) {
    let value = text.prefix { $0 != "(" }.trimmed.lowercased()
    if value.hasPrefix("ip protocol ") {
      guard let number = UInt8(value.dropFirst("ip protocol ".count)) else { return nil }
      (transport, range) = ("\(number)", nil)
      return
    }
    let parts = value.split(separator: "/", omittingEmptySubsequences: false)
    let bounds = parts[0].split(separator: "-", omittingEmptySubsequences: false).map { UInt16($0) }
    guard parts.count == 2, ["tcp", "udp"].contains(parts[1]), bounds.count <= 2, let first = bounds[0],
      let last = bounds[bounds.count - 1], 0 < first, first <= last
    else { return nil }
    (transport, range) = (String(parts[1]), Int(first)...Int(last))
  }
}
