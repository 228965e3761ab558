import EaselSite
import EaselModel
import EaselRuntime
import EaselSimulation
import EaselYAML

let planCommand = CommandDefinition(
  name: "plan", summary: "Show what a change would do, or the steps of an operation",
  discussion:
    "easel plan OPERATION shows an operation's steps; easel plan -f FILE shows what applying a file would do. Every command that changes\n"
    + "something shows its plan with --dry-run; -o wide adds the steps on each host.",
  arguments: [
    ArgumentDefinition(name: "OPERATION", help: "An operation's name", required: false, completes: .operations)
  ],
  options: [.value("filename", "FILE", "A file to plan", short: "f", repeats: true, completes: .files)],
  formats: [.json, .yaml, .wide]
) { invocation in
  let gate = try SiteOpening.open(invocation, startsEngine: false)
  let snapshot = try gate.snapshot()
  let format = OutputFormat(invocation)
  if let name = invocation.argument(0) {
    guard let operation = snapshot.operations.first(where: { $0.name == name }) else {
      throw notFound(.operation, name, in: snapshot)
    }
    if format == .wide { throw invocation.usage("easel plan OPERATION -o takes json, yaml, not \"wide\"") }
    if format.isStructured { return try printValue(operation.status, format: format) }
    return Terminal.out(operationLines(operation).joined(separator: "\n"))
  }
  guard invocation.has("filename") else { throw invocation.usage("easel plan needs OPERATION, or -f FILE") }
  let manifests = try readManifests(invocation, stores: false)
  try refuseDefects(of: manifests, in: snapshot)
  let changes = try changes(by: manifests, in: snapshot)
  let intents = try withBuiltInProfiles(changes.map(\.intent), in: gate)
  let added = intents.count - changes.count
  try printPlans(of: intents, in: gate, actor: Actor.current(), format: format) {
    $0 < added ? $1 : changes[$0 - added].manifest.placed($1)
  }
}

/// Prints what intents would do, each on what those before it lead to: the engine itself, run in a copy of the site.
///
/// - Throws: what submitting the intents would throw.
@discardableResult
func printPlans(
  of intents: [Intent], in gate: LocalSite, actor: Actor, format: OutputFormat,
  placing: (Int, EaselError) -> EaselError
) throws -> [PlanPreview] {
  let planner = LocalPlanService(gate.directory) { Terminal.err($0) }
  let plans = try planner.plans(
    for: intents, in: gate.snapshot(), as: actor, detailed: format == .wide, locate: placing)
  for plan in plans {
    if format.isStructured {
      try printValue(plan, format: format)
    } else {
      Terminal.out(plan.text.hasSuffix("\n") ? String(plan.text.dropLast()) : plan.text)
    }
  }
  return plans
}
