internal import EaselHostPlan
internal import EaselModel

/// An address that the control planes pass to each other: kube-vip as a static pod, with leader election and ARP.
///
/// Members do not depend on it unless the user makes it the endpoint, so it can be added and changed later. kube-vip starts after
/// kubeadm has finished, because admin.conf has no rights before (kube-vip#684).
extension KubeadmPlan {
  /// The interface with the member's address; nil leaves the choice to kube-vip, which takes that of the default route.
  private var interface: String? {
    inventory?.interfaces.first { $0.addresses.contains { $0.hasPrefix("\(member.address)/") } }?.name
  }

  /// - Parameter isFirst: whether no other control plane can hold the address yet.
  func checkVirtualIP(isFirst: Bool) -> [PlanStep] {
    guard let address = settings.virtualIP, isControlPlane else { return [] }
    let subnet = PlanStep(
      "check-virtual-ip-subnet", "Check that \(address) is in the host's subnet",
      .require(
        Script(#"route=$(ip -4 route get "$1") && ! echo "$route" | grep -qw via"#).reading([address]),
        code: "SubnetDiffers",
        message:
          "the virtual IP \(address) is not in a subnet of the host: abort, and choose a free address of the control planes' subnet"
      ),
      timeLimitSeconds: 30)
    let free = PlanStep(
      "check-virtual-ip-free", "Check that no other machine has \(address)",
      .require(
        Self.isUnused.reading([address]), code: "AddressInUse",
        message: "another machine has the virtual IP \(address): free it and retry, or abort and choose another address"
      ),
      timeLimitSeconds: 30)
    return isFirst ? [subnet, free] : [subnet]
  }

  /// Where the endpoint leads to the virtual IP, kubeadm init needs it before kube-vip can run. kube-vip takes it over.
  func claimVirtualIP() -> [PlanStep] {
    guard let address = settings.virtualIP, !keepsEndpointInHosts else { return [] }
    return [
      .file("claimed-ip", "the virtual IP", at: Paths.virtualIP, text: address + "\n"),
      PlanStep(
        "claim-virtual-ip", "Take \(address) until kube-vip runs",
        .run(
          Script(#"ip address replace "$1/32" dev "$(ip -o -4 address show to "$2/32" | awk '{print $2; exit}')""#)
            .command([
              address, member.address,
            ])), check: .exists(Paths.kubeVIPManifest)),
    ]
  }

  /// After init or join.
  func startVirtualIP() -> [PlanStep] {
    guard let address = settings.virtualIP, isControlPlane else { return [] }
    return [
      .file("virtual-ip", "the virtual IP", at: Paths.virtualIP, text: address + "\n"),
      PlanStep(
        "write-kube-vip", "Write the manifest of kube-vip",
        .write(FileSpec(path: Paths.kubeVIPManifest, mode: 0o600, text: kubeVIPManifest(address))),
        undo: .remove([Paths.kubeVIPManifest])),
      PlanStep(
        "record-kube-vip", "Record its checksum",
        .run(HandEdits.record.command([Paths.checksums, Paths.kubeVIPManifest]).writing([Paths.checksums])),
        check: .idempotent(because: "the same file has the same checksum")),
      PlanStep(
        "wait-for-virtual-ip", "Wait until kube-vip runs and the API responds at \(address)",
        .wait(
          Self.isServing.reading(layout.kubectl(["get", "--raw", "/readyz"], at: address, timeoutSeconds: 5)),
          everySeconds: 2),
        timeLimitSeconds: 180),
    ]
  }

  /// On a control plane: adds, changes or removes it.
  func configureVirtualIP(_ input: SettingsInput) -> [PlanStep] {
    checkVirtualIP(isFirst: input.isFirst) + [
      saveHandEdits([Paths.kubeVIPManifest]), releaseVirtualIP(keeping: settings.virtualIP),
    ]
      + startVirtualIP() + [recordChecksums([Paths.kubeVIPManifest])]
  }

  /// kube-vip reads admin.conf once: it must be restarted after that was renewed.
  func restartVirtualIP() -> [PlanStep] {
    guard settings.virtualIP != nil, isControlPlane else { return [] }
    return [
      PlanStep(
        "restart-kube-vip", "Restart kube-vip with the renewed credentials", .run(Self.restartKubeVIP.command()),
        check: .idempotent(because: "the kubelet starts it again"), timeLimitSeconds: 180)
    ]
  }

  func releaseVirtualIP(keeping address: String? = nil) -> PlanStep {
    PlanStep(
      "release-virtual-ip", "Give up a former virtual IP",
      .run(
        Self.release.command([Paths.virtualIP, Paths.kubeVIPManifest]).writing([Paths.virtualIP, Paths.kubeVIPManifest])
      ),
      check: Script(#"test ! -e "$1" || test "$(cat "$1")" = "$2""#).check([Paths.virtualIP, address ?? ""]),
      timeLimitSeconds: 120)
  }

  /// It reaches its own API server as `kubernetes`. The lease is named after the address, so that a changed address has its own
  /// election. A lease of 15 s outlasts an election of etcd's leader; kube-vip's default of 5 s does not.
  func kubeVIPManifest(_ address: String) -> String {
    let variables: [(String, String?)] = [
      ("address", address), ("port", "6443"), ("vip_subnet", "32"), ("vip_interface", interface),
      ("vip_nodename", member.nodeName),
      ("vip_arp", "true"), ("cp_enable", "true"), ("cp_namespace", "kube-system"), ("vip_leaderelection", "true"),
      ("vip_leasename", "kube-vip-\(address)"), ("vip_leaseduration", "15"), ("vip_renewdeadline", "10"),
      ("vip_retryperiod", "2"),
    ]
    let lines = variables.compactMap { name, value in
      value.map { "    - {name: \(name), value: \(JSON.string($0).text)}" }
    }
    return """
      # Written by easel.
      apiVersion: v1
      kind: Pod
      metadata:
        name: kube-vip
        namespace: kube-system
      spec:
        hostNetwork: true
        priorityClassName: system-node-critical
        hostAliases:
        - {ip: 127.0.0.1, hostnames: [kubernetes]}
        containers:
        - name: kube-vip
          image: \(NodeSettings.kubeVIPImage)
          imagePullPolicy: IfNotPresent
          args: [manager, --prometheusHTTPServer=]
          env:
      \(lines.joined(separator: "\n"))
          securityContext:
            capabilities: {add: [NET_ADMIN, NET_RAW]}
          volumeMounts:
          - {name: kubeconfig, mountPath: \(Paths.adminConfig), readOnly: true}
        volumes:
        - name: kubeconfig
          hostPath: {path: \(Paths.adminConfig), type: File}

      """
  }

  /// A packet to the address makes the kernel ask who has the address. The host's own addresses have no such entry.
  private static let isUnused = Script(
    #"""
    ip -4 neighbour flush to "$1"
    { ping -c 1 -w 1 "$1" || bash -c 'echo >"/dev/udp/$0/9"' "$1"; } >/dev/null 2>&1
    sleep 2
    ! ip -4 neighbour show to "$1" | grep lladdr >&2
    """#)

  private static let isServing = Script(
    #"pgrep -x kube-vip >/dev/null || { echo "kube-vip is not running" >&2; exit 1; }; "$@""#)

  private static let restartKubeVIP = Script(
    #"""
    old=$(pgrep -nx kube-vip) || exit 0
    kill "$old"
    for try in $(seq 150); do
      if new=$(pgrep -nx kube-vip) && [ "$new" != "$old" ]; then exit 0; fi
      sleep 1
    done
    echo "kube-vip has not restarted" >&2
    exit 1
    """#)

  /// A kube-vip that was killed leaves the address behind.
  private static let release = Script(
    #"""
    record=$1; manifest=$2
    rm -f "$manifest"
    for try in $(seq 90); do
      pgrep -x kube-vip >/dev/null || break
      sleep 1
    done
    ip -o -4 address show to "$(cat "$record")/32" | while read -r index link family address rest; do
      case $address in */32) ip address del "$address" dev "$link" ;; esac
    done
    rm -f "$record"
    """#)
}
