import EaselClusterAPI
import EaselSite
import EaselModel
import EaselRuntime

let objectOptions: [OptionDefinition] = [
  .value("management", "NAME", "The management cluster with the Cluster API objects of the cluster"),
  .value(
    "kubeconfig", "FILE", "The kubeconfig of a cluster that manages itself through Cluster API", completes: .files),
  .value("context", "NAME", "A context of the kubeconfig (default: its current one)"),
  .value("namespace", "NAME", "The namespace of the Cluster, if there are several of that name", short: "n"),
]

/// Adopts a cluster through its Cluster API objects.
func adoptObjects(_ invocation: Invocation, _ change: Change) throws {
  let name = invocation.arguments[0]
  let survey = try ObjectSurvey(
    cluster: name, namespace: invocation.value("namespace"), source: source(invocation, in: change.gate))
  Terminal.write(
    text(survey.cluster, on: survey.sourceName) + "\n\n", to: OutputFormat(invocation).isForPrograms ? 2 : 1)
  var change = change
  change.secrets = survey.secrets
  try change.perform(.adoptObjects(survey.adoption))
}

private func source(_ invocation: Invocation, in gate: LocalSite) throws -> ObjectSurvey.Source {
  if let file = invocation.value("kubeconfig") {
    return try .init(kubeconfig: file, context: invocation.value("context"), management: invocation.value("management"))
  }
  let snapshot = try gate.snapshot()
  let name = invocation.value("management") ?? ""
  guard let management = snapshot.managements.first(named: name) else {
    throw notFound(.management, name, in: snapshot)
  }
  return try .init(management, in: gate)
}

/// What Easel has understood, and what it leaves alone.
private func text(_ cluster: ExistingCluster, on place: String) -> String {
  let spec = cluster.spec
  let pools = spec.pools.map { "pool \($0.name) of \($0.replicas)" }
  var lines = [
    "cluster \(cluster.name) in the namespace \(cluster.objects.namespace) of \(place):",
    "  Kubernetes \(spec.kubernetesVersion), environment \(spec.infrastructure?.environment ?? "?")",
    "  " + (["control plane of \(spec.controlPlane.replicas)"] + pools).joined(separator: ", "),
    "  pod network \(spec.network.podCIDR), service network \(spec.network.serviceCIDR)",
    "", "Easel will change only its versions and sizes. These stay as they are:",
  ]
  for rest in cluster.rest {
    lines.append("  \(rest.object)" + (rest.fields.isEmpty ? "" : ": \(rest.fields.joined(separator: ", "))"))
  }
  if !cluster.remarks.isEmpty { lines += ["", "Note:"] + cluster.remarks.map { "  \($0)" } }
  return lines.joined(separator: "\n")
}
