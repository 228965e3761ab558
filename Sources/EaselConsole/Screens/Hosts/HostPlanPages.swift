internal import EaselModel
internal import EaselTerminal

/// The plans for reboot, shutdown and reset, with the losses above them.
enum HostPlanPages {
  static func reboot(_ hosts: [Host]) -> PlanScreen {
    let isMember = hosts[0].status.cluster != nil
    let preface: [[Span]] =
      [
        [Span(tr("\(HostActions.names(hosts)) will be unavailable for a few minutes."), .warning)],
        [
          Span(
            isMember
              ? tr("  Its pods are evicted first and do not move back; data in emptyDir volumes is lost.")
              : tr("  What runs on it outside of Kubernetes is stopped."))
        ], [Span(tr("  If it does not come back up, you need access to its console."))],
      ] + thisMachine(hosts) + [[]]
    return PlanScreen(
      .host(.reboot, names: hosts.map(\.name)), title: tr("Reboot \(HostActions.names(hosts))"), confirm: tr("Reboot"),
      tab: .hosts, preface: preface)
  }

  static func shutDown(_ hosts: [Host]) -> PlanScreen {
    let cluster = hosts[0].status.cluster
    var preface: [[Span]] = [
      [Span(tr("\(HostActions.names(hosts)) will be off until it is powered on."), .critical)],
      [
        Span(
          hosts.allSatisfy { $0.spec.transport == .simulated }
            ? tr("  Easel can power it on again because it is simulated; a real host needs its power button.")
            : tr("  Easel cannot power on a host: use its power button or management controller."))
      ],
    ]
    if cluster != nil {
      preface.append([
        Span(tr("  Its pods are evicted first. When it is back, uncordon it (X) to schedule pods on it again."))
      ])
    }
    preface += thisMachine(hosts) + [[]]
    return PlanScreen(
      .host(.shutDown, names: hosts.map(\.name)), title: tr("Shut down \(HostActions.names(hosts))"),
      confirm: tr("Shut down"), tab: .hosts, typedName: hosts.count == 1 ? hosts[0].name : cluster, preface: preface)
  }

  static func powerOn(_ hosts: [Host]) -> PlanScreen {
    let preface: [[Span]] = [
      [Span(tr("Presses the power button of \(HostActions.names(hosts)), which is simulated."))],
      [Span(tr("  Real hosts are powered on at the machine. Nodes stay cordoned: uncordon them (X)."))], [],
    ]
    return PlanScreen(
      .host(.powerOn, names: hosts.map(\.name)), title: tr("Power on \(HostActions.names(hosts))"),
      confirm: tr("Power on"),
      tab: .hosts, preface: preface)
  }

  private static func thisMachine(_ hosts: [Host]) -> [[Span]] {
    guard let own = hosts.first(where: { $0.spec.transport == .local }) else { return [] }
    return [
      [
        Span(
          tr("  \(own.name) is this machine: Easel stops with it and continues after the next start."), .warning)
      ]
    ]
  }

  static func reset(_ host: Host) -> PlanScreen {
    var preface: [[Span]] = [[Span(tr("Resetting \(host.name) cannot be undone."), .critical)]]
    if let owner = host.status.leftover, host.status.fence == nil {
      preface.append([
        Span(tr("  It reports that it is a member of cluster \(owner), which is not this site's."), .warning)
      ])
    }
    preface += [
      [Span(tr("  Everything that Kubernetes left on it is lost:"))],
      [Span(tr("  etcd data and keys, containers, images, pod volumes, kubelet, network and packet filter rules."))],
      [Span(tr("  The agent, the operating system and other data are kept."))], [],
    ]
    return PlanScreen(
      .host(.reset, names: [host.name]), title: tr("Reset \(host.name)"), confirm: tr("Reset"), tab: .hosts,
      typedName: host.name, preface: preface)
  }
}
