internal import EaselHostPlan
internal import EaselModel

/// `bridge-routes`: a bridge with a /24 on each machine, and routes to all others.
extension KubeadmPlan {
  /// Marks Easel's routes in the kernel, to find those of removed members.
  static let routeProtocol = "73"

  /// Applies the current member list to a member.
  func connect() -> [PlanStep] { (context.networkLayer == nil ? routes() : []) + hosts() }

  func network() -> [PlanStep] {
    [
      PlanStep(
        "write-network", "Write the CNI configuration",
        .write(FileSpec(path: Paths.network, text: networkConfiguration)), undo: .remove([Paths.network]))
    ]
  }

  private var networkConfiguration: String {
    """
    {
      "cniVersion": "0.4.0",
      "name": "easel",
      "plugins": [
        {
          "type": "bridge",
          "bridge": "cni0",
          "isGateway": true,
          "ipMasq": false,
          "hairpinMode": true,
          "ipam": {
            "type": "host-local",
            "ranges": [[{"subnet": "\(member.podCIDR)"}]],
            "routes": [{"dst": "0.0.0.0/0"}]
          }
        },
        {"type": "portmap", "capabilities": {"portMappings": true}}
      ]
    }

    """
  }

  /// Applied now and at each boot; routes of former members are removed.
  func routes() -> [PlanStep] {
    let lines = context.others.filter { $0.nodeName != member.nodeName }.sorted { $0.nodeName < $1.nodeName }
      .map { "route replace \($0.podCIDR) via \($0.address) proto \(Self.routeProtocol)\n" }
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
        .run(Command(["systemctl", "enable", "easel-routes.service"])),
        check: .command(["systemctl", "is-enabled", "--quiet", "easel-routes.service"])),
    ]
  }

  /// Traffic between pods keeps its source address; only traffic that leaves the pod network uses the host's.
  private var networkScript: String {
    """
    #!/bin/sh
    # Applies this member's routes to the other members' pods. Written by easel.
    ip -force -batch \(Paths.routes) || exit 1
    ip -4 route show proto \(Self.routeProtocol) | while read -r net rest; do
      grep -qF -e "route replace $net via" \(Paths.routes) || ip -4 route del "$net" proto \(Self.routeProtocol)
    done
    iptables -w 30 -t nat -C POSTROUTING \(masquerade) 2>/dev/null ||
      iptables -w 30 -t nat -A POSTROUTING \(masquerade)
    # Docker drops what it does not know.
    for side in -s -d; do
      iptables -w 30 -C FORWARD "$side" \(forward) 2>/dev/null ||
        iptables -w 30 -I FORWARD "$side" \(forward)
    done

    """
  }

  private var forward: String { "\(context.clusterPodCIDR) -m comment --comment easel-forward -j ACCEPT" }

  private var masquerade: String {
    "-s \(member.podCIDR) ! -d \(context.clusterPodCIDR) -m comment --comment easel-masquerade -j MASQUERADE"
  }

  private static let routesUnit = """
    [Unit]
    Description=Routes to the other members' pods (easel)
    Wants=network-online.target
    After=network-online.target systemd-networkd.service NetworkManager.service
    ConditionPathExists=/etc/easel/network.sh

    [Service]
    Type=oneshot
    RemainAfterExit=yes
    ExecStart=/bin/sh /etc/easel/network.sh

    [Install]
    WantedBy=multi-user.target

    """

  /// Makes the node's own name and Easel's default endpoint resolvable.
  func hosts() -> [PlanStep] {
    var lines = "\(member.address) \(member.nodeName)\n"
    if keepsEndpointInHosts && !context.endpointAddress.isEmpty {
      // Clients try them in this order.
      let planes = (context.others + [member]).filter { $0.role == .controlPlane }
      let others = planes.map(\.address).filter { $0 != context.endpointAddress }
      for address in [context.endpointAddress] + others { lines += "\(address) \(endpointHost)\n" }
    }
    return [
      PlanStep(
        "write-hosts", "Add \(endpointHost) and the node names to /etc/hosts",
        .block(path: "/etc/hosts", marker: "easel", text: lines),
        undo: .block(path: "/etc/hosts", marker: "easel", text: "")),
      copyHosts,
    ]
  }

  /// cloud-init can write /etc/hosts anew at each boot, and pods in the host's network have a copy from when they started.
  var copyHosts: PlanStep {
    PlanStep(
      "copy-hosts", "Copy the names to cloud-init's templates and to pods in the host's network",
      .run(
        Script(
          #"""
          for file in /etc/cloud/templates/hosts.*.tmpl; do
            [ -e "$file" ] || continue
            sed -i '/^# BEGIN easel$/,/^# END easel$/d' "$file" || exit 1
            sed -n '/^# BEGIN easel$/,/^# END easel$/p' /etc/hosts >>"$file" || exit 1
          done
          names=$(cat /etc/hosts)
          for file in /var/lib/kubelet/pods/*/etc-hosts; do
            head=$(head -n 1 "$file" 2>/dev/null)
            case $head in *"(host network)"*) printf '%s\n' "$head" "$names" >"$file" ;; esac
          done
          """#
        ).command()), check: .idempotent(because: "it only copies"))
  }
}
