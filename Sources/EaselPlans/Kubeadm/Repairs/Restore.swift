internal import EaselHostPlan
internal import EaselModel

/// Puts back what Easel made. Small files and objects come from the agent's baselines, and all else from the steps that made it.
extension KubeadmPlan {
  func restoreHost(_ input: RestoreInput) throws -> [PlanStep] {
    var steps = [
      PlanStep(
        "restore-files", "Restore the recorded files, and save what they replace in \(Paths.savedEdits)",
        .run(Command(MemberVerb.restore.command())), check: .idempotent(because: "only files that differ are written"),
        timeLimitSeconds: 120),
      PlanStep("reload-units", "Reload systemd units", .reloadUnits),
    ]
    if input.items.contains(where: MemberDeclaration.programs.contains) {
      steps += try prepare().compactMap { step in
        guard case .place(_, let path, _) = step.action, input.items.contains(path) else { return nil }
        return PlanStep(step.name, step.title, step.action, timeLimitSeconds: step.timeLimitSeconds)
      }
    }
    steps += kernel()
    if input.mentions("/containerd") {
      steps.append(
        PlanStep(
          "restart-containerd", "Restart containerd", .unit(name: "containerd.service", state: .restarted),
          check: .idempotent(because: "containers keep running while it restarts"), timeLimitSeconds: 120))
    }
    steps.append(startContainerd)
    if input.items.contains(where: { $0.hasPrefix("image ") }) {
      try requireContent()
      steps += try importExtraImages() + importImages(for: layout.program("kubeadm"))
    }
    steps += routes()
    // One that hangs would not be started again.
    let hanging = ["kube-scheduler", "kube-controller-manager"].filter(input.items.contains)
    if !hanging.isEmpty {
      steps.append(stopContainers("stop-components", "Stop the components that do not work", hanging, graceSeconds: 2))
    }
    steps += restartServices().filter { $0.name != startContainerd.name }
    guard isControlPlane else { return steps }
    return steps + [
      PlanStep(
        "pause-for-api", "Give the API server a minute to become ready, before the next control plane follows",
        .wait(
          Script(#"for try in $(seq 20); do "$@" && break; sleep 1; done; true"#)
            .reading(kubectl(["get", "--raw", "/readyz"], timeoutSeconds: 2)), everySeconds: 1), timeLimitSeconds: 120)
    ]
  }

  /// With credentials of its own: those of admin.conf depend on one of the objects.
  func restoreObjects(_ input: RestoreInput) -> [PlanStep] {
    let issue =
      [layout.program("kubeadm")] + rules.kubeconfigCommand
      + ["user", "--config", Paths.mintConfig, "--org", "system:masters", "--client-name", "easel-repair"]
    // Their tokens end with their service account.
    let restarted = [
      ("kube-proxy", "kube-system", "k8s-app=kube-proxy"), ("coredns", "kube-system", "k8s-app=kube-dns"),
      ("easel-agent", ClusterResource.namespace, "app.kubernetes.io/name=easel-agent"),
    ].filter { input.mentions($0.0) }
    return [
      writeMintConfiguration,
      PlanStep(
        "restore-objects", "Restore the recorded objects, and save what they replace in \(Paths.savedEdits)",
        .run(Self.restoreRecordedObjects.command([member.address] + issue)),
        check: .idempotent(because: "only objects that differ are written"), timeLimitSeconds: 180),
      PlanStep("remove-config", "Remove the configuration", .remove([Paths.mintConfig])),
    ]
      + restarted.map { name, namespace, label in
        PlanStep(
          "restart-\(name)", "Replace the pods of \(name)",
          .run(Command(kubectl(["-n", namespace, "delete", "pods", "-l", label, "--wait=false"]))),
          check: .idempotent(because: "new pods replace the old ones"))
      }
  }

  func acceptChanges() -> [PlanStep] {
    let same = StepCheck.idempotent(because: "it records what is there")
    let files = PlanStep(
      "accept-files", "Record the host's files as they are", .run(Command(MemberVerb.accept.command())), check: same)
    let objects = PlanStep(
      "accept-objects", "Record the cluster's objects as they are",
      .run(Command(MemberVerb.acceptObjects.command([member.address]))),
      check: same)
    return isControlPlane ? [files, objects] : [files]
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

  private static let restoreRecordedObjects = Script(
    #"""
    address=$1; shift
    { "$@" || cat \#(Paths.adminConfig); } | \#(MemberVerb.restoreObjects.command().joined(separator: " ")) "$address" /dev/stdin
    """#)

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
