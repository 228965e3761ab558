import EaselConsole
import EaselEngine
import EaselModel
import EaselProcess
import EaselSimulation
import EaselSiteAPI

let yesOption = OptionDefinition.flag("yes", "Do not ask for confirmation", short: "y")
let dryRunOption = OptionDefinition.flag("dry-run", "Print the plan and change nothing")

/// Options of every verb that changes something.
let changeOptions: [OptionDefinition] = [
  yesOption,
  .flag("wait", "Wait until the operation has ended", short: "w"),
  .value(
    "timeout", "SECONDS", "With --wait: exit with status 6 after this time; the operation continues",
    field: FormField("Timeout", example: "2m", unit: .seconds)),
  dryRunOption,
]

/// The same for changes of clusters, whose objects Cluster API can check.
let clusterChangeOptions =
  changeOptions.filter { $0.name != "dry-run" } + [
    .flag(
      "dry-run", "Print the plan and change nothing; with =server, ask Cluster API's webhooks instead",
      choices: ["server"])
  ]

let scheduleOption = OptionDefinition.value(
  "at", "WHEN", "Stage now, but disrupt nodes only in the cluster's windows (window) or after easel approve (approval)",
  choices: Operation.Schedule.allCases.map(\.rawValue),
  field: FormField(
    "When", empty: "Now", names: ["window": "In the cluster's windows", "approval": "After an approval"],
    help: "When the nodes may be disrupted. The change is staged now in any case"))

extension Invocation {
  func perform(_ intent: Intent, asks: Bool = true, typedName: String? = nil, secrets: [String: [String: Secret]] = [:])
    throws
  {
    try perform([intent], asks: asks, typedName: typedName, secrets: secrets)
  }

  /// Plans intents, asks, submits all or none of them, and waits, as far as the options say.
  ///
  /// - Parameters:
  ///   - typedName: what must be typed, besides what the plans say is lost; without either, yes or no is asked.
  ///   - secrets: the values of masked variables, credentials and kubeconfigs, by object and name.
  ///   - first: runs after the confirmation, before the submission. Without it, a console that runs the command takes over
  ///     with its own plan, and the command ends here.
  ///   - locate: gives the error of the intent at an index its position, for example in a file.
  func perform(
    _ intents: [Intent], asks: Bool = true, typedName: String? = nil, secrets: [String: [String: Secret]] = [:],
    first: (() throws -> Void)? = nil, locate: (Int, EaselError) -> EaselError = { $1 }
  ) throws {
    let timeout = try integer("timeout", in: 1...1_000_000)
    if timeout != nil, !has("wait") { throw usage("--timeout needs --wait") }
    let schedule = value("at").flatMap(Operation.Schedule.init)
    if let text = value("at"), schedule == nil { throw usage("--at takes window or approval, not \"\(text)\"") }
    var intents = value("dry-run") == "server" ? intents : intents.map { $0.at(schedule) }
    if has("dry-run") {
      do { return try locating(locate) { try dryRun(Changes(intents)) } } catch let error as EaselError {
        // A dry run starts no engine, so the operation that it says to wait for may stand still.
        if error.is(.operationRunning) {
          let snapshot = try site.snapshot()
          try warnOfStandstill(of: Array(snapshot.operations), in: snapshot, site)
        }
        throw error
      }
    }
    _ = try site.snapshot(toChange: true)
    if Terminal.embedded != nil, first == nil { throw Proposal(intents, secrets: secrets, typedName: typedName) }
    if asks, !has("yes") {
      try requireTerminal(advice: "read the plan with --dry-run, then give --yes")
      let planned = try locating(locate) { try printPlans(PlanChanges(Changes(intents)), format: .table) }
      let observed = try site.send(GetSnapshot()).snapshot
      intents = intents.map { $0.expectingDifferences(of: observed) }
      var names: [String] = []
      for case let name? in zip(planned.changes.intents, planned.plans).map({ $1.nameToType(for: $0) }) + [typedName]
      where !names.contains(name) { names.append(name) }
      try confirm(intents.count == 1 ? "Continue?" : "Continue with all \(planned.plans.count)?", typing: names)
    }
    try first?()
    let request = SubmitChanges(Changes(intents), secrets: secrets.mapValues { $0.mapValues(SentSecret.init) })
    let submissions = try locating(locate) { try site.send(request) }
    // From here on, Ctrl-C must say that the operation continues.
    if has("wait") { Interrupts.catchThem() }
    // The import of a built-in profile comes first. Programs get one result for each change that they have asked for.
    for (index, submission) in submissions.enumerated() {
      say(submission.message)
      if let operation = submission.operation {
        if format == .name { Terminal.out("operation/\(operation.name)") }
      } else if format.isStructured, index >= submissions.count - intents.count {
        try printValue(submission, format: format)
      }
    }
    let operations = submissions.compactMap(\.operation)
    if has("wait") {
      return try follow(
        operations, aborts: intents.contains { if case .abort = $0 { true } else { false } }, timeoutSeconds: timeout)
    }
    guard format.isStructured, !operations.isEmpty else { return }
    let snapshot = try snapshot
    for operation in operations.compactMap({ snapshot.operations[$0.uid] }) {
      try printObject(operation, format: format)
    }
  }

