internal import EaselModel

/// The kernel's VXLAN between members that cannot exchange packets with pod addresses. Each end has the first address of its pod
/// network and a hardware address made from that, so nothing has to be learned.
extension KubeadmPlan {
  static let tunnelDevice = "easel-vxlan"
  static let tunnelPort = 4789
  /// The outer IPv4, UDP and VXLAN headers, and the inner Ethernet header.
  private static let tunnelOverhead = 50

  /// The members that the built-in network connects this one to.
  var peers: [TaskContext.Member] {
    context.networkLayer == nil
      ? context.others.filter { $0.nodeName != member.nodeName }.sorted { $0.nodeName < $1.nodeName } : []
  }

  private func isTunneled(_ peer: TaskContext.Member) -> Bool {
    member.link?.tunnel == true || peer.link?.tunnel == true
  }

  /// Nil leaves the plugin's default.
  var podMTU: Int? { member.link?.mtu.map { $0 - (peers.contains(where: isTunneled) ? Self.tunnelOverhead : 0) } }

  /// A line of `ip -batch`. A route's MTU makes the node tell its own pods of a smaller path.
  func route(to peer: TaskContext.Member) -> String {
    let sizes = [member.link?.mtu, peer.link?.mtu].compactMap(\.self)
    var way = peer.address
    if isTunneled(peer) {
      way = "\(peer.networkAddress) dev \(Self.tunnelDevice) onlink mtu \((sizes.min() ?? 1500) - Self.tunnelOverhead)"
    } else if let least = sizes.min(), least != member.link?.mtu || sizes.contains(where: { $0 != least }) {
      way += " mtu \(least)"
    }
    return "route replace \(peer.podCIDR) via \(way) proto \(Self.routeProtocol)\n"
  }

  /// Defines `tunnel`, which sets it up, and `has_tunnel`; empty if no peer needs it.
  var tunnelFunctions: String {
    let (ends, device) = (peers.filter(isTunneled), Self.tunnelDevice)
    guard !ends.isEmpty else { return "" }
    let entries = ends.map { "  end \($0.networkAddress) \($0.tunnelHardwareAddress) \($0.address) || return 1\n" }
    return """
      end() { ip neigh replace "$1" lladdr "$2" dev \(device) nud permanent && bridge fdb replace "$2" dev \(device) dst "$3" self permanent; }
      tunnel() {
        ip link show \(device) >/dev/null 2>&1 ||
          ip link add \(device) address \(member.tunnelHardwareAddress) type vxlan id 73 dstport \(Self.tunnelPort) nolearning || return 1
        ip link set \(device) mtu \((member.link?.mtu ?? 1500) - Self.tunnelOverhead) up && ip address replace \(member.networkAddress)/32 dev \(device) || return 1
      \(entries.joined())}
      has_tunnel() {
        [ -n "$(ip -o -4 address show dev \(device) up)" ] && [ "$(ip -4 neigh show dev \(device) nud permanent | wc -l)" -ge \(ends.count) ] &&
          [ "$(bridge fdb show dev \(device) | wc -l)" -ge \(ends.count) ]
      }

      """
  }
}

extension TaskContext.Member {
  fileprivate var tunnelHardwareAddress: String {
    let octets = networkAddress.split(separator: ".").map { String((Int($0) ?? 0) + 256, radix: 16).dropFirst() }
    return "02:73:" + octets.joined(separator: ":")
  }
}
