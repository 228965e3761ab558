internal import EaselHostPlan
internal import EaselModel

/// The routes of a member, and the unit that keeps them.
///
/// The kernel drops routes when their link goes down, and network managers drop those of others when they restart. The unit polls:
/// the kernel sends no notification for the former.
extension KubeadmPlan {
  /// Marks Easel's routes to pods in the kernel, to find those of removed members.
  static let routeProtocol = "73"
  /// Marks the route to the Services.
  static let serviceRouteProtocol = "74"

  /// Applied now, at each boot and whenever one is missing; routes of former members are removed.
  func routes() -> [PlanStep] {
    guard !isAdopted else { return [] }
    let lines = peers.map(route)
    return [
      PlanStep(
        "write-routes", "Write the routes to \(lines.count) other machine\(lines.count == 1 ? "" : "s")",
        .write(FileSpec(path: Paths.routes, text: lines.joined())), undo: .remove([Paths.routes])),
      PlanStep(
        "write-network-script", "Write the script that applies the routes",
        .write(FileSpec(path: Paths.networkScript, mode: 0o755, text: networkScript)),
        undo: .remove([Paths.networkScript])),
      PlanStep(
        "write-routes-unit", "Write the routes unit",
        .write(FileSpec(path: Paths.routesUnit, text: Self.routesUnit)), undo: .remove([Paths.routesUnit])),
      PlanStep("reload-routes-unit", "Reload systemd units", .reloadUnits),
      PlanStep(
        "apply-routes", "Apply the routes", .run(Command(["/bin/sh", Paths.networkScript])),
        check: .idempotent(because: "applying a route again changes nothing, and only Easel's own routes are removed")),
      PlanStep(
        "enable-routes", "Enable the routes unit",
        .run(
          Command(["systemctl", "enable", "easel-routes.service"]).writing([
            MemberDeclaration.bootLink("easel-routes.service")
          ])),
        check: .command(["systemctl", "is-enabled", "--quiet", "easel-routes.service"])),
      // The unit waits for network-online.target, which can take minutes on a host without a default route.
      PlanStep(
        "watch-routes", "Restart the routes unit, which restores lost routes",
        .run(Command(["systemctl", "restart", "--no-block", "easel-routes.service"])),
        check: .idempotent(because: "the routes stay while the unit restarts")),
      PlanStep(
        "forget-restorations", "Clear the report of restored settings", .remove([MemberDeclaration.restorations])),
    ]
  }

