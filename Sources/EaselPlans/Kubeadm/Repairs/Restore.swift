internal import EaselHostPlan
internal import EaselModel

/// Puts back what Easel made. Small files and objects come from the agent's baselines, and all else from the steps that made it.
extension KubeadmPlan {
  func restoreHost(_ input: RestoreInput) throws -> [PlanStep] {
    let restartsAll = input.keepsRunning != true
    var steps = [
      PlanStep(
        "restore-files", "Restore the recorded files, and save what they replace in \(Paths.savedEdits)",
        .run(Command(input.command(.restoreItems, orAll: .restore))),
        check: .idempotent(because: "only files that differ are written"), timeLimitSeconds: 300),
      PlanStep("reload-units", "Reload systemd units", .reloadUnits),
    ]
    if input.subjects.contains(where: MemberDeclaration.programs.contains) {
      steps += try prepare().compactMap { step in
        guard case .place(_, let path, _) = step.action, input.subjects.contains(path) else { return nil }
        // The agent has moved a changed program away, or has restored one that was accepted.
        return PlanStep(
          step.name, step.title, step.action, check: input.digests == nil ? .none : .exists(path),
          timeLimitSeconds: step.timeLimitSeconds)
      }
    }
    if restartsAll && !isAdopted || input.mentions("kernel parameter", Paths.sysctls, Paths.modules) {
      steps += kernel()
    }
    if restartsAll, input.mentions("/containerd") {
      steps.append(
        PlanStep(
          "restart-containerd", "Restart containerd", .unit(name: "containerd.service", state: .restarted),
          check: .idempotent(because: "containers keep running while it restarts"), timeLimitSeconds: 120))
    }
    if restartsAll { steps.append(startContainerd) }
    let prefix = MemberDeclaration.imagePrefix
    let images = input.subjects.filter { $0.hasPrefix(prefix) }.map { String($0.dropFirst(prefix.count)) }
    if !images.isEmpty {
      try requireContent()
      steps += importAddOnImages(among: images)
      steps += try importExtraImages() + importImages(for: layout.program("kubeadm"))
    }
    if restartsAll || input.mentions(MemberDeclaration.rulePrefix, "routes", Paths.networkScript) { steps += routes() }
    // One that hangs would not be started again.
    let hanging = ["kube-scheduler", "kube-controller-manager"].filter(input.subjects.contains)
    if !hanging.isEmpty {
      steps.append(stopContainers("stop-components", "Stop the components that do not work", hanging, graceSeconds: 2))
    }
    if isControlPlane { steps += restartReaders(of: input) }
    if restartsAll { steps += restartServices().filter { $0.name != startContainerd.name } }
    if !restartsAll, input.mentions(MemberDeclaration.hostsBlock) { steps += hosts() }
    if !restartsAll, input.mentions("/kubelet") {
      var check = checkKubelet
      check.check = Script.prints.check(["inactive", "systemctl", "is-active", "kubelet.service"])
      steps.append(check)
    }
    guard isControlPlane else { return steps }
    return steps + [
      PlanStep(
        "pause-for-api", "Give the API server a minute to become ready, before the next control plane follows",
        .wait(
          Script(#"for try in $(seq 20); do "$@" && break; sleep 1; done; true"#)
            .reading(kubectl(["get", "--raw", "/readyz"], timeoutSeconds: 2)), everySeconds: 1), timeLimitSeconds: 120)
    ] + renewTokens(after: input)
  }

  /// The kubelet has its pods' tokens from its own API server, and would keep those of a replaced key for most of an hour.
  private func renewTokens(after input: RestoreInput) -> [PlanStep] {
    guard input.digests?[HandEdits.signingKey]?.isEmpty == false else { return [] }
    return [
      PlanStep(
        "renew-tokens", "Restart the kubelet, which gives its pods new tokens",
        .unit(name: "kubelet.service", state: .restarted),
        check: .idempotent(because: "pods keep running while it restarts"), timeLimitSeconds: 120)
    ]
  }

  /// A static pod reads its keys and configuration when it starts, so it may still run with the version that was replaced.
  private func restartReaders(of input: RestoreInput) -> [PlanStep] {
    let replaced = (input.digests ?? [:]).filter { !$0.value.isEmpty }.keys.filter(HandEdits.isReadAtStart)
    guard !replaced.isEmpty else { return [] }
    // etcd reads its own certificates again for each connection.
    let hasAuthority = replaced.contains("/etc/kubernetes/pki/etcd/ca.crt")
    let pods = Self.apiComponents + (hasAuthority ? ["etcd"] : [])
    return (hasAuthority ? quorumCheck(unless: .none) : [])
      + [stopContainers("restart-readers", "Restart the components that read a restored file", pods, graceSeconds: 5)]
  }

  /// With credentials of its own: those of admin.conf depend on one of the objects.
  func restoreObjects(_ input: RestoreInput) -> [PlanStep] {
    let issue =
      [layout.program("kubeadm")] + rules.kubeconfigCommand
      + ["user", "--config", Paths.mintConfig, "--org", "system:masters", "--client-name", "easel-repair"]
    // Their tokens end with their service account, and they read their ConfigMap when they start.
    let restarted = [SystemWorkload.kubeProxy, .coreDNS, .agent].filter { workload in
      let readAtStart = ["ServiceAccount", "ConfigMap"].map { "\($0) \(workload.namespace)/\(workload.name)" }
      return (readAtStart + [workload.name]).contains(where: input.subjects.contains)
    }
    // Without that binding's rights, a poll cannot tell whether it is missing or was changed. Only a person overwrites it.
    let binding = MemberDeclaration.adminBinding
    var chosen = input
    if context.isAutomatic != true, input.digests?[binding] == "" { chosen.digests?[binding] = "*" }
    let restore = chosen.command(.restoreItems, orAll: .restoreObjects) + [member.address, "/dev/stdin"]
    return [
      writeMintConfiguration,
      PlanStep(
        "restore-objects", "Restore the recorded objects, and save what they replace in \(Paths.savedEdits)",
        .run(Self.withKubeconfig.command([issue.joined(separator: " ")] + restore)),
        check: .idempotent(because: "only objects that differ are written"), timeLimitSeconds: 180),
      PlanStep("remove-config", "Remove the configuration", .remove([Paths.mintConfig])),
    ] + restarted.map(replacePods)
  }

  func acceptFiles(_ input: RestoreInput) -> [PlanStep] {
    let files = PlanStep(
      "accept-files", "Record the files as they are", .run(Command(input.command(.acceptItems, orAll: .accept))),
      check: .idempotent(because: "it records what is there"), timeLimitSeconds: 300)
    let keys = checkKeysOfSecrets(
      code: "EncryptionKeyMissing", "the cluster could not read its Secrets after a restart", needsEtcd: false)
    let mayChangeKeys = isControlPlane && input.mentions(NodeSettings.encryptionFile, Paths.apiServerManifest)
    return (mayChangeKeys ? [keys] : []) + [files] + (input.items == nil && isControlPlane ? acceptObjects(input) : [])
  }

  func acceptObjects(_ input: RestoreInput) -> [PlanStep] {
    [
      PlanStep(
        "accept-objects", "Record the objects as they are",
        .run(Command(input.command(.acceptItems, orAll: .acceptObjects) + [member.address])),
        check: .idempotent(because: "it records what is there"))
    ]
  }

  /// While the kubelet is stopped. It does not start with a checkpoint that it cannot read, and writes a new one without it.
  var removeDamagedState: PlanStep {
    PlanStep(
      "remove-damaged-state",
      "Remove checkpoints that the kubelet cannot read, and release the addresses of pods that are gone",
      .run(Self.removeKubeletLeftovers.command()),
      check: .idempotent(because: "it removes only what is damaged or unused"),
      timeLimitSeconds: 120)
  }

  /// The command of `$1` prints a kubeconfig for the command that follows.
  private static let withKubeconfig = Script(#"issue=$1; shift; { $issue || cat \#(Paths.adminConfig); } | "$@""#)

  private static let removeKubeletLeftovers = Script(
    #"""
    errors=$(journalctl -q -o cat -n 400 -u kubelet.service | grep -i checkpoint)
    for file in /var/lib/kubelet/*_state; do
      case $errors in *"$file"*) echo "moving $file aside"; mv -f "$file" "$file.damaged" || exit 1 ;; esac
    done
    cd \#(MemberDeclaration.podAddresses) 2>/dev/null || exit 0
    live=$(ctr -n k8s.io containers ls -q) || exit 1
    for file in [0-9]*; do
      test -f "$file" || continue
      id=$(head -n 1 "$file" | tr -d '\r')
      if [ -z "$id" ] || ! echo "$live" | grep -qxF -e "$id"; then rm -f "$file"; fi
    done
    """#)
}

extension RestoreInput {
  fileprivate func command(_ verb: MemberVerb, orAll older: MemberVerb) -> [String] {
    digests.map { verb.command([JSON.object($0.mapValues(JSON.string)).text]) } ?? older.command()
  }
}
