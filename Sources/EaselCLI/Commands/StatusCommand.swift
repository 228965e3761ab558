import EaselConsole
import EaselEngine
import EaselModel
import EaselProcess
import EaselSiteAPI

let statusCommand = CommandDefinition(
  name: "status",
  summary: "Show what the console's Overview shows: findings, clusters, nodes with their load, and failing pods",
  discussion:
    "Of a large site, load and pods are shown for \(Monitoring.clusterLimit) clusters and \(Monitoring.nodeLimit) nodes. See docs/reference/console.md.",
  options: [
    .value(
      "cluster", "NAME", "Include the load and the pods of this cluster", completes: .clusters,
      field: FormField("Cluster", example: "edge"))
  ],
  formats: OutputFormat.structures
) { invocation in
  let monitoring = try invocation.site.send(GetMonitoring(cluster: invocation.value("cluster")))
  let update = try invocation.site.send(GetSnapshot(feed: FeedPosition()))
  try invocation.print(SiteStatus(update, monitoring)) {
    let isUnicode =
      ["LC_ALL", "LC_CTYPE", "LANG"].lazy.compactMap { ProcessEnvironment.current()[$0] }.first { !$0.isEmpty }?
      .uppercased().contains("UTF") == true
    Terminal.out(
      Console.overview(
        of: update, monitoring, width: Terminal.outputIsTerminal ? Terminal.width : 110, isUnicode: isUnicode,
        program: invocation.site.program))
  }
  warnOfAge(of: Array(update.snapshot.clusters) + Array(update.snapshot.hosts), in: update.snapshot, invocation.site)
}

private struct SiteStatus: Encodable {
  struct ClusterStatus: Encodable {
    struct Node: Encodable {
      let machine: String
      let usage: HostUsage?
      let pods: Int?
    }

    let name: String
    let phase: Cluster.Phase
    let operation: String?
    let backedUpAt: Timestamp?
    /// Absent where the cluster is not monitored, or its API does not respond.
    let pods: PodSummary.Count?
    let failingPods: [Pod]?
    let nodes: [Node]
  }

  let kind = "Status"
  let simulated: Bool
  let clusters: [ClusterStatus]
  let findings: [Diagnosis.Entry]
  let reminders: [Diagnosis.Entry]?

  init(_ update: SiteUpdate, _ monitoring: Monitoring) {
    let site = update.snapshot
    var diagnosis = Diagnosis(of: site)
    if let error = update.writeError { diagnosis.noteUnwritableSite(error, in: site) }
    findings = diagnosis.findings
    reminders = diagnosis.reminders
    let machines = Dictionary(grouping: site.machines, by: \.spec.cluster.uid)
    simulated = site.site.spec.simulation != nil
    clusters = site.clusters.map(site.current).map { cluster in
      let pods = monitoring.pods[cluster.name]
      let nodes = (machines[cluster.uid] ?? []).map { machine in
        ClusterStatus.Node(
          machine: machine.name, usage: monitoring.nodes[machine.name]?.usage,
          pods: pods.map { $0.byNode[machine.spec.nodeName]?.pods ?? 0 })
      }
      return ClusterStatus(
        name: cluster.name, phase: cluster.status.phase, operation: cluster.status.operation,
        backedUpAt: cluster.status.backedUpAt,
        pods: pods?.total, failingPods: pods?.failing, nodes: nodes)
    }
  }
}
