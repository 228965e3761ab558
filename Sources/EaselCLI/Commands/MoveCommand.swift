import EaselKube
import EaselManagement
import EaselModel
import EaselProcess

let moveCommand = CommandDefinition(
  name: "move", summary: "Move a Cluster API cluster to another management cluster",
  discussion:
    "The machines keep running, and the cluster's objects move with their status. You can interrupt the command at any moment, also\n"
    + "with kill -9: run it again, on any machine, to continue. Until the first object is deleted, --abort goes back instead.",
  arguments: [
    ArgumentDefinition(
      name: "CLUSTER", help: "The name of the Cluster object", field: FormField("Cluster", example: "edge"))
  ],
  options: [
    .value(
      "from", "KUBECONFIG", "The present management cluster (default: kubectl's)", completes: .files,
      field: FormField("Present kubeconfig", example: "old.kubeconfig")),
    .value(
      "to", "KUBECONFIG", "The new management cluster (default: kubectl's)", completes: .files,
      field: FormField("New kubeconfig", example: "new.kubeconfig")),
    .value(
      "from-context", "NAME", "A context of the first kubeconfig",
      field: FormField("Present context", example: "admin@old")),
    .value(
      "to-context", "NAME", "A context of the second kubeconfig", field: FormField("New context", example: "admin@new")),
    .value(
      "namespace", "NAME", "The cluster's namespace (default: the context's)", short: "n",
      field: FormField("Namespace", example: "shop")),
    .flag("abort", "End an interrupted move: the cluster stays where it was", field: FormField("End the move")),
    dryRunOption,
    yesOption,
  ]
) { invocation in
  guard invocation.has("to") || invocation.has("to-context") else {
    throw invocation.usage("give the new management cluster: --to KUBECONFIG, --to-context NAME, or both")
  }
  if invocation.has("abort"), invocation.has("dry-run") { throw invocation.usage("--abort takes no --dry-run") }
  let from = try access(invocation, "from")
  let namespace = invocation.value("namespace") ?? from.namespace
  let to = try access(invocation, "to")
  let names = names(invocation)
  let move = try blocking {
    async let source = ManagementCluster(from, name: names.from)
    async let target = ManagementCluster(to, name: names.to)
    var move = try await ClusterMove(invocation.arguments[0], in: namespace, from: source, to: target)
    move.report = { Terminal.err($0) }
    return move
  }
  if invocation.has("abort") { return try blocking { try await move.abort() } }
  if invocation.has("dry-run") || !invocation.has("yes") {
    let plan = try blocking { try await move.plan() }
    print(plan)
    // A move that was interrupted is not refused here: it resumes the source first.
    if let refusal = plan.refusal, invocation.has("dry-run") || !plan.isInterrupted { throw refusal }
    if invocation.has("dry-run") { return }
    try confirm("Continue?")
  }
  try blocking { try await move.run() }
}

private func access(_ invocation: Invocation, _ side: String) throws -> Access {
  let config = try invocation.value(side).map { try Kubeconfig(files: [$0]) } ?? Kubeconfig()
  return try Access(config, context: invocation.value("\(side)-context"))
}

/// Both sides by their contexts, or by their files when those are the same.
private func names(_ invocation: Invocation) -> (from: String, to: String) {
  func name(_ options: String...) -> String { options.lazy.compactMap(invocation.value).first ?? "the current context" }
  let contexts = (from: name("from-context", "from"), to: name("to-context", "to"))
  return contexts.from == contexts.to ? (name("from", "from-context"), name("to", "to-context")) : contexts
}

private func print(_ plan: MovePlan) {
  Terminal.out(plan.summary)
  var table = Table(["KIND", "NAME", "ON THE SOURCE"])
  table.rows = plan.shared.map { [$0.kind, $0.name, "kept"] }
  table.rows += plan.objects.map { [$0.kind, $0.name, "deleted"] }
  if !table.rows.isEmpty { Terminal.out("\n" + table.text()) }
}
