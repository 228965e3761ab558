import EaselFiles
import EaselModel
import EaselProcess

/// The addresses and default routes of a box, as the kernel has them.
package struct BoxNetwork: Sendable {
  /// Without those of the pod network.
  package var addresses: [InterfaceAddress]
  /// The preferred one first.
  private var defaultRoutes: [(interface: String, gateway: String, metric: Int)]

  /// - Parameter routeTable: the text of /proc/net/route, whose addresses are little-endian and hexadecimal.
  package init(addresses: [InterfaceAddress], routeTable: String) {
    let wired = addresses.filter { ["en", "eth", "bond", "vlan"].contains(where: $0.interface.hasPrefix) }
    // The files of an image may configure another kind of link, such as a bridge.
    self.addresses = wired.isEmpty ? addresses.filter { !["cni0", "easel-vxlan"].contains($0.interface) } : wired
    let rows: [[Substring]] = routeTable.split(separator: "\n").map { $0.split(whereSeparator: \.isWhitespace) }
    defaultRoutes = rows.filter { $0.count > 7 && $0[7] == "00000000" }.map { row in
      let bytes = withUnsafeBytes(of: (UInt32(row[2], radix: 16) ?? 0).littleEndian) { $0.map { String($0) } }
      return (String(row[0]), bytes.joined(separator: "."), Int(row[6]) ?? 0)
    }
    defaultRoutes.sort { $0.metric < $1.metric }
  }

  static var current: BoxNetwork {
    BoxNetwork(addresses: ThisMachine.interfaceAddresses(), routeTable: TextFile.read("/proc/net/route") ?? "")
  }

  /// The address of the box's node: that of the interface which the settings name, or else of the default route.
  package func nodeAddress(_ settings: BoxSettings) -> InterfaceAddress? {
    if let given = settings.address { return addresses.first { given.hasPrefix($0.address + "/") } }
    if let link = settings.vlan.map({ "vlan\($0)" }) ?? settings.bond.map({ _ in BoxSettings.bondName })
      ?? settings.interface
    {
      return addresses.first { $0.interface == link }
    }
    let candidates = addresses.filter { $0.interface != settings.secondInterface }
    return candidates.first { $0.interface == defaultRoutes.first?.interface } ?? candidates.first
  }

  /// The settings that keep the leased address as a static one; nil without a lease.
  ///
  /// - Parameter resolvers: the text of a resolv.conf with the name servers in use.
  package func keepingLease(_ settings: BoxSettings, resolvers: String) -> BoxSettings? {
    guard settings.address == nil, let own = nodeAddress(settings) else { return nil }
    var kept = settings
    if settings.vlan == nil, settings.bond == nil { kept.interface = own.interface }
    kept.address = "\(own.address)/\(own.prefixLength)"
    kept.gateway = defaultRoutes.first { $0.interface == own.interface }?.gateway
    let servers = resolvers.split(separator: "\n").filter { $0.hasPrefix("nameserver ") }
      .map { String($0.dropFirst("nameserver ".count)) }.filter { IPAddress($0) != nil }
    kept.dns = settings.dns ?? (servers.isEmpty ? nil : servers)
    return kept
  }
}
