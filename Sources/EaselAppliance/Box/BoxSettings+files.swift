import EaselModel

/// The configuration of systemd-networkd and others that the settings become.
extension BoxSettings {
  static let bondName = "bond0"

  /// The files that the settings own below /etc; nil for one that must not exist.
  ///
  /// - Parameter firstInterface: gets an address or a VLAN for which no interface is named.
  package func files(firstInterface: String) -> [String: String?] {
    let direct = "localhost,127.0.0.1,.easel.internal,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"
    let variables = proxy.map { ["http_proxy=\($0)", "https_proxy=\($0)", "no_proxy=\(direct)"] }
    let name =
      bond?.joined(separator: " ") ?? interface ?? (address == nil && vlan == nil ? "en* eth*" : firstInterface)
    let untagged = vlan.map { "VLAN=vlan\($0)\nLinkLocalAddressing=no\nIPv6AcceptRA=no\n" } ?? mainNetwork
    return [
      // The first file that matches an interface configures it.
      "systemd/network/05-easel-second.network": secondInterface.map { Self.wired($0) + secondNetwork },
      "systemd/network/10-easel.network": Self.wired(name) + (bond == nil ? untagged : "Bond=\(Self.bondName)\n"),
      "systemd/network/15-easel-bond.netdev": bond.map { _ in
        "[NetDev]\nName=\(Self.bondName)\nKind=bond\n\n[Bond]\nMode=\(bondMode ?? Self.bondModes[0])\nMIIMonitorSec=100ms\n"
      },
      "systemd/network/15-easel-bond.network": bond.map { _ in
        "[Match]\nName=\(Self.bondName)\n\n[Network]\n" + untagged
      },
      "systemd/network/20-easel-vlan.netdev": vlan.map { "[NetDev]\nName=vlan\($0)\nKind=vlan\n\n[VLAN]\nId=\($0)\n" },
      "systemd/network/20-easel-vlan.network": vlan.map { "[Match]\nName=vlan\($0)\n\n[Network]\n" + mainNetwork },
      "systemd/timesyncd.conf.d/easel.conf": ntp.map { "[Time]\nNTP=\($0.joined(separator: " "))\n" },
      "easel-box/proxy.env": variables?.map { $0 + "\n" }.joined(),
      // It sorts before the drop-in of a cluster's own proxy, whose variables in capitals take precedence.
      "systemd/system/containerd.service.d/00-box-proxy.conf": variables.map { variables in
        "[Service]\n" + variables.map { "Environment=\($0.replacing("%", with: "%%"))\n" }.joined()
      },
    ]
  }

  private static func wired(_ names: String) -> String { "[Match]\nName=\(names)\nKind=!*\n\n[Network]\n" }

  private static func addressLines(_ address: String?) -> String {
    (address.map { "Address=\($0)\nConfigureWithoutCarrier=yes\n" } ?? "DHCP=ipv4\n")
  }

  /// Its default route goes before that of an interface which the settings do not name.
  private var mainNetwork: String {
    Self.addressLines(address) + (gateway.map { "Gateway=\($0)\n" } ?? "") + (dns ?? []).map { "DNS=\($0)\n" }.joined()
      + "\n[DHCPv4]\nClientIdentifier=mac\nUseHostname=no\nUseDNS=\(dns == nil)\nUseNTP=\(ntp == nil)\nRouteMetric=100\n"
      + routeSections(onSecond: false)
  }

  private var secondNetwork: String {
    Self.addressLines(secondAddress)
      + "\n[DHCPv4]\nClientIdentifier=mac\nUseHostname=no\nUseDNS=no\nUseNTP=no\nUseGateway=no\n"
      + routeSections(onSecond: true)
  }

  private func routeSections(onSecond: Bool) -> String {
    let second = secondAddress.flatMap { CIDR.canonical(of: $0) }
    return (routes ?? []).compactMap(Self.route).filter { (second?.contains($0.gateway) ?? false) == onSecond }
      .map { "\n[Route]\nDestination=\($0.destination)\nGateway=\($0.gateway)\n" }.joined()
  }
}
