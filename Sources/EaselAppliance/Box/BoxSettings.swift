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
    check("interface", [interface], "the name of a network interface") { has($0, only: "-_") && $0.utf8.count <= 15 }
    check("address", [address], "an IPv4 address with its prefix length, such as 192.0.2.10/24") { text in
      guard let own = IPAddress(String(text.prefix { $0 != "/" })), own.family == .v4 else { return false }
      return CIDR.canonical(of: text) != nil && !own.isLoopback && !own.isMulticast && !own.isUnspecified
    }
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
    return found
  }

  /// The files that the settings own below /etc; nil for one that must not exist.
  ///
  /// - Parameter firstInterface: gets an address or a VLAN for which no interface is named.
  package func files(firstInterface: String) -> [String: String?] {
    let name = interface ?? (address == nil && vlan == nil ? "en* eth*" : firstInterface)
    var network = address.map { "Address=\($0)\nConfigureWithoutCarrier=yes\n" } ?? "DHCP=ipv4\n"
    network += (gateway.map { "Gateway=\($0)\n" } ?? "") + (dns ?? []).map { "DNS=\($0)\n" }.joined()
    network += "\n[DHCPv4]\nClientIdentifier=mac\nUseHostname=no\nUseDNS=\(dns == nil)\nUseNTP=\(ntp == nil)\n"
    let wired = "[Match]\nName=\(name)\nKind=!*\n\n[Network]\n"
    let direct = "localhost,127.0.0.1,.easel.internal,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"
    let variables = proxy.map { ["http_proxy=\($0)", "https_proxy=\($0)", "no_proxy=\(direct)"] }
    return [
      "systemd/network/10-easel.network": wired
        + (vlan.map { "VLAN=vlan\($0)\nLinkLocalAddressing=no\nIPv6AcceptRA=no\n" } ?? network),
      "systemd/network/20-easel-vlan.netdev": vlan.map { "[NetDev]\nName=vlan\($0)\nKind=vlan\n\n[VLAN]\nId=\($0)\n" },
      "systemd/network/20-easel-vlan.network": vlan.map { "[Match]\nName=vlan\($0)\n\n[Network]\n" + network },
      "systemd/timesyncd.conf.d/easel.conf": ntp.map { "[Time]\nNTP=\($0.joined(separator: " "))\n" },
      "easel-box/proxy.env": variables?.map { $0 + "\n" }.joined(),
      // It sorts before the drop-in of a cluster's own proxy, whose variables in capitals take precedence.
      "systemd/system/containerd.service.d/00-box-proxy.conf": variables.map { variables in
        "[Service]\n" + variables.map { "Environment=\($0.replacing("%", with: "%%"))\n" }.joined()
      },
    ]
  }

  package static func passwordProblem(_ password: String) -> String? {
    password.count >= 8 ? nil : "a password has at least 8 characters"
  }
}
