import EaselEngine
import EaselModel
import EaselSiteAPI

let checkClusterCommand = CommandDefinition(
  name: "cluster", aliases: ["clusters", "cl"],
  summary: "Show that pods start, reach each other, reach a Service and resolve names",
  discussion:
    "It starts a pod on each Ready node, with an image that the nodes have, and deletes all that it has created. Exit status 1\n"
    + "unless the cluster was shown to work. See docs/reference/health.md.",
  arguments: [
    ArgumentDefinition(
      name: "CLUSTER", help: "The cluster's name", completes: .clusters, field: FormField("Cluster", example: "edge"))
  ],
  formats: OutputFormat.structures
) { invocation in
  let (before, name) = (try invocation.snapshot, try invocation.named(Cluster.self).name)
  try invocation.named(Cluster.self).requireCheckPods()
  let site = try poll(cluster: name, in: invocation.site, alsoSimulated: true)
  let report = CheckReport(of: try site.require(Cluster.self, name), since: before.now, in: site)
  try invocation.print(report) { Terminal.out(report.text(program: invocation.site.program)) }
  if !report.passed { throw Ending(status: 1) }
}

private struct CheckReport: Encodable {
  let kind = "ClusterCheck"
  let cluster: String
  let simulated: Bool
  let passed: Bool
  /// What was shown to work, and what was not.
  let verified: [String]
  let problems: [String]

  /// - Parameter since: an earlier result does not count.
  init(of cluster: Cluster, since: Timestamp, in site: SiteSnapshot) {
    var current = cluster
    if current.status.check?.checkedAt ?? .zero <= since { current.status.check = nil }
    let findings = Diagnosis(of: cluster, in: site).findings
    if current.status.check?.promises?.checkedAt ?? .zero <= since { current.status.check?.promises = nil }
    var problems = current.status.check?.problems ?? []
    let promised =
      site.profiles.composed(for: cluster.spec)?.spec.addOns.filter { $0.promises != nil }.map(\.name) ?? []
    if let check = current.status.check, check.promises == nil, check.refusal == nil, !promised.isEmpty,
      cluster.spec.has(.hosts)
    {
      let reason = cluster.status.conditions["AddOnsReady"].flatMap { $0.status == .no ? $0.message : nil }
      problems.append("what the profile promises was not checked: \(reason ?? "the hosts' agents are too old")")
    }
    if let refusal = current.status.check?.refusal { problems.append("a policy refuses the check: \(refusal)") }
    if cluster.status.phase != .running || current.status.check == nil {
      let others = findings.filter { ![.checkFailed, .checkRefused].contains($0.cause) }
      let faults = others.filter { $0.severity != .notice }
      problems += (faults.isEmpty && problems.isEmpty ? others : faults).map(\.summary)
    }
    if let operation = cluster.status.operation, current.status.check == nil {
      problems.append("no test pod was started, as operation \(operation) has not ended")
    } else if current.status.check == nil, cluster.spec.has(.hosts) {
      problems.append("no test pod was started")
    }
    (self.cluster, simulated, self.problems) = (cluster.name, site.site.spec.simulation != nil, problems)
    (passed, verified) = (problems.isEmpty, Diagnosis.evidence(of: current, in: site))
  }

  func text(program: String) -> String {
    let lines =
      ["cluster \(cluster): check \(passed ? "passed" : "failed")\(simulated ? " (simulated)" : "")"]
      + verified.map { "  ok      \($0)" } + problems.map { "  FAILED  \($0)" }
    return (lines + (passed ? [] : ["for causes and remedies: \(program) diagnose \(cluster)"])).joined(
      separator: "\n")
  }
}
