import EaselModel

let hostUpgradeCommand = CommandDefinition(
  name: "upgrade", summary: "Upgrade the agent on hosts to this build",
  discussion:
    "Nodes and pods keep running, and no sudo password is needed. An agent of this build or of a later release stays.\n"
    + "With --all, hosts that are unreachable, busy or another site's are left out and named; the exit status is then 1.",
  arguments: [
    ArgumentDefinition(
      name: "NAME", help: "The hosts' names", required: false, repeats: true, completes: .hosts,
      field: FormField("Hosts", example: "node1"))
  ],
  options: [.flag("all", "All hosts of the site", field: FormField("All hosts"))] + changeOptions,
  formats: OutputFormat.all
) { invocation in
  guard invocation.has("all") == invocation.arguments.isEmpty else {
    throw invocation.usage("give either the names of hosts or --all")
  }
  var names = Set(invocation.arguments)
  var omitted: [String] = []
  if invocation.has("all") {
    let site = try invocation.snapshot
    if site.hosts.isEmpty { return Terminal.err("the site has no hosts") }
    let busy = Set(site.operations.filter { !$0.status.phase.isFinal }.map(\.spec.target.uid))
    // If the site has only boxes, the refusal says how their agents are upgraded.
    let ordinary = site.hosts.filter { $0.appliance == nil }
    let hosts = ordinary.isEmpty ? Array(site.hosts) : ordinary
    if hosts.count < site.hosts.count {
      Terminal.err("note: boxes are left out, as their agents are part of their images")
    }
    names = Set(hosts.filter { $0.takesChanges && !busy.contains($0.uid) }.map(\.name))
    omitted = hosts.map(\.name).filter { !names.contains($0) }
  }
  if !names.isEmpty {
    try invocation.perform(names.sorted(by: NaturalOrder.precedes).map { .host(.upgrade, names: [$0]) })
  }
  guard omitted.isEmpty else {
    throw EaselError(
      .failed, .hostsOmitted, "left out as unreachable, busy or another site's: \(omitted.joined(separator: ", "))",
      advice: "check them with: \(easel: "get hosts"), then repeat the command")
  }
}
