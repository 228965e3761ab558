import EaselClusterAPI
import EaselKube
import EaselModel
import EaselSiteAPI

private let managementName = ArgumentDefinition(
  name: "NAME", help: "The management cluster's name on this site", completes: .managements,
  field: FormField("Management cluster", example: "management"))

let ipamOption = OptionDefinition.flag(
  "ipam", "Also the provider of static addresses, for vSphere without DHCP", field: FormField("Static addresses"))

let managementCommand = CommandDefinition(
  name: "management", summary: "Add and remove management clusters, where Cluster API creates machines",
  subcommands: [
    CommandDefinition(
      name: "init", summary: "Use a cluster to create others",
      discussion:
        "With --environment, cert-manager, Cluster API and the environment's provider are installed first if the cluster lacks them,\n"
        + "from the site's content. Without a network, bring them with: easel content pull --provider ENVIRONMENT. With --from, they are\n"
        + "copied from another management cluster: the same versions and settings, without credentials (except those of MAAS).\n\n"
        + "The kubeconfig is stored encrypted. Run the command again to replace it, or to resume an interrupted installation.",
      arguments: [managementName],
      options: [
        .value(
          "kubeconfig", "FILE", "The cluster's kubeconfig (default: kubectl's)", completes: .files,
          field: FormField("Kubeconfig", example: "/home/alice/.kube/config")),
        .value(
          "context", "NAME", "A context of the kubeconfig (default: its current one)",
          field: FormField("Context", example: "admin@edge")),
        .value(
          "from", "KUBECONFIG", "Install what the management cluster of this kubeconfig has", completes: .files,
          field: FormField("Copy from", example: "other.kubeconfig")),
        .value(
          "host", "HOST", "Create the cluster first, on this free host", completes: .hosts,
          field: FormField("Create it on", example: "node1")),
        environmentOption, ipamOption,
        .value(
          "account", "NAME", "For MAAS, whose provider has one account for all clusters: give it this one",
          completes: .accounts, field: FormField("Account", example: "aws-prod")),
        .value(
          "image-registry", "REGISTRY",
          "Take the images from here, such as harbor.example/k8s; their paths stay the same",
          field: FormField("Registry", example: "harbor.example/k8s")),
      ] + changeOptions, formats: OutputFormat.all, run: initialize),
    CommandDefinition(
      name: "get", aliases: ["list", "ls"], summary: "List the management clusters", formats: OutputFormat.all
    ) { invocation in
      let snapshot = try invocation.snapshot
      if snapshot.managements.isEmpty, !invocation.format.isForPrograms {
        return Terminal.out(
          "There are no management clusters. Add one with: \(invocation.site.program) management init NAME --kubeconfig FILE"
        )
      }
      try printObjects(
        Array(snapshot.managements), type: .management, single: false, in: snapshot, format: invocation.format)
    },
    CommandDefinition(
      name: "remove", aliases: ["rm", "delete"],
      summary: "Remove a management cluster from the site; it is not changed",
      arguments: [managementName], options: changeOptions, formats: OutputFormat.all
    ) { try $0.perform(.removeManagement(name: $0.arguments[0])) },
  ])

private func initialize(_ invocation: Invocation) throws {
  let name = invocation.arguments[0]
  let environment = try invocation.value("environment").map(Environment.named)
  for option in ["from", "image-registry", "host", "ipam", "account"] where environment == nil && invocation.has(option)
  {
    throw invocation.usage("--\(option) needs --environment NAME, to choose the provider")
  }
  if let host = invocation.value("host") {
    if invocation.has("kubeconfig") || invocation.has("context") {
      throw invocation.usage("--host creates a cluster, and takes no kubeconfig")
    }
    return try addManagement(name, on: host, for: environment, ipam: invocation.has("ipam"), invocation)
  }
  let kubeconfig = try readKubeconfig(invocation.value("kubeconfig"), context: invocation.value("context"))
  try invocation.createSiteIfMissing()
  try addManagement(
    PrepareManagement(name: name, kubeconfig: kubeconfig, environment: environment?.name, ipam: invocation.has("ipam")),
    invocation)
}

/// Installs what the cluster lacks, after its plan and a question, and adds it to the site.
func addManagement(_ given: PrepareManagement, _ invocation: Invocation) throws {
  if invocation.has("from"), invocation.has("image-registry") {
    throw invocation.usage("--image-registry does not apply to --from")
  }
  var request = given
  request.source = try invocation.value("from").map { try readKubeconfig($0, context: nil) }
  (request.account, request.imageRegistry, request.isDryRun) = (
    invocation.value("account"), invocation.value("image-registry"), invocation.has("dry-run")
  )
  if let plan = try invocation.site.send(request) {
    invocation.say(plan)
    // What is only planned cannot be checked.
    if request.isDryRun { return }
    if !invocation.has("yes") { try confirm("Continue?") }
    request.isConfirmed = true
    try invocation.site.send(request)
  }
  let (name, kubeconfig) = (request.name, request.kubeconfig.secret)
  let spec = Management.Spec(server: try Access(kubeconfig: kubeconfig.text, name: "the kubeconfig").server)
  try invocation.perform(
    .addManagement(name: name, spec: spec), asks: false, secrets: ["management/\(name)": ["kubeconfig": kubeconfig]])
}
