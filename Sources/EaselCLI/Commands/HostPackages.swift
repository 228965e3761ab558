import EaselEngine
import EaselModel
import EaselPlans
import EaselSiteAPI

let installPackagesCommand = CommandDefinition(
  name: "install-packages", summary: "Install what free hosts lack for Kubernetes, with their own package manager",
  discussion: "Creating or scaling a cluster does the same for hosts that still need it; its plan shows that.",
  arguments: [
    ArgumentDefinition(
      name: "NAME", help: "The hosts' names", repeats: true, completes: .hosts,
      field: FormField("Hosts", example: "node1"))
  ],
  options: changeOptions, formats: OutputFormat.all
) { invocation in try invocation.perform(invocation.arguments.map { .host(.installPackages, names: [$0]) }) }

/// After `host add`: says all that the new hosts lack, and offers to install it. A script that does not wait gets no report.
func reportNeeds(ofNewHosts names: [String], _ invocation: Invocation) throws {
  let asks = !invocation.has("yes") && Terminal.canAsk
  guard !invocation.has("dry-run"), asks || invocation.has("wait") || invocation.has("install-packages") else { return }
  for operation in try invocation.snapshot.operations
  where operation.spec.verb == .addHost && operation.status.phase.isMoving && names.contains(operation.spec.target.name)
  {
    var follower = OperationFollower(site: invocation.site, timeoutSeconds: nil, stream: 2, isNew: false)
    _ = try follower.follow(ObjectReference(operation))
  }
  let site = try invocation.snapshot
  var incomplete: [String] = []
  for name in names {
    let needs = HostNeeds(site.hosts.first(named: name)?.status.inventory)
    for warning in needs.warnings(host: name) { Terminal.err("warning: \(warning)") }
    if invocation.has("install-packages"), needs.installation != nil {
      Terminal.err("\(name) lacks \(needs.names.joined(separator: ", "))")
    } else if let report = needs.report(host: name) {
      Terminal.err("warning: \(report)")
    }
    if needs.installation != nil { incomplete.append(name) }
  }
  guard !incomplete.isEmpty else { return }
  guard invocation.has("install-packages") || asks && isYes(Terminal.ask("Install these packages now? [y/N] ")) else {
    return Terminal.err(
      "Creating a cluster installs what it needs of them. To do it now: easel host install-packages \(incomplete.joined(separator: " "))"
    )
  }
  try invocation.perform(incomplete.map { .host(.installPackages, names: [$0]) }, asks: false)
}
