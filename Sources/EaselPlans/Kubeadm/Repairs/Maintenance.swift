internal import EaselHostPlan
internal import EaselModel

/// Repairs of a full etcd, a full disk and CoreDNS.
extension KubeadmPlan {
  /// Compacting drops the history of all members; defragmenting gives this member's free pages back.
  func defragmentEtcd() -> [PlanStep] {
    let etcdctl = layout.etcdctl([], commandTimeoutSeconds: 600)
    let raise = PlanStep(
      "raise-quota", "Raise the member's quota if its data still fills it",
      .run(Self.raiseQuota.command(etcdctl).editing(Paths.etcdManifestFiles)),
      check: .idempotent(because: "it changes only a quota that is nearly full"), timeLimitSeconds: 300)
    return [
      PlanStep(
        "compact", "Compact etcd's history", .run(Self.compact.command(etcdctl)),
        check: .idempotent(because: "a history that is compacted stays as it is"), timeLimitSeconds: 660),
      PlanStep(
        "defragment", "Defragment the member's database", .run(Command(etcdctl + ["defrag"])),
        check: .idempotent(because: "it does not change the data"), timeLimitSeconds: 660),
      context.isAutomatic == true ? raise.unlessEdited : raise,
    ]
  }

  /// An API server that has started while etcd refused writes is crashing, with a back-off of minutes.
  func disarmEtcd() -> [PlanStep] { [disarmAlarms] + restartServices() + [waitForAPI] }

  /// Images stay: without a registry they could not be pulled again.
  func freeDisk() -> [PlanStep] {
    [
      PlanStep(
        "free-space", "Remove old logs, kubeadm's copies of etcd, and all backups on the host but the newest",
        .run(Self.freeSpace.command([Paths.backups])), check: .idempotent(because: "it removes only what is there"),
        timeLimitSeconds: 600),
      PlanStep(
        "check-space", "Check the free space",
        .require(
          hasFreeSpace.reading(), code: "DiskFull",
          message: "the disk of \(member.nodeName) is still full: remove files there or enlarge it, then retry"),
        timeLimitSeconds: 300),
    ]
  }

  func repairDNS() -> [PlanStep] {
    let kubectl = kubectl(["-n", "kube-system"], timeoutSeconds: 150)
    // kubeadm would also write the Corefile and the Service again, and a person has scaled it down.
    let onRequest = [
      PlanStep(
        "create-dns", "Create CoreDNS if it is missing",
        .run(
          Command(
            Self.attributed([layout.program("kubeadm"), "init", "phase", "addon", "coredns", "--config", "/dev/stdin"]),
            input: mintConfiguration)),
        check: .command(kubectl + ["get", "deployment/coredns", "service/kube-dns"]), timeLimitSeconds: 120),
      PlanStep(
        "scale-dns", "Give CoreDNS two pods if it has none",
        .run(Command(kubectl + ["scale", "deployment", "coredns", "--replicas=2"])),
        check: Script(#"test "$("$@")" != 0"#).check(
          kubectl + ["get", "deployment", "coredns", "-o", "jsonpath={.spec.replicas}"])),
    ]
    return (context.isAutomatic == true ? [] : onRequest) + [
      replacePods(of: .coreDNS),
      PlanStep(
        "check-dns", "Wait until a pod of CoreDNS is ready",
        .require(
          Self.coreDNSIsReady.reading(kubectl), code: "DNSFails",
          message: "CoreDNS does not start: correct the cause, then retry"),
        timeLimitSeconds: 240),
    ]
  }

  private static let statusField = #"""
    field() { name=$1; shift; "$@" endpoint status -w json | sed -n "s/.*\"$name\":\([0-9]*\).*/\1/p"; }

    """#

  private static let compact = Script(
    statusField + #"""
      revision=$(field revision "$@") && test -n "$revision" || exit 1
      said=$("$@" compaction --physical "$revision" 2>&1) && exit 0
      case $said in *"has been compacted"*) exit 0 ;; esac
      echo "$said" >&2
      exit 1
      """#)

  /// etcd's default is 2 GiB, and it recommends at most 8 GiB.
  private static let raiseQuota = Script(
    statusField + #"""
      manifest=\#(Paths.manifests)/etcd.yaml
      size=$(field dbSize "$@") && test -n "$size" || exit 1
      quota=$(sed -n 's/^ *- --quota-backend-bytes=\([1-9][0-9]*\)$/\1/p' $manifest)
      test "$size" -gt $((${quota:=2147483648} * 9 / 10)) || exit 0
      new=$((size * 2 > 2147483648 ? size * 2 : 2147483648))
      new=$((new > 8589934592 ? 8589934592 : new))
      test "$new" -gt "$quota" || { echo "etcd holds $size bytes of live data: restore a backup with less" >&2; exit 1; }
      (set -- 0 /var/lib/containerd /var/lib/kubelet/config.yaml
      \#(evictionThresholdTest)) || exit 1
      echo "the data has $size bytes: raising the quota from $quota to $new"
      sed -e '/^ *- --quota-backend-bytes=/d' -e "s|^\( *- \)--data-dir=.*|&\n\1--quota-backend-bytes=$new|" $manifest >/etc/kubernetes/etcd.new &&
        chmod 600 /etc/kubernetes/etcd.new && mv /etc/kubernetes/etcd.new $manifest || exit 1
      \#(APIServerWatchdog.start)
      until pgrep -f -- "--quota-backend-bytes=$new " >/dev/null && "$@" --command-timeout=3s member list >/dev/null 2>&1; do sleep 1; done
      """#)

  private static let freeSpace = Script(
    #"""
    journalctl --vacuum-size=50M
    find /var/log/pods -type f -name '*.log.*' -delete
    rm -rf /etc/kubernetes/tmp/kubeadm-backup-etcd-* "$1"/.new "$1"/.restore-*
    ls -1 "$1" 2>/dev/null | sort -r | tail -n +2 | while read -r old; do rm -rf "${1:?}/$old"; done
    true
    """#)

  /// The same limits as `ClusterObservation.Filesystem`.
  private var hasFreeSpace: Script {
    // The root of a box is read-only, and always full.
    let paths = HostProbe.filesystems.split(separator: " ").filter { $0 != "/" || layout != .image }
    return Script(
      #"""
      full=$(stat -f -c '%n %b %a %c %d' \#(paths.joined(separator: " ")) 2>/dev/null |
        awk '$3 < $2 * \#(ClusterObservation.Filesystem.minimumFree.bytes) || $5 < $4 * \#(ClusterObservation.Filesystem.minimumFree.inodes) {print $1; exit}')
      test -n "$full" || exit 0
      if stat -f -c '%c %d' "$full" | awk '{exit $2 >= $1 * \#(ClusterObservation.Filesystem.minimumFree.inodes)}'; then
        echo "the most files in $full: $(du -xS --inodes "$full" 2>/dev/null | sort -rn | head -n 4 | tr '\t\n' ' ,')" >&2
        exit 1
      fi
      echo "the largest in $full, in MiB: $(du -xam -d 3 "$full" 2>/dev/null | sort -rn | sed -n 2,5p | tr '\t\n' ' ,')" >&2
      exit 1
      """#)
  }

  private static let coreDNSIsReady = Script(
    #"""
    for try in $(seq 45); do
      test -z "$("$@" get deployment coredns -o 'jsonpath={.status.readyReplicas}')" || exit 0
      sleep 2
    done
    { "$@" get pods -l k8s-app=kube-dns --no-headers; "$@" logs -l k8s-app=kube-dns --tail=1; } 2>&1 | tr -s ' \n' ' ' >&2
    exit 1
    """#)
}
