internal import EaselHostPlan
internal import EaselModel

/// Removes everything of the cluster from a host. `kubeadm reset` leaves much behind: CNI files and interfaces,
/// iptables chains, routes, images, mounts, logs, keys and etcd backups in /etc/kubernetes/tmp, and the kubelet unit.
/// Needs neither the API nor etcd: member and node were already removed from another host.
extension KubeadmPlan {
  func reset() -> [PlanStep] {
    // Those of an adopted host can be a package's.
    let plugins = (isAdopted ? [] : ContentIndex.networkPlugins).flatMap { name in
      content.items.filter { $0.role == "cni" && $0.name == name }.map { "\($0.sha256)  \(Paths.plugins)/\(name)" }
    }
    var kubeadm = resetCommand
    kubeadm.append("--skip-phases=remove-etcd-member")
    let binaries = (ContentIndex.versionedBinaries + ContentIndex.tools).map(layout.writable.program)
    var steps = [
      PlanStep(
        "stop-kubelet", "Stop the kubelet",
        .run(
          Script(
            "systemctl disable --now kubelet.service 2>/dev/null; systemctl stop kubelet.service 2>/dev/null; true"
          ).command()),
        check: Script(
          "! systemctl is-active -q kubelet.service && ! systemctl is-enabled -q kubelet.service 2>/dev/null"
        ).check(), timeLimitSeconds: 120),
      PlanStep(
        "remove-own-kubeconfig", "Remove root's copy of the administrator's credentials",
        .run(
          Script(#"if cmp -s "$1" /root/.kube/config; then rm -f /root/.kube/config; fi"#).command([Paths.adminConfig])),
        check: Script(#"! cmp -s "$1" /root/.kube/config"#).check([Paths.adminConfig])),
      PlanStep(
        "kubeadm-reset", "Run kubeadm reset", .run(Command(kubeadm)),
        check: nothingToReset.check(), timeLimitSeconds: 300),
      PlanStep(
        "stop-containers", "Stop and remove the containers", .run(Self.removeContainers.command()),
        check: Script.printsNothing.check(["ctr", "-n", "k8s.io", "containers", "ls", "-q"]), timeLimitSeconds: 300),
      PlanStep(
        "unmount", "Unmount the pods' volumes", .run(Self.unmount.command()),
        check: Script.printsNothing.check(["/bin/sh", "-c", Self.podMounts]), timeLimitSeconds: 120),
      PlanStep(
        "remove-images", "Remove the images",
        .run(
          Script(
            "command -v ctr >/dev/null || exit 0\nctr -n k8s.io images ls -q | xargs -r ctr -n k8s.io images rm --sync"
          ).command()),
        check: Script.printsNothing.check(["ctr", "-n", "k8s.io", "images", "ls", "-q"]), timeLimitSeconds: 300),
    ]
    steps += removeSettings()
    steps += networkReset() + fileReset(binaries: binaries, plugins: plugins) + containerdReset()
    return steps + [
      PlanStep(
        "remove-member", "Remove the record of the cluster",
        .remove([
          Paths.complete, Paths.definition, Paths.kubeadmConfig, Paths.upgradeConfig, Paths.patches, Paths.routes,
          Paths.networkScript,
          Paths.containerdStamp, Paths.run,
          Paths.member, MemberDeclaration.baseline,
        ])),
      PlanStep(
        "remove-directories", "Remove empty directories",
        .run(
          Command(
            ["rmdir", "--ignore-fail-on-non-empty", "/etc/easel", Paths.plugins, "/opt/cni", "/opt/easel"],
            successStatuses: [0, 1])),
        check: .absent("/etc/easel")),
      PlanStep(
        "check-clean", "Check that nothing of the cluster is left",
        .require(
          leftBehind.reading(), code: "ResetIncomplete",
          message: "the listed leftovers are still on the host: remove them or reboot the host, then retry the reset"),
        timeLimitSeconds: 60),
    ]
  }

  private func networkReset() -> [PlanStep] {
    let isOwn = context.networkLayer == nil || context.clusterPodCIDR.isEmpty
    let routes = isOwn ? ["proto", Self.routeProtocol] : ["root", context.clusterPodCIDR]
    return [
      // First, or it would restore the routes.
      PlanStep(
        "disable-routes", "Stop and disable the routes unit",
        .run(
          Script(
            "systemctl disable easel-routes.service 2>/dev/null; systemctl stop easel-routes.service 2>/dev/null; true"
          ).command()),
        check: .idempotent(because: "a stopped unit stays stopped")),
      PlanStep(
        "remove-chains", "Remove Kubernetes' packet filter rules", .run(Self.removeChains.command()),
        check: Script("! \(Self.chains)").check(), timeLimitSeconds: 120),
      PlanStep(
        "remove-links", "Remove the pod network's interfaces", .run(Self.removeLinks.command()),
        check: Script.printsNothing.check(["/bin/sh", "-c", Self.podLinks]), timeLimitSeconds: 60),
      PlanStep(
        "remove-routes", "Remove the routes to the other members",
        .run(Command(["ip", "-4", "route", "flush"] + routes)),
        check: Script.printsNothing.check(["ip", "-4", "route", "show"] + routes)),
      PlanStep(
        "remove-probe", "Remove a held address, and the address and routes of a probe",
        .run(
          Script(
            #"ip -4 route flush proto \#(Self.probeRouteProtocol); \#(Self.releaseHeldAddress); ip address del "$1/32" dev lo 2>/dev/null; true"#
          ).command([member.networkAddress])),
        check: .idempotent(because: "it removes only what is there")),
      PlanStep(
        "remove-service-route", "Remove the route to the Services",
        .run(Command(["ip", "-4", "route", "flush", "proto", Self.serviceRouteProtocol])),
        check: Script.printsNothing.check(["ip", "-4", "route", "show", "proto", Self.serviceRouteProtocol])),
      PlanStep(
        "remove-names", "Remove the cluster's names from /etc/hosts",
        .block(path: "/etc/hosts", marker: "easel", text: "")), copyHosts,
    ]
  }

  /// The directories of kubelet and etcd may be mount points, so they are emptied but not deleted. So is their `lost+found`, which
  /// fsck needs.
  private func fileReset(binaries: [String], plugins: [String]) -> [PlanStep] {
    // The other drop-ins of an adopted host were there before Easel.
    let dropIns =
      isAdopted ? [Paths.kubeletDropIn, Paths.kubeletSettingsDropIn] : ["/etc/systemd/system/kubelet.service.d"]
    return [
      PlanStep(
        "empty-directories", "Empty the directories of kubelet and etcd",
        .run(Self.emptyDirectories.command(["/var/lib/kubelet", "/var/lib/etcd"])),
        check: Script.printsNothing.check(["/bin/sh", "-c", Self.remainingData]),
        timeLimitSeconds: 120),
      PlanStep(
        "remove-plugins", "Remove the CNI plugins that Easel installed",
        .run(Self.removeOwnFiles.command(plugins)), check: Self.ownFilesAreGone.check(plugins)),
      PlanStep(
        "remove-files", "Remove the cluster's files",
        .remove(
          [
            "/etc/kubernetes", context.networkLayer == nil ? Paths.network : "/etc/cni/net.d", "/var/lib/cni",
            "/run/kubernetes", "/run/flannel", "/var/log/pods",
            "/var/log/containers", layout.kubernetesPlugins, Paths.kubeletUnit,
          ] + dropIns + [
            Paths.routesUnit, Paths.sysctls, Paths.modules,
            Paths.networkManager, Paths.containerdConfigDropIn, layout.staged,
            Paths.archives, Paths.backups, repairTools,
          ] + binaries), timeLimitSeconds: 120),
      PlanStep("reload-units", "Reload systemd units", .reloadUnits),
      PlanStep(
        "forget-failures", "Reset failed units",
        .run(Command(["systemctl", "reset-failed"], successStatuses: [0, 1])),
        check: .idempotent(because: "it only clears the failed state of units")),
      PlanStep(
        "remove-cgroups", "Remove the pods' cgroups",
        .run(
          Script("find /sys/fs/cgroup -depth -type d -path '*kubepods*' -exec rmdir {} \\; 2>/dev/null; true").command()
        ),
        check: .idempotent(because: "only empty groups can be removed")),
    ]
  }

  private func containerdReset() -> [PlanStep] {
    [
      PlanStep(
        "restore-containerd-config", "Restore containerd's original configuration",
        .run(
          Script(#"if [ -e "$1" ]; then mv -f "$1" "$2"; else rm -f "$2"; fi"#).command([
            Paths.containerdSaved, Paths.containerdConfig,
          ])),
        check: Script(##"test ! -e "$1" && ! grep -qs '^# Written by easel' "$2""##).check([
          Paths.containerdSaved, Paths.containerdConfig,
        ])),
      PlanStep(
        "restart-containerd", "Restart containerd", .unit(name: "containerd.service", state: .restarted),
        check: .absent(Paths.containerdStamp), timeLimitSeconds: 120),
      PlanStep(
        "remove-containerd", "Remove the containerd that we brought, and start the host's own again",
        .run(Self.removeContainerd.command([Paths.runtime, Paths.containerdUnit, layout.writable.program("ctr")])),
        check: .absent(Paths.runtime), timeLimitSeconds: 120),
    ]
  }

  // MARK: - Scripts

  private var nothingToReset: Script {
    Script(
      #"""
      test -x \#(layout.binaries)/kubeadm || exit 0
      for path in /etc/kubernetes/*.conf /etc/kubernetes/manifests/* /etc/kubernetes/pki/* /var/lib/kubelet/config.yaml \
        /var/lib/etcd/member; do
        if [ -e "$path" ]; then exit 1; fi
      done
      """#)
  }

  /// Three rounds, to catch containers that are just starting.
  private static let removeContainers = Script(
    #"""
    command -v ctr >/dev/null || exit 0
    for round in 1 2 3; do
      ctr -n k8s.io tasks ls -q | xargs -r -n 1 ctr -n k8s.io tasks rm -f
      ctr -n k8s.io containers ls -q | xargs -r -n 1 ctr -n k8s.io containers rm
      if [ -z "$(ctr -n k8s.io containers ls -q)" ]; then exit 0; fi
      sleep 1
    done
    exit 1
    """#)

  private static let removeContainerd = Script(
    #"""
    programs=$1; unit=$2; client=$3
    if grep -qs '^# Written by easel' "$unit"; then
      systemctl disable --now containerd.service
      rm -f "$unit" && systemctl daemon-reload || exit 1
    fi
    if [ "$(readlink "$client")" = "$programs/ctr" ]; then rm -f "$client"; fi
    rm -rf "$programs"
    if systemctl cat containerd.service >/dev/null 2>&1; then systemctl enable --now containerd.service; fi
    """#)

  private static let listPodMounts = #"""
    awk '{print $2}' /proc/self/mounts | grep -E -e '^/var/lib/kubelet/' -e '^/(var/)?run/netns/cni-' \
      -e '^/run/containerd/io.containerd.grpc.v1.cri/sandboxes/' | sort -r
    """#

  private static let podMounts = listPodMounts + "; true"
  private static let unmount = Script(listPodMounts + " | xargs -r -n 1 umount -l\n")

  private static let chains = #"""
    for tool in iptables ip6tables iptables-legacy ip6tables-legacy iptables-nft ip6tables-nft; do
      command -v "$tool-save" >/dev/null && "$tool-save" 2>/dev/null; done | grep -qE 'KUBE-|CNI-|easel-'
    """#

  /// Other rules in the same tables are kept, with their counters.
  private static let removeChains = Script(
    #"""
    for tool in iptables ip6tables iptables-legacy ip6tables-legacy iptables-nft ip6tables-nft; do
      command -v "$tool-save" >/dev/null || continue
      rules=$("$tool-save" -c 2>/dev/null) || continue
      echo "$rules" | grep -qE 'KUBE-|CNI-|easel-' || continue
      echo "$rules" | grep -vE 'KUBE-|CNI-|easel-' | "$tool-restore" -c || exit 1
    done
    if command -v nft >/dev/null; then
      nft delete table ip kube-proxy 2>/dev/null
      nft delete table ip6 kube-proxy 2>/dev/null
    fi
    true
    """#)

  private static let podLinks =
    "ls -1 /sys/class/net | grep -xE 'cni0|easel-vxlan|kube-ipvs0|flannel\\.1|kube-bridge'; true"

  private static let removeLinks = Script(
    #"""
    for link in cni0 easel-vxlan kube-ipvs0 flannel.1 kube-bridge; do
      if [ -e "/sys/class/net/$link" ]; then ip link delete "$link" || exit 1; fi
    done
    for path in /run/netns/cni-*; do
      if [ -e "$path" ]; then ip netns delete "${path##*/}" || rm -f "$path"; fi
    done
    """#)

  private static let remainingData =
    "find /var/lib/kubelet/ /var/lib/etcd/ -mindepth 1 -maxdepth 2 ! -name lost+found 2>/dev/null; true"

  static let emptyDirectories = Script(
    #"""
    for directory in "$@"; do
      awk -v top="$directory/" 'index($2, top) == 1 {print $2}' /proc/self/mounts | sort -r | xargs -r -n 1 umount -l
      if [ -d "$directory" ]; then find "$directory/" -mindepth 1 ! -path "$directory/lost+found" -delete || exit 1; fi
    done
    """#)

  /// Each argument is a line of sha256sum: files that Easel did not install, or that were changed, are kept.
  static let removeOwnFiles = Script(
    #"""
    for line in "$@"; do
      if echo "$line" | sha256sum -c --status 2>/dev/null; then rm -f "${line#*  }"; fi
    done
    """#)

  private static let ownFilesAreGone = Script(
    #"""
    for line in "$@"; do
      if echo "$line" | sha256sum -c --status 2>/dev/null; then exit 1; fi
    done
    """#)

  /// Lists leftovers; exits with 0 if there are none.
  private var leftBehind: Script {
    Script(
      #"""
      left=$(
        for path in /etc/kubernetes /etc/easel/member.json /etc/cni/net.d/00-easel.conflist /var/lib/cni /var/log/pods \
          \#(ContentIndex.versionedBinaries.map(layout.writable.program).joined(separator: " ")) /etc/systemd/system/kubelet.service \
          /etc/systemd/system/easel-routes.service /sys/class/net/cni0 /etc/containerd/config.toml.easel-saved; do
          if [ -e "$path" ]; then echo "file $path"; fi
        done
        \#(Self.remainingData)
        if command -v ctr >/dev/null; then ctr -n k8s.io containers ls -q | sed 's/^/container /'; fi
        iptables-save | grep -E 'KUBE-|CNI-' | head -n 3 | sed 's/^/packet filter /'
        awk '$2 ~ "^/var/lib/kubelet/" {print "mount " $2}' /proc/self/mounts
        ss -Hltn 'sport = :6443 or sport = :2379 or sport = :10250' | sed 's/^/listening /'
      )
      if [ -n "$left" ]; then echo "$left" | head -n 20 | paste -sd ';' >&2; exit 1; fi
      """#)
  }
}
