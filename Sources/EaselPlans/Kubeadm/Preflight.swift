internal import EaselHostPlan
internal import EaselModel

/// Checks whether the host can join the cluster. Every step is read-only and has its own error code and advice.
extension KubeadmPlan {
  func preflight() throws -> [PlanStep] {
    try requireSupportedLayout()
    return toolChecks() + platformChecks() + cgroupChecks() + networkChecks() + stateChecks()
  }

  /// What an upgrade needs of a member, beyond its content.
  func upgradeChecks() -> [PlanStep] {
    let needed = contentBytes / 1024 + 500_000
    var steps =
      [
        require(
          "disk", "Check the free disk space", Self.freeKilobytes.reading(["\(needed)", "/var/lib"]), "DiskFull",
          "staging \(context.version) needs \(needed / 1000) MB free below /var/lib: free space, then retry"),
        // The programs are staged after the images, so the content is on the disk then.
        evictionThresholdCheck(addingBytes: contentBytes, unless: .exists("\(stagedDirectory)/kubeadm")),
      ] + containerdChecks(least: oldestContainerd)
    if isControlPlane {
      steps.append(
        require(
          "manifests", "Check that no static pod has two manifests",
          Self.hasOneManifestEach.reading([Paths.manifests] + MemberDeclaration.staticPods), "DuplicateManifest",
          "the kubelet would keep the old version from a second manifest: move it out of \(Paths.manifests), then retry"
        ))
    }
    steps += checkStoredSettings() + etcdVersionChecks
    if rules.mayRefuseImages {
      steps.append(
        require(
          "image-policy", "Check that the kubelet accepts imported images",
          Script(
            #"! grep -qsE '^imagePullCredentialsVerificationPolicy: "?(AlwaysVerify|NeverVerifyAllowlistedImages)' "$1""#
          ).reading(["/var/lib/kubelet/config.yaml"]), "ImagesRefused",
          "the kubelet is set to refuse images that it has not pulled itself: set imagePullCredentialsVerificationPolicy "
            + "to NeverVerifyPreloadedImages in the ConfigMap kube-system/kubelet-config and in /var/lib/kubelet/config.yaml"
        ))
    }
    return steps
  }

