import EaselFleet
import EaselModel

let fleetPlanCommand = CommandDefinition(
  name: "plan", summary: "Show what the sites would do with the changes that are not published",
  discussion:
    "It runs the sites' own rules on their last reports, and publishes nothing. The exit status is 3 if a site will refuse\n"
    + "its order. It also fails if sync would not publish it.",
  arguments: [
    ArgumentDefinition(
      name: "COMMIT", help: "A commit or a branch (default: the files in the folder)", required: false,
      field: FormField("Commit or branch", example: "main"))
  ],
  options: [.flag("all", "Print every line, not only the first 20 of each kind", field: FormField("Show every line"))],
  formats: OutputFormat.structures
) { invocation in
  let session = try FleetSession(invocation.headquarters, merges: false)
  let plan = try session.plan(of: invocation.argument(0))
  session.notes.forEach(Terminal.err)
  warn(session.problems.map { $0.addressed(to: invocation.site.program) })
  try invocation.print(plan) {
    let unchanged = plan.outcomes.filter { $0.result == .unchanged }.flatMap(\.sites).count
    Terminal.print(plan.page(limit: invocation.has("all") ? .max : 20))
    if plan.outcomes.allSatisfy({ $0.result == .unchanged }) {
      Terminal.out("No site will change.")
    } else if unchanged > 0 {
      Terminal.out("Nothing changes at \(siteCount(unchanged)).")
    }
  }
  if let blocker = EaselError.all(plan.blockers), !invocation.format.isStructured { throw blocker }
  if !plan.blockers.isEmpty || plan.outcomes.contains(where: { $0.result == .refuses }) { throw Ending(status: 3) }
}

let fleetUnpinCommand = CommandDefinition(
  name: "unpin", summary: "Remove fields from the files of sites, so that their groups decide",
  discussion:
    "Without --field it removes what repeats a group or a default, which changes no site, and what an aborted rollout of\n"
    + "files has left. With --field, the sites take their groups' values.",
  arguments: [fleetSitesArgument],
  options: siteChoiceOptions + [
    .value(
      "field", "PATH", "A field below spec, such as kubernetesVersion or settings.kubelet", repeats: true,
      field: FormField("Fields", example: "kubernetesVersion"))
  ] + waveOptions + [yesOption]
) { invocation in
  let fields = invocation.all("field").map { $0.trimmingPrefix("spec.").split(separator: ".").map(String.init) }
  guard !fields.contains([]) else { throw invocation.usage("--field needs a path, such as kubernetesVersion") }
  try invocation.orderInWaves(confirms: true) { session in
    let count = try session.unpin(
      fields, at: invocation.chosenSites(invocation.arguments, in: session.view).map(\.name))
    return "changed the files of \(siteCount(count))"
  }
}