  /// Prints a line for people: on standard error if a program reads standard output.
  func say(_ text: String) { Terminal.write(text + "\n", to: format.isForPrograms ? 2 : 1) }

  private func dryRun(_ changes: Changes) throws {
    if format == .name { throw usage("--dry-run creates no object to name: -o takes json, yaml, wide") }
    guard value("dry-run") == "server" else {
      _ = try printPlans(PlanChanges(changes, detailed: format == .wide, isDryRun: true), format: format)
      return
    }
    for objects in try site.send(CheckOnServer(changes)) {
      try print(objects.map(\.object)) { for object in objects { Terminal.out("\(object.title) accepted") } }
    }
  }

  func printPlans(_ request: PlanChanges, format: OutputFormat) throws -> PlannedChanges {
    let planned = try site.send(request)
    for plan in planned.plans.suffix(format.isStructured ? request.changes.intents.count : .max) {
      try format.isStructured
        ? printValue(plan, format: format)
        : Terminal.out(plan.text.hasSuffix("\n") ? String(plan.text.dropLast()) : plan.text)
    }
    return planned
  }

  /// Waits for operations that run side by side, and reports each in its turn.
  ///
  /// - Parameter aborts: whether they were to be aborted, so that this is no failure.
  private func follow(_ operations: [ObjectReference], aborts: Bool, timeoutSeconds: Int?) throws {
    // Their time begins for all of them now.
    let start = OperationFollower(
      site: site, timeoutSeconds: timeoutSeconds, stream: format.isForPrograms ? 2 : 1, aborts: aborts, isNew: true)
    let deadline = start.deadline
    for reference in operations {
      var follower = start
      let (ended, snapshot) = (try follower.follow(reference), try snapshot)
      if let warning = snapshot.hosts.first(ended.spec.target.uid)?.duplicateMachineID(among: snapshot.hosts) {
        Terminal.err("warning: \(warning)")
      }
      if try CopyFollower(site: site, deadline: deadline).follow(after: ended, in: snapshot) {
        say("the site is copied to its targets")
      }
      if format.isStructured {
        try printObject(ended, format: format)
        continue
      }
      let took = ended.status.finishedAt.map { ", \($0.seconds(since: ended.spec.requestedAt).asDuration)" } ?? ""
      let how = ended.status.phase == .aborted ? "was aborted" : "succeeded"
      say("\(ended.name) \(how)\(took)\(snapshot.site.spec.simulation == nil ? "" : " (simulated time)")")
    }
  }
}

/// Asks about what was printed before.
///
/// - Parameter names: what must be typed; where there is nothing, yes or no is asked.
/// - Throws: `NotConfirmed`.
func confirm(_ question: String, typing names: [String] = []) throws {
  try requireTerminal(advice: "give --yes")
  let isConfirmed =
    names.isEmpty
    ? isYes(Terminal.embedded.map { $0.ask(.confirmation(question)) } ?? Terminal.ask("\n\(question) [y/N] "))
    : names.allSatisfy { Terminal.ask("\nType \($0) to confirm: ") == $0 }
  if !isConfirmed { throw EaselError(.interrupted, .notConfirmed, "not confirmed; nothing was changed") }
}

private func requireTerminal(advice: Advice) throws {
  guard !Terminal.canAsk else { return }
  throw EaselError(
    .usage, .notConfirmed, "there is no terminal to ask for confirmation",
    advice: advice)
}
