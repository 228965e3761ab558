internal import EaselModel

/// Notices about what is not wrong, but easily forgotten. They raise no alert, and leave a cluster healthy.
enum Reminders {
  private static let certificateDays = 60

  /// - Parameter found: its findings, which a reminder does not repeat.
  static func of(_ cluster: Cluster, machines: [Machine], beside found: [Finding], in site: SiteSnapshot) -> [Finding] {
    let name = cluster.name
    var reminders: [Finding] = []
    if let certificate = cluster.status.observed?.certificates.min(by: { $0.expiresAt < $1.expiresAt }),
      case let days = Int(certificate.expiresAt.seconds(since: site.now) / 86_400),
      (1...certificateDays).contains(days),
      !found.contains(where: { $0.cause == .certificatesExpiring })
    {
      let renewal = Remedy(.renewCertificates, on: name, "issues new ones now")
      reminders.append(
        reminder("certificate \(certificate.name) on \(certificate.node) expires in \(days) days", renewal))
    }
    // An operation passes through the other states, and ends them itself.
    guard cluster.status.operation == nil else {
      return reminders + [site.operations.active(on: cluster.uid).flatMap(approval)].compactMap(\.self)
    }
    var describe: Remedy { Remedy(easel: "describe cluster \(name)", "shows the details") }
    if found.isEmpty, let ready = cluster.status.conditions["Ready"], ready.status == .no {
      reminders.append(reminder("it is not ready: \(ready.message.isEmpty ? ready.reason : ready.message)", describe))
    }
    let desired = cluster.targetVersion(of: machines)
    if let lowest = cluster.status.kubernetesVersion, lowest < desired {
      let upgrade = Remedy(easel: "upgrade cluster \(name) --version \(desired)", "upgrades the remaining nodes")
      reminders.append(reminder("some nodes run \(lowest): upgrade to \(desired) again to complete them", upgrade))
    }
    if let api = machines.filter(\.isControlPlane).compactMap(\.status.componentVersion).min(),
      let ahead = machines.first(where: { $0.status.kubeletVersion?.minor ?? 0 > api.minor })
    {
      let text =
        "the kubelet of \(ahead.spec.nodeName) is newer than the API server (\(api)), which Kubernetes does not support"
      reminders.append(reminder(text, describe))
    }
    if case let planes = cluster.spec.controlPlane.replicas, planes > 1, planes % 2 == 0, !cluster.isWatched {
      let scale = Remedy(easel: "scale cluster \(name) --control-plane \(planes + 1)", "adds one")
      reminders.append(
        reminder("\(planes) control planes tolerate no more failures than \(planes - 1): add or remove one", scale))
    }
    // A healthy add-on has a message only if another controller keeps changing its objects.
    for addOn in cluster.status.observed?.addOns ?? [] where addOn.phase == .healthy && !addOn.message.isEmpty {
      reminders.append(reminder("add-on \(addOn.name): \(addOn.message)", describe))
    }
    return reminders + [cordons(in: cluster, site)].compactMap(\.self)
  }

  static func of(_ host: Host) -> [Finding] {
    guard host.status.inventory?.rebootRequired == true, host.status.absence == nil else { return [] }
    let reboot = Remedy(
      easel: "host reboot \(host.name)", "lets its updates take effect", intent: .host(.reboot, names: [host.name]))
    var finding = reminder("reboot required", reboot)
    finding.hosts = [host.name]
    return [finding]
  }

  static func of(_ site: SiteSnapshot) -> [Finding] {
    if site.site.status.needsEngine == true {
      let command = "systemctl enable --now easel-engine"
      return [reminder("to run unattended: \(command)", Remedy(shell: "sudo \(command)", "keeps an engine running"))]
    }
    guard site.site.spec.givenAutomation == nil, site.clusters.contains(where: { $0.spec.has(.hosts) }) else {
      return []
    }
    let choose = Remedy(
      easel: "site set --renew-certificates ON --repair WHAT", "chooses what the site does automatically")
    return [reminder("it can renew certificates and repair itself: turn that on", choose)]
  }

  private static func approval(of operation: Operation) -> Finding? {
    guard operation.isWaitingAsPlanned, operation.heldAt == .schedule, operation.spec.schedule == .approval else {
      return nil
    }
    let name = operation.name
    var finding = reminder(
      "\(name) waits for approval",
      Remedy(easel: "approve \(name)", "lets it continue now", intent: .approve(operation: name)))
    finding.operation = name
    return finding
  }

  private static func cordons(in cluster: Cluster, _ site: SiteSnapshot) -> Finding? {
    let nodes = (cluster.status.observed?.nodes ?? []).filter { $0.cordoned && $0.ready }.map(\.name)
    guard let first = nodes.first else { return nil }
    let machine = site.machines.of(cluster.uid).first { $0.spec.nodeName == first }?.name ?? first
    let summary =
      nodes.count == 1
      ? "node \(first) is cordoned: no new pods are scheduled on it"
      : "\(nodes.count) nodes are cordoned, no new pods are scheduled on them: \(abridged(nodes, limit: 4))"
    return reminder(summary, Remedy(.uncordonMachine, on: cluster.name, machine: machine, "lets pods start there"))
  }

  private static func reminder(_ summary: String, _ remedy: Remedy) -> Finding {
    Finding(cause: .reminder, severity: .notice, summary: summary, evidence: [], remedies: [remedy])
  }
}
