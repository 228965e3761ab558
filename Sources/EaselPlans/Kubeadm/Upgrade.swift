internal import EaselHostPlan
internal import EaselModel

/// The parts of an upgrade, in order: stage, backup, components, kubelet.
extension KubeadmPlan {
  var stagedDirectory: String { "\(layout.staged)/\(context.version)" }

  /// Copies binaries next to the running ones, and imports images. Must be finished on every member before the first
  /// one is upgraded, because that changes kube-proxy's image on all nodes.
  func stage() throws -> [PlanStep] {
    try requireContent()
    let programs = try (layout == .image ? ["kubeadm"] : ContentIndex.versionedBinaries).map { name in
      place(try binary(name), at: "\(stagedDirectory)/\(name)", step: "stage-\(name)")
    }
    return upgradeChecks() + importImages(for: "\(stagedDirectory)/kubeadm", isUpgrade: true, then: programs)
  }

  // MARK: - Components

  /// Content that was corrected since the host was staged is brought first.
  func upgradeComponents(_ input: ComponentsInput) throws -> [PlanStep] {
    try requireContent()
    let isApply = input.isFirst && isControlPlane
    // A box still runs its old image.
    let kubeadm = layout == .image ? "\(stagedDirectory)/kubeadm" : layout.program("kubeadm")
    var steps = [place(try binary("kubeadm"), at: kubeadm, step: "place-kubeadm")]
    steps += importImages(for: kubeadm) + (isControlPlane ? [evictionThresholdCheck()] : []) + kubeletPatch()
    var options: [String] = []
    if rules.hasUpgradeConfiguration {
      options = ["--config", Paths.upgradeConfig]
      steps.append(
        PlanStep(
          "write-config", "Write the kubeadm configuration",
          .write(
            FileSpec(path: Paths.upgradeConfig, mode: 0o600, text: upgradeConfiguration(isApply ? "apply" : "node"))),
          undo: .remove([Paths.upgradeConfig])))
    } else if isControlPlane && !ignoredUpgradeChecks.isEmpty {
      options = ["--ignore-preflight-errors=\(ignoredUpgradeChecks.joined(separator: ","))"]
    }
    if appliesPatches, !rules.hasUpgradeConfiguration { options += ["--patches", Paths.patches] }
    if isControlPlane {
      // kubeadm uses the endpoint, which is this host itself on a control plane.
      steps.append(
        PlanStep(
          "wait-for-api", "Wait until the machine's API server is ready",
          .wait(.reading(kubectl(["get", "--raw", "/readyz"])), everySeconds: 2), timeLimitSeconds: 300))
    }
    steps.append(saveHandEdits(kubeadmFiles))
    steps += dropCgroupDriver(fromCluster: isApply)
    if isApply {
      let apply = tellingWhy([kubeadm, "upgrade", "apply", "\(context.version)"] + options)
      steps.append(
        PlanStep(
          "apply", "Upgrade the control plane to \(context.version)", .run(apply),
          check: Self.applied.check(["\(context.version)"] + kubectl([])), timeLimitSeconds: 3000))
    } else {
      steps.append(
        PlanStep(
          "upgrade-node", "Upgrade the machine's components to \(context.version)",
          .run(tellingWhy([kubeadm, "upgrade", "node"] + options)),
          check: .idempotent(because: "kubeadm does not change components that already have their manifest"),
          timeLimitSeconds: 3000))
    }
    steps.append(recordChecksums(kubeadmFiles))
    guard isControlPlane else { return steps }
    return steps + [
      PlanStep(
        "check-manifests", "Check the versions of the static pods",
        .require(
          Self.manifests.reading(["\(context.version)"]), code: "UpgradeIncomplete",
          message:
            "kubeadm finished, but not all static pods run \(context.version): check its output, then retry"),
        timeLimitSeconds: 30),
      PlanStep(
        "wait-for-components", "Wait until the machine's API server runs the new version",
        .wait(Self.serverVersion.reading(["\(context.version)"] + kubectl([])), everySeconds: 2),
        timeLimitSeconds: 600),
      PlanStep(
        "wait-for-ready", "Wait until the machine's API server is ready",
        .wait(.reading(kubectl(["get", "--raw", "/readyz"])), everySeconds: 2), timeLimitSeconds: 600),
      PlanStep(
        "wait-for-etcd", "Wait until every member of etcd is healthy",
        .wait(.reading(layout.etcdctl(["endpoint", "health", "--cluster"])), everySeconds: 3), timeLimitSeconds: 600),
    ] + restartVirtualIP()
  }

  /// When kubeadm fails on a control plane, the newest warnings among Kubernetes' own events are its last words: that an image is
  /// missing, or that a pod finds no place, stands nowhere else.
  private func tellingWhy(_ command: [String]) -> Command {
    let files = kubeadmFiles + Self.kubeletFiles.dropFirst() + renewedFiles + [Paths.kubeletConfig]
    guard isControlPlane else { return Command(command).writing(files) }
    return Self.supervisedUpgrade.command([kubectl([]).joined(separator: " ")] + Self.attributed(command)).writing(
      files)
  }

