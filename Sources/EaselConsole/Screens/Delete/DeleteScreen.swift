internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// Deletes a cluster: lists what is lost, and asks for its name.
enum DeleteScreen {
  static func page(_ cluster: Cluster) -> PlanScreen {
    let preface: [[Span]] = [
      [Span(tr("Deleting \(cluster.name) cannot be undone."), .critical)],
      [Span(tr("  Its workloads, etcd, certificates and kubeconfig are lost."))],
      [Span(tr("  Its volumes are no longer available."))], [],
    ]
    return PlanScreen(
      .deleteCluster(name: cluster.name), title: tr("Delete \(cluster.name)"), confirm: tr("Delete"), tab: .clusters,
      preface: preface, remake: { site in site.cluster(cluster.name).map(page) })
  }
}

/// Replaces a machine by a new one.
enum ReplaceMachinePage {
  static func page(_ machine: Machine, of cluster: Cluster, _ site: SiteView) -> (any ConsoleScreen)? {
    if case .open(let screen)? = open(machine, of: cluster, site).first { screen } else { nil }
  }

  static func open(_ machine: Machine, of cluster: Cluster, _ site: SiteView) -> [Request] {
    let preface: [[Span]] = [
      [Span(tr("Replacing \(machine.name) cannot be undone."), .critical)],
      [
        Span(
          cluster.spec.has(.hosts)
            ? tr("  Its pods move to other nodes; they lose their data on its host.")
            : tr("  It is drained and deleted with the data on its disk. Cluster API then creates another machine."))
      ],
      [],
    ]
    return WorkflowActions.open(.replaceMachine, on: cluster, machine: machine.name, preface: preface, site)
  }
}

/// Removes a machine: its host is reset, and its name must be typed.
enum RemoveMachinePage {
  static func page(_ machine: Machine, of cluster: String) -> PlanScreen {
    let preface: [[Span]] = [
      [Span(tr("Removing \(machine.name) from \(cluster) cannot be undone."), .critical)],
      [Span(tr("  Its pods are evicted and lose their data on the host, which is reset and free again."))], [],
    ]
    return PlanScreen(
      .removeMachine(cluster: cluster, machine: machine.name), title: tr("Remove \(machine.name)"),
      confirm: tr("Remove"),
      tab: .clusters, preface: preface)
  }
}
