internal import EaselHostPlan
internal import EaselModel

/// Runtime, kernel settings, binaries, images, pod network and endpoint: everything before kubeadm is run.
extension KubeadmPlan {
  func prepare() throws -> [PlanStep] {
    try requireContent()
    var steps = claimHost()
    steps += kernel() + (settings.files(for: member.role).isEmpty ? [] : writeFiles())
    steps += (isAdopted ? inheritHostFiles() : writeLogins()) + containerd() + networkPlugins()
    let programs = try place(binaries: ContentIndex.versionedBinaries + ContentIndex.tools)
    steps += try importExtraImages() + importImages(for: layout.program("kubeadm"), then: programs)
    if isAdopted { steps += nameSandboxImage() }
    if layout == .readOnlyUsr { steps.append(relabel(layout.binaries, step: "label-programs")) }
    steps += writeKubeletSettings() + kubeletUnit()
    if context.networkLayer == nil { steps += network() }
    steps += connect()
    return steps
  }

  func claimHost() -> [PlanStep] {
    [
      PlanStep(
        "check-owner", "Check that the host belongs to no other cluster",
        .require(
          Script(#"test ! -e "$1" || grep -qF -e "$2" "$1""#).reading([Paths.member, "\"\(context.clusterUID)\""]),
          code: "HostInOtherCluster",
          message: "\(Paths.member) says that the host is a member of another cluster: remove it there, or reset it"),
        timeLimitSeconds: 30),
      PlanStep(
        "write-member", "Record the cluster that the host belongs to",
        .write(FileSpec(path: Paths.member, text: memberFile)), undo: .remove([Paths.member])),
    ]
  }

  /// JSON in one line; all values are validated and need no escaping.
  private var memberFile: String {
    "{\"cluster\":\"\(context.clusterUID)\",\"name\":\"\(context.clusterName)\",\"node\":\"\(member.nodeName)\"}\n"
  }

  /// Built-in modules are not loaded, and sysctls with the right value are not written. So hosts that can change
  /// neither (containers) pass if their settings are right, and otherwise fail with a clear message.
  func kernel() -> [PlanStep] {
    let settings = MemberDeclaration.sysctls
    return [
      PlanStep(
        "write-modules", "Load the kernel modules at boot",
        .write(FileSpec(path: Paths.modules, text: "overlay\nbr_netfilter\n")), undo: .remove([Paths.modules])),
      PlanStep(
        "load-overlay", "Load the overlay module", .run(Command(["modprobe", "overlay"])),
        check: .command(["grep", "-qw", "overlay", "/proc/filesystems"])),
      PlanStep(
        "load-br-netfilter", "Load the br_netfilter module", .run(Command(["modprobe", "br_netfilter"])),
        check: .exists("/proc/sys/net/bridge/bridge-nf-call-iptables")),
      PlanStep(
        "write-sysctls", "Set the kernel parameters at boot",
        .write(
          FileSpec(
            path: Paths.sysctls,
            text: settings.map { "\($0.split(separator: "/").joined(separator: ".")) = 1\n" }.joined())),
        undo: .remove([Paths.sysctls])),
      PlanStep(
        "apply-sysctls", "Set the kernel parameters now", .run(Command(["sysctl", "-q", "-p", Paths.sysctls])),
        check: .all(settings.map { Script.prints.check(["1", "cat", "/proc/sys/\($0)"]) })),
    ]
  }

  // MARK: - kubelet

  /// The unit is enabled but not started: kubeadm starts it after writing its configuration.
  private func kubeletUnit() -> [PlanStep] {
    [
      PlanStep(
        "write-kubelet-unit", "Write the kubelet unit", .write(FileSpec(path: Paths.kubeletUnit, text: unit)),
        undo: .remove([Paths.kubeletUnit])),
      PlanStep(
        "write-kubelet-drop-in", "Write kubeadm's drop-in for the kubelet",
        .write(FileSpec(path: Paths.kubeletDropIn, text: dropIn)), undo: .remove([Paths.kubeletDropIn])),
      // kubeadm creates it only on control planes; without it, the kubelet logs errors permanently.
      PlanStep(
        "make-manifests", "Create the static pod directory", .directory(path: Paths.manifests, mode: 0o755)),
      PlanStep("reload-units", "Reload systemd units", .reloadUnits),
      PlanStep(
        "enable-kubelet", "Enable the kubelet", .run(Command(["systemctl", "enable", "kubelet.service"])),
        check: .command(["systemctl", "is-enabled", "--quiet", "kubelet.service"]),
        undo: .unit(name: "kubelet.service", state: .stoppedAndDisabled)),
    ]
  }

  private var unit: String {
    """
    [Unit]
    Description=kubelet: The Kubernetes Node Agent
    Documentation=https://kubernetes.io/docs/
    Wants=network-online.target
    After=network-online.target containerd.service easel-routes.service

    [Service]
    ExecStart=\(layout.binaries)/kubelet
    Restart=always
    StartLimitInterval=0
    RestartSec=2

    [Install]
    WantedBy=multi-user.target

    """
  }

  private var dropIn: String {
    """
    [Service]
    Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
    Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
    EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
    EnvironmentFile=-/etc/default/kubelet
    ExecStart=
    ExecStart=\(layout.binaries)/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS

    """
  }
}
