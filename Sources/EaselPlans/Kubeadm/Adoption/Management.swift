internal import EaselHostPlan
internal import EaselModel

/// Begins and ends the management of a cluster that someone else has created. No service and no pod restarts.
///
/// Easel's programs go before those of a package in the PATH, and its drop-in starts its own kubelet. So neither a package manager
/// nor Easel replaces the other's files.
extension KubeadmPlan {
  /// Joins and upgrades then have the flags and volumes that only the manifests had.
  func recordSettings() throws -> [PlanStep] {
    try requireContent()
    return try place(binaries: ["kubeadm", "kubectl"]) + composeConfiguration(StaticPod.all) + uploadConfiguration()
  }

  func manageHost() throws -> [PlanStep] {
    try requireContent()
    let kubelet = layout.program("kubelet")
    let keep = MemberVerb.keepSettings.command([member.nodeName] + [context.origin?.patchDirectory].compactMap(\.self))
    var steps = try [checkEarlierSettings] + place(binaries: ["kubeadm", "kubectl"] + ContentIndex.tools)
    steps += [
      PlanStep(
        "keep-settings", "Write the patches with which kubeadm reproduces this host's files",
        .run(Command(keep).writing([Paths.patches])),
        check: .idempotent(because: "the same files give the same patches"),
        timeLimitSeconds: 180),
      PlanStep(
        "copy-kubelet", "Copy the running kubelet to \(kubelet)",
        .run(Self.copyKubelet.command([kubelet]).writing([kubelet])),
        check: .idempotent(because: "an equal file stays"), timeLimitSeconds: 300),
      PlanStep(
        "copy-units", "Copy a package's units for the kubelet to /etc",
        .run(Self.copyUnits.command().writing([Paths.kubeletUnit, Paths.kubeletDropIn])),
        check: .idempotent(because: "a file that exists stays")),
    ]
    steps += kubeletPatch() + writeKubeletSettings() + [PlanStep("reload-units", "Reload systemd units", .reloadUnits)]
    steps += hosts() + [stampContainerd, recordChecksums(kubeadmFiles), markAdopted]
    return steps + claimHost() + [markComplete]
  }

  /// What an upgrade of its package has put in its place is not in effect yet, and may be of another version.
  private static let copyKubelet = Script(
    #"""
    running=/proc/$(systemctl show -p MainPID --value kubelet.service)/exe
    test -r "$running" || { echo "the kubelet does not run" >&2; exit 1; }
    if [ ! -L "$1" ] && cmp -s "$running" "$1"; then exit 0; fi
    cat "$running" >"$1.new" && chmod 755 "$1.new" && sync "$1.new" && mv -f "$1.new" "$1"
    """#)

  /// The kubelet then also survives the removal of its package.
  private static let copyUnits = Script(
    #"""
    for file in $(systemctl show -p FragmentPath -p DropInPaths --value kubelet.service); do
      case $file in
        */kubelet.service) copy=\#(Paths.kubeletUnit) ;;
        */kubelet.service.d/10-kubeadm.conf) copy=\#(Paths.kubeletDropIn) ;;
        *) continue ;;
      esac
      test -e $copy || { mkdir -p "${copy%/*}" && cat "$file" >$copy; } || exit 1
    done
    """#)

  /// The users' own line in /etc/hosts comes before Easel's, so clients would first try a control plane that has left.
  func dropFormerEndpoint() -> [PlanStep] {
    guard let origin = context.origin, origin.endpointFollowsMembers == true, let address = origin.endpointAddress,
      !(context.others + [member]).contains(where: { $0.role == .controlPlane && $0.address == address })
    else { return [] }
    return [
      PlanStep(
        "drop-former-endpoint", "Take \(endpointHost) from the line of \(address) in /etc/hosts",
        .run(Self.dropName.command(["/etc/hosts", address, endpointHost])),
        check: .idempotent(because: "it removes only what is there"))
    ]
  }

  /// It writes in place, as the file can be a mount point.
  static let dropName = Script(
    #"""
    rest=$(awk -v address="$2" -v name="$3" '$1 == address {
      for (i = 2; i <= NF; i++) if ($i == name) { $i = ""; $0 = $0; $1 = $1; if ($2 == "" || $2 ~ /^#/) next }
    } { print }' "$1") || exit 1
    [ "$rest" = "$(cat "$1")" ] || printf '%s\n' "$rest" >"$1"
    """#)

  var markAdopted: PlanStep {
    PlanStep(
      "mark-adopted", "Record that Easel did not create the cluster",
      .write(FileSpec(path: MemberDeclaration.adoptedMark, text: "\(context.clusterUID)\n")))
  }

  /// On a control plane. A cluster agent keeps its namespace, and the add-ons.
  func releaseCluster(_ input: ReleaseInput) -> [PlanStep] {
    var checks = Command(WatchVerb.removeChecks.command())
    // A cluster that is down can be forgotten too.
    checks.successStatuses = [0, 1]
    let steps = [
      PlanStep(
        "remove-checks", "Delete the pods and Services of checks", .run(checks),
        check: .idempotent(because: "it deletes only what is there"))
    ]
    guard !isWatched else { return steps }
    let objects =
      input.hasAgent
      ? ["-n", "easel-system", "configmap/easel-cluster", "secret/easel-baseline"] : ["namespace/easel-system"]
    return steps + [
      PlanStep(
        "remove-definition", "Delete Easel's records in the cluster",
        .run(Command(kubectl(["delete", "--ignore-not-found", "--wait=false"] + objects))),
        check: .idempotent(because: "it deletes only what is there"))
    ]
  }

  /// What the kubelet and kubeadm need stays.
  func releaseHost() -> [PlanStep] {
    let records = [
      Paths.complete, Paths.member, MemberDeclaration.adoptedMark, Paths.definition, Paths.containerdStamp,
      Paths.checksums, MemberDeclaration.inherited, MemberDeclaration.baseline, Paths.backups, Paths.run, layout.staged,
    ]
    return [PlanStep("remove-records", "Remove Easel's records and backups", .remove(records))]
  }
}