  /// kube-proxy translates a Service's address after the host has chosen a route to it, so the host needs one. Without a default
  /// route it gets one for the Services alone: a default route would change where all other traffic goes.
  var networkScript: String {
    """
    #!/bin/sh
    # Applies this member's routes and network settings; with `watch`, restores them whenever one is missing. Written by easel.
    routes=${0%/*}/routes

    \(tunnelFunctions)\(holdAddress)\(withdrawalFunctions)# Prints the missing routes as commands for ip.
    missing() {
      ip -4 route show proto \(Self.routeProtocol) | awk -v file="$routes" '
        { have[$1 " " $3] = 1 }
        END { while ((getline <file) > 0) if (!(($3 " " $5) in have)) print }'
      all=" $(ip -4 route show | awk '{printf "%s ", $1}')"
      case $all in *" default "* | *" \(context.serviceCIDR) "*) ;; *)
        ip -o -4 address show to \(member.address)/32 |
          awk 'NR == 1 {print "route replace \(context.serviceCIDR) dev " $2 " src \(member.address) proto \(Self.serviceRouteProtocol)"}' ;;
      esac
    \(context.networkLayer == nil ? bridgeRoute : "")}

    # Applies the other settings, and prints those that were missing.
    settings() {
      for name in \(MemberDeclaration.sysctls.joined(separator: " ")); do
        value=
        read -r value <"/proc/sys/$name" # dash gets the first byte of such a file, and then reports its end
        [ "$value" = 0 ] && echo 1 >"/proc/sys/$name" && echo "the kernel parameter ${name##*/}"
      done 2>/dev/null
    \(context.networkLayer == nil ? packetFilter + bridge + tunnelRepair : "")\(unansweredFilter)  return $status
    }

    status=0
    if [ "$1" = watch ]; then
      round=0 complete=none withdrawn=unknown
      trap 'admit; exit 0' TERM
      while sleep 2; do
        round=$((round + 1))
        if [ -n "$withdrawn" ] || [ $((round % 5)) = 0 ]; then withdraw; fi
        if [ $((round % 5)) = 0 ] && restored=$(settings; true) && [ -n "$restored" ]; then
          echo "$restored" | sed 's/^/restoring /'
          log=\(MemberDeclaration.restorations)
          mkdir -p -m 700 \(Paths.run)
          { tail -n 20 $log; echo "$restored" | sed "s/^/$(date -u +%FT%TZ) /"; } >$log.new 2>/dev/null && mv $log.new $log
        fi
        table=$(cat /proc/net/route\(context.others.isEmpty ? " /proc/net/fib_trie" : ""))
        [ "$table" != "$complete" ] || continue
        hold_address
        lost=$(missing)
        if [ -z "$lost" ]; then reported= complete=$table; continue; fi
        # While a link is down, every attempt fails in the same way.
        report=$(echo "$lost" | sed 's/^route replace/restoring the route to/'; /bin/sh "$0" 2>&1)
        [ "$report" = "$reported" ] || echo "$report"
        reported=$report
      done
      exit 1
    fi

    hold_address
    ip -4 route flush proto \(Self.probeRouteProtocol) 2>/dev/null
    \(tunnelFunctions.isEmpty ? "" : "tunnel || status=1\n")missing | ip -force -batch - || status=1
    ip -4 route show proto \(Self.routeProtocol) | while read -r net rest; do
      grep -qF -e "route replace $net via" "$routes" || ip -4 route del "$net" proto \(Self.routeProtocol)
    done
    settings >/dev/null

    """
  }

  static let releaseHeldAddress = "ip address flush dev lo label lo:easel"

  /// Only its own pods need the address of a cluster's only node. While no interface has it, it stays on the loopback interface.
  /// Another machine may have leased it, so the host must neither answer nor send ARP for it (ip-sysctl in the kernel's documentation).
  private var holdAddress: String {
    guard context.others.isEmpty else { return "hold_address() { \(Self.releaseHeldAddress); }\n" }
    return """
      hold_address() {
        holders=$(ip -o -4 address show to \(member.address)/32)
        if echo "$holders" | grep -v lo:easel | grep -q .; then
          \(Self.releaseHeldAddress)
        elif [ -z "$holders" ]; then
          ! grep -q 0 /proc/sys/net/ipv4/conf/all/arp_ignore || echo 3 >/proc/sys/net/ipv4/conf/all/arp_ignore
          echo 2 >/proc/sys/net/ipv4/conf/all/arp_announce
          ip address add \(member.address)/32 dev lo scope host label lo:easel && echo "holding the lost address \(member.address)"
        fi
      }

      """
  }

  private var tunnelRepair: String {
    tunnelFunctions.isEmpty
      ? "" : "  has_tunnel 2>/dev/null || { tunnel && echo \"the tunnel \(Self.tunnelDevice)\"; }\n"
  }

  /// The route to the member's own pods, once the bridge is up.
  private var bridgeRoute: String {
    """
      case $all in *" \(member.podCIDR) "*) ;; *)
        ip -o -4 address show dev cni0 to \(member.podCIDR) up 2>/dev/null |
          awk 'NR == 1 {sub("/.*", "", $4); print "route replace \(member.podCIDR) dev cni0 proto kernel src " $4}' ;;
      esac

    """
  }

