import EaselClusterAPI
import EaselModel
import EaselSiteAPI

let objectOptions: [OptionDefinition] = [
  .value(
    "management", "NAME", "The management cluster with the Cluster API objects of the cluster",
    field: FormField("Management cluster", example: "management")),
  .value(
    "kubeconfig", "FILE", "The kubeconfig of a cluster that manages itself through Cluster API", completes: .files,
    field: FormField("Kubeconfig", example: "/home/alice/.kube/config")),
  .value(
    "context", "NAME", "A context of the kubeconfig (default: its current one)",
    field: FormField("Context", example: "admin@edge")),
  .value(
    "namespace", "NAME", "The namespace of the Cluster, if there are several of that name", short: "n",
    field: FormField("Namespace", example: "shop")),
]

/// Adopts a cluster through its Cluster API objects.
func adoptObjects(_ invocation: Invocation) throws {
  let (name, file) = (invocation.arguments[0], invocation.value("kubeconfig"))
  var request = SurveyObjects(
    cluster: name, namespace: invocation.value("namespace"), management: invocation.value("management"))
  (request.file, request.kubeconfig) = (
    file, try file.map { try readKubeconfig($0, context: invocation.value("context")) }
  )
  let survey = try invocation.site.send(request)
  invocation.say(text(survey.cluster, on: file ?? request.management ?? "") + "\n")
  try invocation.perform(
    .adoptObjects(survey.adoption), secrets: survey.kubeconfig.map { [name: ["kubeconfig": $0.secret]] } ?? [:])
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
