import EaselModel

/// The name and network of a box, from its console or from box.yaml. Nil is the default.
package struct BoxSettings: Codable, Sendable, Hashable {
  package var hostname: String?
  package var interface: String?
  /// With its prefix length; nil for DHCP.
  package var address: String?
  package var gateway: String?
  package var vlan: Int?
  package var dns: [String]?
  package var ntp: [String]?
  package var proxy: String?
  /// The interfaces that together take the place of `interface`.
  package var bond: [String]?
  package var bondMode: String?
  /// For another network, such as that of the storage. It has no default route, and is never the node's.
  package var secondInterface: String?
  /// With its prefix length; nil for DHCP.
  package var secondAddress: String?
  /// Each is `NETWORK via GATEWAY`.
  package var routes: [String]?

  /// The kernel's names; the first is the default.
  package static let bondModes = ["active-backup", "802.3ad", "balance-xor", "balance-alb"]

  package init() {}

  /// Each error has the name of its field.
  package var problems: [EaselError] {
    var found: [EaselError] = []
    func check(_ field: String, _ values: [String?]?, _ what: String, _ isValid: (String) -> Bool) {
      for case let value? in values ?? [] where !isValid(value) {
        found.append(EaselError(.usage, .invalidSetting, "\"\(value)\" is not \(what)", field: field))
      }
    }
    func has(_ text: String, only signs: String) -> Bool {
      !text.isEmpty && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || signs.contains($0)) }
    }
    check("hostname", [hostname], "a name of lower-case letters, digits and \"-\"") { Syntax.labelProblem($0) == nil }
    for (field, name) in [("interface", interface), ("secondInterface", secondInterface)]
      + (bond ?? []).map({ ("bond", $0) })
    {
      check(field, [name], "the name of a network interface") { has($0, only: "-_") && $0.utf8.count <= 15 }
    }
    for (field, text) in [("address", address), ("secondAddress", secondAddress)] {
      check(field, [text], "an IPv4 address with its prefix length, such as 192.0.2.10/24") { text in
        guard let own = IPAddress(String(text.prefix { $0 != "/" })), own.family == .v4 else { return false }
        return CIDR.canonical(of: text) != nil && !own.isLoopback && !own.isMulticast && !own.isUnspecified
      }
    }
    check("bondMode", [bondMode], "one of " + Self.bondModes.joined(separator: ", "), Self.bondModes.contains)
    check("routes", routes, "a route such as 10.0.0.0/8 via 192.0.2.1") { Self.route($0) != nil }
    let subnet = address.flatMap { CIDR.canonical(of: $0) }
    check("gateway", [gateway], address == nil ? "needed with DHCP" : "an address in the box's network") { text in
      address != nil && IPAddress(text).map { subnet?.contains($0) ?? true } ?? false
    }
    check("vlan", [vlan.map(String.init)], "a VLAN from 1 to 4094") { (1...4094).contains(Int($0) ?? 0) }
    check("dns", dns, "an IP address") { IPAddress($0) != nil }
    check("ntp", ntp, "an address or a name") {
      IPAddress($0) != nil || Syntax.subdomainProblem($0.lowercased()) == nil
    }
    check("proxy", [proxy], "an address such as http://192.0.2.2:3128") {
      has($0, only: "-._~:/@%[]") && ($0.hasPrefix("http://") || $0.hasPrefix("https://"))
    }
    return found + conflicts
  }

  /// Values that do not fit each other.
  private var conflicts: [EaselError] {
    let (main, second) = (address.flatMap { CIDR.canonical(of: $0) }, secondAddress.flatMap { CIDR.canonical(of: $0) })
    let unreachable = (routes ?? []).compactMap(Self.route).first {
      main?.contains($0.gateway) == false && second?.contains($0.gateway) != true
    }
    let rules: [(isBroken: Bool, field: String, message: String)] = [
      (bond != nil && interface != nil, "interface", "the bond takes the place of the interface: name only one"),
      (bond.map { Set($0).count < 2 } ?? false, "bond", "a bond has at least two different interfaces"),
      (bondMode != nil && bond == nil, "bondMode", "a mode needs a bond"),
      (
        secondInterface.map { $0 == interface || bond?.contains($0) == true } ?? false, "secondInterface",
        "\(secondInterface ?? "") is already the first interface, or a part of the bond"
      ),
      (secondAddress != nil && secondInterface == nil, "secondAddress", "it needs a second interface"),
      (
        second.map { main?.overlaps($0) == true } ?? false, "secondAddress",
        "the second interface is in the same network as the first: use a bond for that"
      ),
      (unreachable != nil, "routes", "\(unreachable?.gateway.description ?? "") is in none of the box's networks"),
    ]
    return rules.filter(\.isBroken).map { EaselError(.usage, .invalidSetting, $0.message, field: $0.field) }
  }

  /// Reads `NETWORK via GATEWAY`.
  static func route(_ text: String) -> (destination: CIDR, gateway: IPAddress)? {
    let words = text.split(separator: " ").map(String.init)
    guard words.count == 3, words[1] == "via", let destination = CIDR(words[0]), let gateway = IPAddress(words[2]),
      destination.address.family == .v4, gateway.family == .v4
    else { return nil }
    return (destination, gateway)
  }

  package static func passwordProblem(_ password: String) -> String? {
    password.count >= 8 ? nil : "a password has at least 8 characters"
  }
}
