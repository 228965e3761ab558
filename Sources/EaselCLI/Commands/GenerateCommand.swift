import EaselClusterAPI
import EaselModel
import EaselSiteAPI
import EaselYAML

private let newClusterOptions: [OptionDefinition] =
  definitionOptions + [
    .value(
      "set", "NAME=VALUE", "The value of one of the environment's fields", repeats: true,
      field: FormField("Values", example: "region=eu-central-1")), variableOptions[1],
    patchOption,
  ]

let generateCommand = CommandDefinition(
  name: "generate", summary: "Print the Cluster API objects of a cluster, or the settings of a machine image",
  subcommands: [
    CommandDefinition(
      name: "cluster", aliases: ["clusters", "cl"], summary: "Print the Cluster API objects of a cluster",
      discussion:
        "Of an existing cluster in controller mode; or, with --environment, of a new one, which is not created. The objects are\n"
        + "valid for any management cluster with the environment's provider. They contain no credentials.",
      arguments: [
        ArgumentDefinition(
          name: "NAME", help: "The cluster's name", completes: .clusters, field: FormField("Cluster", example: "edge"))
      ],
      options: [environmentOption] + newClusterOptions, formats: OutputFormat.structures, run: generate),
    CommandDefinition(
      name: "image-builder",
      summary: "Print the variables with which image-builder makes a machine image for a profile",
      discussion: "Save them to a file, and name that file in image-builder's PACKER_VAR_FILES.",
      arguments: [
        ArgumentDefinition(
          name: "PROFILE", help: "The profile, as NAME or NAME@VERSION", completes: .profiles,
          field: FormField("Profile", example: "edge", help: "Without a version, such as edge@1.0.0, its newest one"))
      ],
      options: definitionOptions.filter { $0.name == "version" }
    ) { invocation in
      let profile = try profile(meaning: invocation.arguments[0], in: invocation.snapshot)
      let version = try invocation.site.send(
        ResolveVersion(invocation.value("version"), profiles: [profile.reference], limit: Blueprint.supportedMinors))
      try printValue(profile.spec.imageBuilderVariables(for: version), format: .json)
    },
  ])

private func generate(_ invocation: Invocation) throws {
  let snapshot = try invocation.snapshot
  let name = invocation.arguments[0]
  let blueprint: Blueprint
  if let environment = invocation.value("environment") {
    blueprint = try newBlueprint(name, try Environment.named(environment), invocation)
  } else {
    let cluster = try snapshot.require(Cluster.self, name)
    invocation.warnOfIgnored(newClusterOptions.map(\.name), "without --environment")
    if let adopted = cluster.status.adopted {
      throw EaselError(
        .refused, .adopted, "Easel did not create \(name), so it does not generate its objects",
        advice: "read them with kubectl, in the namespace \(adopted.namespace)")
    }
    let account = cluster.spec.infrastructure.flatMap { snapshot.accounts.first(named: $0.account) }
    blueprint = try Blueprint(
      name: name, spec: cluster.spec, account: account?.spec ?? Account.Spec(environment: ""))
  }
  if invocation.format == .json { return try printValue(blueprint.objects, format: .json) }
  let documents = try blueprint.objects.map { try ManifestWriter.yaml(value: $0) }
  Terminal.out((blueprint.remarks.map { "# \($0)\n" } + [documents.joined(separator: "---\n")]).joined())
}

/// Without an account: its fields are given with the cluster's.
private func newBlueprint(
  _ name: String, _ environment: Environment, _ invocation: Invocation
) throws -> Blueprint {
  let profile = try profile(meaning: Profile.builtInName, in: invocation.snapshot)
  var request = try clusterRequest(invocation, of: profile)
  let values = try Field.settle(
    try fieldValues(invocation), environment.accountFields + environment.fields, of: environment,
    at: "spec.infrastructure.values", pools: request.pools.map(\.name), isSimulated: false)
  request.infrastructure = Cluster.Infrastructure(environment: environment.name, account: "", values: values)
  request.infrastructure?.revision = Blueprint.latestRevision
  request.infrastructure?.machineRevision = Blueprint.latestRevision
  var spec = request.spec
  try spec.take([:], of: nil, invocation)
  if let error = EaselError.all(ClusterValidation.check(name: name, spec: spec, profile: profile)) { throw error }
  let blueprint = try Blueprint(name: name, spec: spec, account: Account.Spec(environment: environment.name))
  // Whoever applies these objects need not pivot them, so older versions can work.
  if let error = EaselError.all(blueprint.problems(replacing: spec)) { throw error }
  return blueprint
}
