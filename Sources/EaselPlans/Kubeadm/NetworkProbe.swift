internal import EaselHostPlan
internal import EaselModel

/// Finds out whether packets with pod addresses pass between two hosts, and how large they may be. Each side uses the first address
/// of its pod network, which no pod gets. It expires by itself, and the routes' script removes the probe's routes.
extension KubeadmPlan {
  static let probeRouteProtocol = "75"

  /// On the member that the newcomers probe against.
  func expectProbes(_ input: ProbeInput) -> [PlanStep] {
    [prepareProbe(input.peers), measure(peer: "", target: "")]
  }

  func probeNetwork(_ input: ProbeInput) -> [PlanStep] {
    let peer = input.peers.first ?? member
    return input.needsTunnel
      ? [measure(peer: peer.address, target: "")]
      : [prepareProbe([peer]), measure(peer: peer.address, target: peer.networkAddress)]
  }

  private func prepareProbe(_ peers: [TaskContext.Member]) -> PlanStep {
    PlanStep(
      "prepare-probe", "Take a pod address for ten minutes, with routes to those of the other hosts",
      .run(Self.addProbeRoutes.command([member.networkAddress] + peers.map { "\($0.networkAddress)=\($0.address)" })),
      check: .idempotent(because: "it replaces the address and the routes"))
  }

  private func measure(peer: String, target: String) -> PlanStep {
    PlanStep(
      "measure", peer.isEmpty ? "Read the MTU" : "Send packets to \(peer), and find the MTU",
      .capture(
        Self.measurePath.reading([member.address, peer, member.networkAddress, target]), output: "link", secret: false))
  }

  /// A peer behind a router gets no route, so its probe fails.
  static let addProbeRoutes = Script(
    #"""
    own=$1; shift
    ip address replace "$own/32" dev lo valid_lft 600 preferred_lft 600 || exit 1
    for pair in "$@"; do ip route replace "${pair%=*}/32" via "${pair#*=}" src "$own" proto \#(probeRouteProtocol) 2>/dev/null; done
    exit 0
    """#)

  /// Prints `routes` or `tunnel`, and the MTU. Where no echo of 1280 bytes returns, that is the interface's.
  static let measurePath = Script(
    #"""
    address=$1; peer=$2; source=$3; target=$4
    answers() { ping -n -q -c 1 -i 0.2 -w 1 "$@" >/dev/null 2>&1; }
    passes() { answers -M do -s $(($1 - 28)) "$peer"; }
    if [ -n "$peer" ]; then link=$(ip -o -4 route get "$peer" | sed 's/.* dev \([^ ]*\).*/\1/')
    else link=$(ip -o -4 address show to "$address/32" | awk '{print $2; exit}'); fi
    mtu=$(ip -o link show dev "$link" | sed 's/.* mtu \([0-9]*\).*/\1/')
    if [ -n "$peer" ] && ! passes "$mtu" && passes 1280; then
      low=1280
      while [ $((mtu - low)) -gt 1 ]; do
        if passes $(((low + mtu) / 2)); then low=$(((low + mtu) / 2)); else mtu=$(((low + mtu) / 2)); fi
      done
      mtu=$low
    fi
    if [ -n "$target" ] && ip -4 route show "$target/32" | grep -q . && answers -I "$source" "$target"; then echo "routes $mtu"
    else echo "tunnel $mtu"; fi
    """#)
}

extension TaskContext.Member {
  /// The first address of its pod network.
  var networkAddress: String { String(podCIDR.prefix { $0 != "/" }) }
}
