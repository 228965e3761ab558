import EaselModel
import EaselSiteAPI
import EaselYAML

let planCommand = CommandDefinition(
  name: "plan", summary: "Show what a change would do, or the steps of an operation",
  discussion:
    "easel plan OPERATION shows an operation's steps; easel plan -f FILE shows what applying a file would do. Most commands that change\n"
    + "a cluster show their plan with --dry-run; -o wide adds the steps on each host.",
  arguments: [
    ArgumentDefinition(
      name: "OPERATION", help: "An operation's name", required: false, completes: .operations,
      field: FormField("Operation", example: "upgrade-edge-2"))
  ],
  options: [
    .value(
      "filename", "FILE", "A file to plan", short: "f", repeats: true, completes: .files,
      field: FormField("Files", example: "cluster.yaml"))
  ],
  formats: [.json, .yaml, .wide]
) { invocation in
  let snapshot = try invocation.snapshot
  let format = invocation.format
  if let name = invocation.argument(0) {
    guard let operation = snapshot.operations.first(where: { $0.name == name }) else {
      throw snapshot.notFound(.operation, name)
    }
    if format == .wide { throw invocation.usage("easel plan OPERATION -o takes json, yaml, not \"wide\"") }
    if format.isStructured { return try printValue(operation.status, format: format) }
    return Terminal.out(operationLines(operation).joined(separator: "\n"))
  }
  guard invocation.has("filename") else { throw invocation.usage("easel plan needs OPERATION, or -f FILE") }
  let manifests = try readManifests(invocation, stores: false)
  try invocation.site.send(ListVersions()).adoptVersionTable()
  try refuseDefects(of: manifests, in: snapshot)
  let changes = try changes(by: manifests, in: snapshot)
  let request = PlanChanges(Changes(changes.map(\.intent)), detailed: format == .wide, isDryRun: true)
  _ = try locating({ changes[$0].manifest.placed($1) }) { try invocation.printPlans(request, format: format) }
}