  /// The kubelet reads every file in `$1` whose name does not begin with a dot.
  static let hasOneManifestEach = Script(
    #"""
    directory=$1; shift
    second=$(for pod in "$@"; do grep -lsxF "  name: $pod" "$directory"/* | grep -vxF "$directory/$pod.yaml"; done)
    test -z "$second" || { echo "$second" | paste -sd ' ' >&2; exit 1; }
    """#)

  /// On a host that is already prepared for this cluster, existing files and ports belong to it.
  private var isOurs: StepCheck { .contains(path: Paths.member, text: "\"\(context.clusterUID)\"") }

  func require(
    _ name: String, _ title: String, _ command: Command, _ code: String, _ message: String, check: StepCheck = .none
  ) -> PlanStep {
    PlanStep(
      "check-\(name)", title, .require(command, code: code, message: message), check: check, timeLimitSeconds: 30)
  }

  private func platformChecks() -> [PlanStep] {
    let machine = ContentIndex.machine(of: architecture)
    let skew = inventory?.clockSkewSeconds.map { $0.isFinite ? Int(min(abs($0), 1e9).rounded()) : 0 } ?? 0
    let memory = isControlPlane ? 1_700_000 : 900_000
    let processors = isControlPlane ? 2 : 1
    let needed = max(contentBytes / 1024, 2_000_000)
    return [
      require(
        "architecture", "Check the architecture", Script.prints.reading([machine, "uname", "-m"]),
        "ArchitectureUnsupported",
        "the content is for \(machine), but the host has another architecture: use another host or content for its architecture"
      ),
      require(
        "systemd", "Check that the host runs systemd", .reading(["test", "-d", "/run/systemd/system"]),
        "SystemdMissing",
        "the host was not started by systemd, which keeps the kubelet and containerd running: use a host with systemd"),
      require(
        "processors", "Check the number of CPUs",
        Script(#"test "$(nproc)" -ge "$1""#).reading(["\(processors)"]), "TooFewProcessors",
        "a \(member.role.rawValue) machine needs \(processors) CPUs or more: use a larger host"),
      require(
        "memory", "Check the memory",
        .reading(["awk", "-v", "need=\(memory)", "/^MemTotal:/ {exit !($2 >= need)}", "/proc/meminfo"]),
        "TooLittleMemory",
        "a \(member.role.rawValue) machine needs \(memory / 1000) MB of memory or more: use a larger host"),
      require(
        "disk", "Check the free disk space", Self.freeKilobytes.reading(["\(needed)", "/var/lib"]), "DiskFull",
        "/var/lib needs \(needed / 1000) MB free for binaries, images and etcd: free space or use a larger disk"),
      require(
        "clock", "Check the clock", .reading(["test", "\(skew)", "-le", "5"]), "ClockSkew",
        "the host's clock is \(skew) s off ours, and certificates and leases need 5 s or less: set up time "
          + "synchronisation on the host"),
      require(
        "machine-id", "Check the machine ID", .reading(["test", "-s", "/etc/machine-id"]), "MachineIDMissing",
        "/etc/machine-id is empty, so the node would have no unique ID: run systemd-machine-id-setup"),
    ]
  }

  /// The host may have been mended since its inventory was read.
  private func cgroupChecks() -> [PlanStep] {
    guard inventory?.has(.noMemoryCgroup) == true else { return [] }
    let script = Script("grep -qsw memory /sys/fs/cgroup/cgroup.controllers || test -d /sys/fs/cgroup/memory")
    return [
      require(
        "memory-cgroup", "Check the memory cgroup", script.reading(), "MemoryCgroupMissing",
        "the kubelet needs the memory cgroup. \(HostTrait.memoryCgroupAdvice)")
    ]
  }

  private func toolChecks() -> [PlanStep] {
    let needs = HostNeeds.requirements(of: context.version)
    let programs = needs.filter { $0.kind != .module && $0.kind != .optionalProgram }.map(\.name)
    let steps = [
      require(
        "tools", "Check that the host has the programs and kernel modules of a node",
        Self.hasRequirements.reading(
          [programs.joined(separator: " ")] + needs.filter { $0.kind == .module }.map(\.name)), "ToolMissing",
        "install the packages with what the host lacks, then retry")
    ]
    return steps + containerdChecks(least: oldestContainerd) + [
      require(
        "containers", "Check that containerd runs no other containers", Self.noContainers.reading(), "ContainerdInUse",
        "containerd runs containers of other programs, and creating a cluster changes its configuration: move them, or use "
          + "another host", check: isOurs)
    ]
  }

  /// The host's own containerd will do, or the content's can take its place.
  func containerdChecks(least: String) -> [PlanStep] { [containerdCheck(least)] + glibcChecks(least) }

  private func containerdCheck(_ least: String) -> PlanStep {
    require(
      "containerd", "containerd is new enough\(bringsContainerd ? ", or can be replaced" : "")",
      Self.containerdWillDo.reading([least, bringsContainerd ? "yes" : "no"]), "ContainerdTooOld",
      "Kubernetes \(context.version) needs containerd \(least) or later: "
        + (bringsContainerd
          ? "upgrade the host's own, which no package installed, or remove it with its unit to get the content's"
          : "upgrade the host's package containerd, or bring one with: easel content pull \(context.version)"))
  }

  private func glibcChecks(_ least: String) -> [PlanStep] {
    guard containerdNeedsNewGlibc else { return [] }

    return [
      require(
        "glibc", "The content's containerd can run on this system", Self.hasGlibc.reading(["2.35"]), "GlibcTooOld",
        "the content's containerd needs glibc 2.35: bring its static build with: easel content pull \(context.version)",
        check: Self.hasOwnContainerd.check([least]))
    ]
  }

  static let hasRequirements = Script(
    #"""
    programs=$1; shift; missing=
    for program in $programs; do command -v "$program" >/dev/null || missing="$missing $program"; done
    if [ -d "/lib/modules/$(uname -r)" ]; then
      for module in "$@"; do modprobe -nq "$module" 2>/dev/null || missing="$missing $module.ko"; done
    fi
    test -z "$missing" || { echo "it lacks$missing" >&2; exit 1; }
    """#)

  static let hasGlibc = Script(
    """
    version=$(getconf GNU_LIBC_VERSION 2>/dev/null) || exit 0
    [ "$(printf '%s\\n' "$1" "${version#* }" | sort -V | head -n 1)" = "$1" ] || { echo "the host has $version" >&2; exit 1; }
    """)

  private func networkChecks() -> [PlanStep] {

    var steps = [firewallCheck]
    if hasCoreDNS && settings.values.dns.upstreams.isEmpty {
      steps.append(
        require(
          "resolver", "Pods can use the host's resolver", Self.resolverIsReachable.reading(), "ResolverUnusable",
          "the host's resolver listens on the host alone, so CoreDNS would ask itself: run systemd-resolved, or name "
            + "the network's resolver in /etc/resolv.conf"))
    }
    return steps
  }

  /// A stopped operation holds the host, so it must end before the reset.
  private var resetAdvice: String {
    "If that is no longer needed, abort this operation, run: easel host reset \(member.nodeName), and repeat your command"
  }

  private func stateChecks() -> [PlanStep] {
    var steps = [
      require(
        "owner", "Check that the host belongs to no other cluster",
        Script(#"test ! -e "$1" || grep -qF -e "$2" "$1""#).reading([Paths.member, "\"\(context.clusterUID)\""]),
        "HostInOtherCluster",
        "\(Paths.member) says that the host is a member of another cluster: remove it there and retry. \(resetAdvice)"),
      require(
        "distributions", "Check for k3s, RKE2 and k0s", Self.leftovers.reading(Self.otherDistributions),
        "HostHasLeftovers",
        "the host has files of k3s, RKE2 or k0s, which a reset does not remove: uninstall that (k3s-uninstall.sh, "
          + "rke2-uninstall.sh, k0s reset), delete what remains of the listed paths, then retry", check: isOurs),
      require(
        "leftovers", "Check for leftovers of another Kubernetes installation",
        Self.leftovers.reading(Self.kubeadmFiles),
        "HostHasLeftovers", "the host has files of another Kubernetes installation. \(resetAdvice)", check: isOurs),
    ]
    let ports = isControlPlane ? [6443, 2379, 2380, 10250, 10257, 10259] : [10250]
    steps += ports.map { port in
      require(
        "port-\(port)", "Check that port \(port) is free",
        Script.printsNothing.reading(["ss", "-Hltn", "sport = :\(port)"]), "PortInUse",
        "another program listens on port \(port): stop it (find it with ss -ltnp)", check: isOurs)
    }
    return steps
  }

  /// `$1` is the oldest version that will do, `$2` is "yes" when the content has one. Only a unit of a package, or ours, is replaced.
  static let containerdWillDo = Script(
    """
    if [ -e \(Paths.runtime)/containerd ]; then PATH=\(Paths.runtime):$PATH; fi
    version=$(containerd --version 2>/dev/null | awk '{print $3}')
    if [ -n "$version" ] && command -v ctr >/dev/null && systemctl cat containerd.service >/dev/null 2>&1 &&
      [ "$(printf '%s\\n' "$1" "${version#v}" | sort -V | head -n 1)" = "$1" ]; then exit 0; fi
    if [ "$2" = yes ]; then
      if [ ! -e \(Paths.containerdUnit) ] || grep -q '^# Written by easel' \(Paths.containerdUnit); then exit 0; fi
      echo "\(Paths.containerdUnit) is somebody's own" >&2
    fi
    echo "the host has ${version:-none}" >&2
    exit 1
    """)

  static let noContainers = Script(
    #"""
    command -v ctr >/dev/null || exit 0
    found=
    for namespace in $(ctr namespaces ls -q 2>/dev/null); do
      if [ -n "$(ctr -n "$namespace" containers ls -q)" ]; then found="$found $namespace"; fi
    done
    test -z "$found" || { echo "there are some in the namespace$found" >&2; exit 1; }
    """#)

  /// kubeadm gives pods the file of systemd-resolved where that runs.
  static let resolverIsReachable = Script(
    #"""
    file=/etc/resolv.conf
    if systemctl is-active -q systemd-resolved.service; then file=/run/systemd/resolve/resolv.conf; fi
    ! grep -HE '^nameserver +127\.' "$file" >&2
    """#)

  /// At least `$1` KiB are free on the file system of `$2`.
  static let freeKilobytes = Script(
    #"test "$(df -Pk -- "$2" | awk 'NR == 2 {print $4}')" -ge "$1""#)

  /// A reset removes all of these.
  static let kubeadmFiles = [
    Paths.manifests, Paths.kubeletConfig, Paths.adminConfig, "/var/lib/etcd", "/var/lib/kubelet/config.yaml",
  ]

  /// Not /etc/rancher/node: it remains after k3s is uninstalled, and disturbs nothing.
  static let otherDistributions = [
    "/etc/rancher/k3s", "/etc/rancher/rke2", "/var/lib/rancher/k3s", "/var/lib/rancher/rke2", "/var/lib/k0s",
    "/etc/k0s",
  ]

  /// None of the paths is a file, or a directory with anything but `lost+found` and hidden entries such as `.snapshot`.
  static let leftovers = Script(
    #"""
    found=
    for path in "$@"; do
      if [ -e "$path" ] && ls "$path" | grep -qvxF lost+found; then found="$found $path"; fi
    done
    test -z "$found" || { echo "there are$found" >&2; exit 1; }
    """#)
}
