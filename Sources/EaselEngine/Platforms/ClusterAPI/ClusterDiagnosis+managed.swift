internal import EaselClusterAPI
internal import EaselModel

/// The causes in controller mode.
extension ClusterDiagnosis {
  func managedFindings(_ observed: ClusterObservation) -> [Finding] {
    guard observed.apiHealthy || cluster.status.pivotedAt == nil else { return [lostAPI(observed)].compactMap(\.self) }
    // Before the pivot they are only being installed.
    let controllers = cluster.status.pivotedAt == nil ? [] : observed.controllers ?? []
    let machines = (observed.machines ?? []).map { $0.phase == .deleting ? stuckDrain($0) : notJoining($0) }
    let failures =
      [credentials(observed), withdrawnImage(observed)] + controllers.map(down) + machines + [
        managedDNS(observed), agentDown,
      ]
    return (failures + controllers.map(outdated)).compactMap(\.self)
  }

  func kubectl(_ arguments: String, _ advice: Advice, cost: Remedy.Cost = .change) -> Remedy {
    let command = "easel kubeconfig \(name) --file kubeconfig && kubectl --kubeconfig kubeconfig \(arguments)"
    return Remedy(.runKubectl, command, advice, cost: cost)
  }

  func readPods(in namespace: String, with verb: String = "describe pods", _ advice: Advice) -> Remedy {
    var remedy = kubectl("-n \(namespace.shellWord) \(verb)", advice)
    remedy.action = .readPods(namespace: namespace)
    return remedy
  }

  private func lostAPI(_ observed: ClusterObservation) -> Finding? {
    guard cluster.status.backedUpAt != nil else { return nil }
    return Finding(
      cause: .apiServerDown, severity: .critical, summary: "its API does not respond", evidence: [observed.message],
      since: cluster.status.conditions["APIServing"]?.since,
      remedies: [
        Remedy(
          diagnose: name,
          "check the network to \(observed.endpoint ?? "it") and switch its control planes on, then check again"),
        Remedy(
          .restoreCluster, on: name,
          "if most control planes are lost for good: replaces all machines, and loads the newest backup"),
      ])
  }

  private func credentials(_ observed: ClusterObservation) -> Finding? {
    guard let problem = observed.credentialsProblem, let infrastructure = cluster.spec.infrastructure else {
      return nil
    }
    return Finding(
      cause: .credentialsRefused, summary: "the credentials of account \(infrastructure.account) are refused",
      evidence: [problem, "no machine can be created or deleted with them"],
      remedies: [
        Remedy(
          easel: "account add \(infrastructure.account) --environment \(infrastructure.environment)",
          "takes new credentials, and gives them to all clusters of the account")
      ])
  }

  private func withdrawnImage(_ observed: ClusterObservation) -> Finding? {
    let version = cluster.spec.kubernetesVersion
    // The list can be two hours old, and lack the newest release.
    guard let published = observed.publishedImages, !published.contains(version), published.last ?? version >= version,
      let (field, region) = Blueprint(of: cluster, in: site)?.publishedImage
    else { return nil }
    let reachable = published.filter { $0 > version && $0.minor <= version.minor + 1 }
    let next = reachable.last { $0.minor == version.minor } ?? reachable.last
    let upgrade = next.map {
      Remedy(
        easel: "upgrade cluster \(name) --version \($0)",
        "replaces all machines with those of a version that has an image")
    }
    let own = Remedy(
      easel: "upgrade cluster \(name) --version \(version) --set \(field)=IMAGE",
      "replaces all machines with those of your own image")
    return Finding(
      cause: .imageWithdrawn, summary: "the provider has withdrawn its image",
      evidence: ["it publishes none with Kubernetes \(version) in \(region)", "no machine can be added or replaced"],
      remedies: [upgrade, own].compactMap(\.self))
  }

  private func down(_ controller: ClusterObservation.Controller) -> Finding? {
    guard let problem = controller.problem, !controller.isAgent else { return nil }
    return Finding(
      cause: .providerDown, summary: "the provider \(controller.name) is down",
      evidence: [problem, "failed machines are not replaced"],
      remedies: [
        Remedy(.upgradeProviders, on: name, "installs it again"),
        readPods(in: controller.namespace, "shows why its pod does not run"),
      ])
  }

  private func outdated(_ controller: ClusterObservation.Controller) -> Finding? {
    controller.knownFault.map { fault in
      Finding(
        cause: .providerOutdated, severity: .notice, summary: "its Cluster API has a known fault", evidence: [fault],
        remedies: [
          Remedy(.upgradeProviders, on: name, "installs a release without it; no machine is replaced"),
          Remedy(shell: "clusterctl upgrade plan", "shows the releases that it can be upgraded to"),
        ])
    }
  }

  private func notJoining(_ machine: ClusterObservation.Machine) -> Finding? {
    guard let since = machine.waitingSince else { return nil }
    let blueprint = Blueprint(of: cluster, in: site)
    let (limit, cure) = (Double(blueprint?.startupSeconds ?? 3600), machine.waiting.flatMap(ProviderProblem.cure))
    guard
      machine.bootError != nil || machine.phase == .failed
        || site.now.seconds(since: since) > (cure == nil ? limit / 2 : 300)
    else { return nil }
    let advice =
      cure
      ?? (machine.providerID == nil
        ? ProviderProblem.logAdvice(for: blueprint?.environment)
        : machine.bootError == nil
          ? "read /var/log/cloud-init-output.log on it, and check that it reaches the API servers"
          : "correct the image, the patch or the network that the error names")
    return Finding(
      cause: .machineNotJoining, summary: "\(machine.name) does not join",
      evidence: [machine.bootError.map { "its start has failed: \($0)" }, machine.waiting].compactMap(\.self),
      since: since,
      remedies: [
        Remedy(.replaceMachine, on: name, machine: machine.name, "first \(advice); this then tries another machine"),
        Remedy(easel: "describe cluster \(name) --objects", "shows its conditions; \(advice)"),
      ])
  }

  private func stuckDrain(_ machine: ClusterObservation.Machine) -> Finding? {
    guard cluster.isDrainOverdue(machine, at: site.now) else { return nil }
    let namespace = cluster.status.adopted?.namespace ?? Blueprint.namespace
    let force = "-n \(namespace) annotate machine \(machine.name) machine.cluster.x-k8s.io/exclude-node-draining="
    let loss: Advice = "deletes the machine with the pods that are still on it"
    return Finding(
      cause: .drainStuck, summary: "the drain of \(machine.name) is stuck",
      evidence: [machine.waiting].compactMap(\.self), since: machine.waitingSince,
      remedies: [
        kubectl(
          "get poddisruptionbudgets -A",
          "shows the budgets: give the workload another replica, or relax its budget"),
        cluster.status.pivotedAt == nil
          ? Remedy(kubectl: force, loss, cost: .dataLoss) : kubectl(force, loss, cost: .dataLoss),
      ])
  }

  /// The site cannot repair it in controller mode.
  private func managedDNS(_ observed: ClusterObservation) -> Finding? {
    guard let problem = observed.dns?.problem else { return nil }
    return Finding(
      cause: .dnsDown, summary: "cluster DNS is down", evidence: [problem],
      since: cluster.status.conditions["DNSReady"]?.since,
      remedies: [
        readPods(
          in: "kube-system", with: "logs -l k8s-app=kube-dns",
          "shows the log of CoreDNS; it exits on machines that have no name server")
      ])
  }
}
