internal import EaselHostPlan
internal import EaselModel

/// `bridge-routes`: a bridge with a /24 on each machine, routes to all others (Routes.swift), and the cluster's names.
extension KubeadmPlan {
  /// Applies the current member list to a member.
  func connect() -> [PlanStep] {
    let steps = routes() + hosts()
    return steps.isEmpty ? [.nothing("Leave the routes to the cluster's pod network")] : steps
  }

  func network() -> [PlanStep] {
    [
      PlanStep(
        "write-network", "Write the CNI configuration",
        .write(FileSpec(path: Paths.network, text: networkConfiguration)), undo: .remove([Paths.network])),
      PlanStep(
        "exempt-interfaces", "Keep NetworkManager away from the pods' interfaces",
        .write(
          FileSpec(
            path: Paths.networkManager,
            text:
              "# Written by easel.\n[device-easel]\nmatch-device=interface-name:cni0;interface-name:\(Self.tunnelDevice)\nmanaged=0\n"
          )),
        check: .absent("/etc/NetworkManager/conf.d"), undo: .remove([Paths.networkManager])),
      PlanStep(
        "reload-network-manager", "Let NetworkManager read that",
        .run(Command(["systemctl", "reload", "NetworkManager.service"])),
        check: Script("! systemctl is-active -q NetworkManager.service").check()),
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
          "hairpinMode": true,\(podMTU.map { "\n      \"mtu\": \($0)," } ?? "")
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

  /// Makes the node's own name and Easel's default endpoint resolvable.
  func hosts() -> [PlanStep] {
    guard !isAdopted || keepsEndpointInHosts else { return [] }
    var lines = "\(member.address) \(member.nodeName)\n"
    if let origin = context.origin, origin.endpointFollowsMembers != true, let address = origin.endpointAddress {
      lines += "\(address) \(endpointHost)\n"
    } else if keepsEndpointInHosts && !context.endpointAddress.isEmpty {
      // Clients try them in this order.
      let planes = (context.others + [member]).filter { $0.role == .controlPlane }
      let others = planes.map(\.address).filter { $0 != context.endpointAddress }
      for address in [context.endpointAddress] + others { lines += "\(address) \(endpointHost)\n" }
    }
    return [
      PlanStep(
        "write-hosts", "Add \(endpointHost) and the node names to /etc/hosts",
        .block(path: "/etc/hosts", marker: "easel", text: lines),
        undo: .block(path: "/etc/hosts", marker: "easel", text: ""))
    ] + dropFormerEndpoint() + [copyHosts]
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
