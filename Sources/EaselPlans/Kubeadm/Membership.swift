internal import EaselHostPlan
internal import EaselModel

/// Joins a machine: `kubeadm init` on the first one, `kubeadm join` on the others. Both can be interrupted at any point
/// and repeated.
extension KubeadmPlan {
  // MARK: - The first control plane

  private var initialized: Witness { Witness(Witness.initialized(layout), for: member) }

  func initialize() throws -> [PlanStep] {
    try requireContent()
    // kubeadm's output is logged, so it must not contain the token.
    var arguments = [layout.program("kubeadm"), "init", "--config", Paths.kubeadmConfig, "--skip-token-print"]
    if !hasCoreDNS && !rules.hasSkipPhases { arguments.append("--skip-phases=addon/coredns") }
    // An adopted cluster is initialized only from a snapshot, which has its own configuration and add-ons.
    if isAdopted { arguments.append("--skip-phases=upload-config,addon") }
    var steps = checkVirtualIP(isFirst: true).map { step in
      var step = step
      step.check = .exists(Paths.complete)
      return step
    }
    steps += claimVirtualIP() + kubeletPatch()
    steps += [
      PlanStep(
        "write-config", "Write the kubeadm configuration",
        .write(FileSpec(path: Paths.kubeadmConfig, mode: 0o600, text: initConfiguration)),
        undo: .remove([Paths.kubeadmConfig])),
      waitIfComplete(kubectl(["get", "--raw", "/readyz"])),
      clearHalfMade(initialized),
    ]
    if isAdopted { steps += [inheritClusterFiles, completeConfiguration(Paths.kubeadmConfig, of: [])] }
    steps += createEncryptionKey()
    steps += [
      PlanStep(
        "init", "Initialize the first control plane",
        .run(Command(Self.attributed(arguments)).writing(Self.joinedFiles)), check: initialized.check,
        undo: .run(Command(resetCommand)), timeLimitSeconds: 900),
      recordChecksums(kubeadmFiles), markComplete,
    ]
    steps += waitForControlPlane() + checkKubeletSettings()
    steps += startVirtualIP()
    return steps + [
      PlanStep(
        "keep-kubeconfig", "Save the administrator's credentials",
        .capture(.reading(["cat", Paths.adminConfig]), output: SecretName.kubeconfig, secret: true))
    ]
  }

  // MARK: - Everybody else

  private var joined: Witness {
    Witness(isControlPlane ? Witness.joinedControlPlane(layout) : Witness.joinedWorker(layout), for: member)
  }

  func join(_ input: JoinInput) throws -> [PlanStep] {
    try requireContent()
    let secrets = KubeadmDistribution().joinSecrets(for: member.role)
    var steps = [
      PlanStep(
        "wait-for-endpoint", "Wait until the cluster's API responds at \(context.endpoint)",
        .wait(
          .reading(anonymousKubectl(context.endpoint, ["get", "--raw", "/readyz"])), everySeconds: 5),
        timeLimitSeconds: 300),
      clearHalfMade(joined),
    ]
    if isAdopted { steps.append(inheritClusterFiles) }
    steps += receiveEncryptionKey(unless: joined.check)
    steps += [
      PlanStep(
        "write-config", "Write the kubeadm configuration",
        .write(FileSpec(path: Paths.joinConfig, mode: 0o600, text: joinConfiguration(input), secrets: secrets)),
        check: joined.check, undo: .remove([Paths.joinConfig]), timeLimitSeconds: 300),
      PlanStep(
        "join", "Join \(context.clusterName) as a \(member.role.words) node",
        .run(
          Command(Self.attributed([layout.program("kubeadm"), "join", "--config", Paths.joinConfig])).writing(
            Self.joinedFiles)), check: joined.check,
        undo: .run(Command(resetCommand)), timeLimitSeconds: 900),
      PlanStep("remove-config", "Remove the configuration with the token", .remove([Paths.joinConfig])),
      recordChecksums(kubeadmFiles), markComplete,
    ]
    steps.insert(contentsOf: kubeletPatch(), at: 0)
    steps += isControlPlane ? waitForControlPlane() : []
    steps += checkKubeletSettings() + startVirtualIP()
    // In a new cluster the layer that makes the nodes Ready is installed last.
    if context.networkLayer == nil { steps.append(waitForNode(kubectl: layout.kubectlAsNode([]))) }
    return steps
  }

  // MARK: - Both

  private static let joinedFiles = ["/etc/kubernetes", "/var/lib/kubelet"]

  var resetCommand: [String] { [layout.program("kubeadm"), "reset", "-f", "--cri-socket", rules.criSocket] }

  var markComplete: PlanStep {
    PlanStep(
      "mark-complete", "Record that the machine is a member",
      .write(FileSpec(path: Paths.complete, text: "\(context.clusterUID)\n")))
  }

  /// An existing member may be starting: do not treat it as an incomplete one.
  private func waitIfComplete(_ command: [String]) -> PlanStep {
    PlanStep(
      "wait-for-earlier", "Wait for the API if the machine is already a member",
      .wait(
        Script(#"complete=$1; shift; test ! -e "$complete" || "$@""#).reading([Paths.complete] + command),
        everySeconds: 5), timeLimitSeconds: 300)
  }

  /// Removes the leftovers of an interrupted init or join.
  private func clearHalfMade(_ witness: Witness) -> PlanStep {
    PlanStep(
      "clear-half-made", "Clean up after an interrupted attempt", .run(Command(resetCommand)),
      check: witness.nothingHalfMade, timeLimitSeconds: 300)
  }

  private func waitForControlPlane() -> [PlanStep] {
    [
      PlanStep(
        "wait-for-api", "Wait until the machine's API server is ready",
        .wait(.reading(kubectl(["get", "--raw", "/readyz"])), everySeconds: 2), timeLimitSeconds: 600),
      PlanStep(
        "wait-for-member", "Wait until the machine is a voting member of etcd",
        .wait(
          Client.memberVotes.reading([member.nodeName] + layout.etcdctl(["member", "list"])), everySeconds: 3),
        timeLimitSeconds: 600),
      PlanStep(
        "wait-for-etcd", "Wait until every member of etcd is healthy",
        .wait(.reading(layout.etcdctl(["endpoint", "health", "--cluster"])), everySeconds: 3), timeLimitSeconds: 600),
      PlanStep(
        "wait-for-registration", "Wait until the node is registered",
        .wait(.reading(kubectl(["get", "node", member.nodeName, "-o", "name"])), everySeconds: 3),
        timeLimitSeconds: 300),
    ] + admitLoadBalancers()
  }

  /// Ready according to the kubelet. The control plane's pods follow up to a minute later and are not waited for.
  func waitForNode(kubectl: [String]) -> PlanStep {
    PlanStep(
      "wait-for-node", "Wait until the node is Ready",
      .wait(Client.nodeIsReady(member.nodeName, kubectl: kubectl), everySeconds: 3), timeLimitSeconds: 600)
  }
}