  /// Traffic between pods keeps its source address; only traffic that leaves the pod network uses the host's.
  ///
  /// A pod that starts before kube-proxy, as CoreDNS does, sends to the API's Service address untranslated. The kernel would keep that
  /// for the connection, which then times out after 30 s. If the packet is dropped instead, its retransmission is translated.
  private var packetFilter: String {
    let masquerade =
      "-s \(member.podCIDR) ! -d \(context.clusterPodCIDR) -m comment --comment easel-masquerade -j MASQUERADE"
    let forward = "\(context.clusterPodCIDR) -m comment --comment easel-forward -j ACCEPT"
    let api = CIDR(context.serviceCIDR)?.address(at: 1)?.description ?? context.serviceCIDR
    let untranslated = "-s \(member.podCIDR) -d \(api) -m comment --comment easel-untranslated -j DROP"
    return """
        iptables -w 30 -t nat -C POSTROUTING \(masquerade) 2>/dev/null ||
          { iptables -w 30 -t nat -A POSTROUTING \(masquerade) && echo "the packet filter rule easel-masquerade"; } || status=1
        # Docker drops what it does not know.
        for side in -s -d; do
          iptables -w 30 -C FORWARD "$side" \(forward) 2>/dev/null ||
            { iptables -w 30 -I FORWARD "$side" \(forward) && echo "the packet filter rule easel-forward"; } || status=1
        done
        iptables -w 30 -C FORWARD \(untranslated) 2>/dev/null ||
          { iptables -w 30 -I FORWARD \(untranslated) && echo "the packet filter rule easel-untranslated"; } || status=1

      """
  }

  /// The same happens to a connection to any Service that kube-proxy does not know yet, also from the host: to a new webhook, for example.
  /// Dropping all of the Service network would cut off real machines in that range. So only a repeated first packet is refused, as if
  /// the Service had no endpoints, and the client's next attempt is translated. A network layer works without these rules.
  private var unansweredFilter: String {
    let rule =
      "-d \(context.serviceCIDR) -p tcp -m conntrack --ctstate NEW --ctstatus CONFIRMED -m comment --comment easel-unanswered"
      + " -j REJECT --reject-with tcp-reset"
    return """
        for chain in OUTPUT FORWARD; do
          iptables -w 30 -C "$chain" \(rule) ||
            { iptables -w 30 -I "$chain" \(rule) && echo "the packet filter rule easel-unanswered"; }
        done 2>/dev/null

      """
  }

  /// The CNI plugin creates the bridge for the next pod, but does not connect the running ones again.
  private var bridge: String {
    let gateway = member.podCIDR.replacing(".0/", with: ".1/")
    return """
        pods() { ip -o link show type veth | grep ' link-netns cni-'; }
        is_broken() {
          links=$(pods) || return 1
          echo "$links" | grep -qv ' master cni0 ' || [ -z "$(ip -o -4 address show dev cni0 to \(member.podCIDR) up)" ]
        }
        # The plugin may be connecting a pod just now.
        if is_broken 2>/dev/null && sleep 1 && is_broken 2>/dev/null; then
          ip link add cni0 type bridge 2>/dev/null
          ip address replace \(gateway) dev cni0 && ip link set cni0 up && echo "the pods' bridge cni0"
          pods | sed 's/^[0-9]*: \\([^@]*\\)@.*link-netns /\\1 /' | while read -r link namespace; do
            ip link set "$link" master cni0 && ip link set "$link" type bridge_slave hairpin on
            ip -n "$namespace" neigh flush all
          done
        fi

      """
  }

  /// The kubelet starts after the first attempt, whether that succeeds or not. If containerd created /run/netns, it would have an
  /// SELinux label with which `ip` cannot name the pods' namespaces.
  private static let routesUnit = """
    [Unit]
    Description=Routes to the cluster's pods and Services (easel)
    Wants=network-online.target
    After=network-online.target systemd-networkd.service NetworkManager.service
    ConditionPathExists=/etc/easel/network.sh
    StartLimitIntervalSec=0

    [Service]
    ExecStartPre=-/bin/sh -c 'mkdir -pZ /run/netns'
    ExecStartPre=-/bin/sh /etc/easel/network.sh
    ExecStart=/bin/sh /etc/easel/network.sh watch
    Restart=always
    RestartSec=2

    [Install]
    WantedBy=multi-user.target

    """
}