  /// Not every version takes --yes together with a configuration; all take the answer. kubeadm's check `CreateJob` precedes every change,
  /// and gives up sooner than the scheduler and the controller manager return from a restart of etcd.
  static let supervisedUpgrade = Script(
    #"""
    \#(APIServerWatchdog.start)
    api=$1; shift
    # Each line is logged at once, as a timeout ends this script too.
    log_errors() { while IFS= read -r line || test -n "$line"; do printf '%s\n' "$line"; printf '%s\n' "$line" >&2; done; }
    for attempt in 1 2 3 4; do
      { errors=$({ { echo y | "$@" 2>&1 >&3 4>&-; echo "exit $?" >&4; } | log_errors; } 4>&1); } 3>&1
      status=$(printf '%s\n' "$errors" | sed -n 's/^exit \([0-9]*\)$/\1/p' | tail -n 1)
      test $status != 0 || exit 0
      case $errors in *"[ERROR CreateJob]"*) ;; *) break ;; esac
    done
    printf '%s\n' "$errors" | grep -o '\[ERROR .*' >&2
    $api -n kube-system get events --field-selector type=Warning --sort-by=.metadata.creationTimestamp --no-headers \
      -o 'custom-columns=NAME:.involvedObject.name,MESSAGE:.message' 2>/dev/null |
      tail -n 3 | cut -c 1-400 | sed 's/  */ /; s/^/Kubernetes warns: /' >&2
    exit $status
    """#)

  private static let manifestsText = #"""
    for name in kube-apiserver kube-controller-manager kube-scheduler; do
      grep -qE "image: .*/$name:$version\$" "/etc/kubernetes/manifests/$name.yaml" || exit 1
    done

    """#

  private static let manifests = Script("version=$1; shift\n" + manifestsText)

  /// kubeadm writes its ConfigMap after the static pods, and kube-proxy's DaemonSet last, if the cluster has one.
  private static let applied = Script(
    "version=$1; shift\n" + manifestsText + #"""
      "$@" -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}' |
        grep -qxF "kubernetesVersion: $version" || exit 1
      image=$("$@" -n kube-system get daemonset kube-proxy --ignore-not-found -o 'jsonpath={.spec.template.spec.containers[0].image}') &&
        case $image in "" | *":$version") ;; *) exit 1 ;; esac
      """#)

  private static let serverVersion = Script(
    #"version=$1; shift; "$@" get --raw /version | grep -qF "\"gitVersion\": \"$version\"""#)

  // MARK: - Kubelet

  /// The node is NotReady for a few seconds.
  func upgradeKubelet() throws -> [PlanStep] {
    try requireContent()
    let client = isControlPlane ? kubectl([]) : layout.kubectlAsNode([])
    let placed = try networkPlugins() + place(binaries: ContentIndex.tools + ["kubelet", "kubectl", "kubeadm"])
    let restart = [
      PlanStep("reload-units", "Reload systemd units", .reloadUnits),
      PlanStep(
        "restart-kubelet", "Restart the kubelet", .unit(name: "kubelet.service", state: .restarted),
        check: runsPlacedKubelet.check(), timeLimitSeconds: 180),
      PlanStep(
        "wait-for-version", "Wait until the node reports \(context.version)",
        .wait(
          Script.prints.reading(
            ["\(context.version)"] + client + [
              "get", "node", member.nodeName, "-o", "jsonpath={.status.nodeInfo.kubeletVersion}",
            ]), everySeconds: 2), timeLimitSeconds: 600),
      waitForNode(kubectl: client),
    ]
    let cleanup = [
      PlanStep("remove-staged", "Remove the staged binaries", .remove([stagedDirectory])), releaseImages(),
    ]
    return containerd() + writeKubeletSettings() + placed + restart + (isControlPlane ? [waitForStableAPI] : [])
      + cleanup
  }

  /// The kubelet of a new minor may compute other UIDs for the static pods, and then replaces them all, seconds after the node has
  /// reported Ready (kubernetes/kubernetes#116080). The next control plane must not stop its etcd until that is over. `/readyz` includes etcd.
  private var waitForStableAPI: PlanStep {
    PlanStep(
      "wait-for-stable-api", "Wait until the machine's API server stays ready",
      .wait(
        Self.succeedsConsecutively.reading(["10"] + kubectl(["get", "--raw", "/readyz"], timeoutSeconds: 10)),
        everySeconds: 1), timeLimitSeconds: 600)
  }

  private static let succeedsConsecutively = Script(
    #"count=$1; shift; for _ in $(seq "$count"); do sleep 1; "$@" >/dev/null || exit 1; done"#)

  /// Whether the running kubelet uses the installed file: after a rename, /proc shows "(deleted)" for an old process.
  private var runsPlacedKubelet: Script {
    Script(
      #"""
      pid=$(systemctl show -p MainPID --value kubelet.service) && test "${pid:-0}" -gt 0 &&
        test "$(readlink "/proc/$pid/exe")" = \#(layout.binaries)/kubelet
      """#)
  }
}
