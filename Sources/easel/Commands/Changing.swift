import EaselSite
import EaselModel
import EaselRuntime
import EaselSimulation

/// Options of every verb that changes something.
let changeOptions: [OptionDefinition] = [
  .flag("yes", "Do not ask for confirmation", short: "y"),
  .flag("wait", "Wait until the operation has ended", short: "w"),
  .value("timeout", "SECONDS", "With --wait: exit with status 6 after this time; the operation continues"),
  .flag("dry-run", "Print the plan and change nothing"),
]

/// The same for changes of clusters, whose objects Cluster API can check.
let clusterChangeOptions =
  changeOptions.filter { $0.name != "dry-run" } + [
    .flag(
      "dry-run", "Print the plan and change nothing; with =server, ask Cluster API's webhooks instead",
      choices: ["server"])
  ]

/// One change from the command line: plan, question, submission, wait.
struct Change {
  var invocation: Invocation
  var gate: LocalSite
  var actor = Actor.current()
  /// What the operator must type to go on, beside what the plans say that is lost; where there is neither, yes or no is asked.
  var typedName: String?
  /// The values of masked variables, credentials and kubeconfigs, by object and name.
  var secrets: [String: [String: Secret]] = [:]

  init(_ invocation: Invocation, gate: LocalSite? = nil, typedName: String? = nil) throws {
    self.invocation = invocation
    self.gate = try gate ?? SiteOpening.open(invocation)
    self.typedName = typedName
  }

  /// Brings the intent about, as far as the options ask for.
  ///
  /// - Parameter first: done once it was confirmed, before anything is handed in.
  func perform(_ intent: Intent, asks: Bool = true, first: () throws -> Void = {}) throws {
    try perform([intent], asks: asks, first: first) { $1 }
  }

  /// Brings several intents about, all or none of them, after one question.
  ///
  /// - Parameter placing: gives the error of the intent at an index its place, for example in a file.
  func perform(
    _ intents: [Intent], asks: Bool = true, first: () throws -> Void = {}, placing: (Int, EaselError) -> EaselError
  ) throws {
    let all = try withBuiltInProfiles(intents, in: gate)
    let added = all.count - intents.count
    try perform(completed: all, asks: asks, first: first) { $0 < added ? $1 : placing($0 - added, $1) }
  }

  private func perform(
    completed intents: [Intent], asks: Bool, first: () throws -> Void, placing: (Int, EaselError) -> EaselError
  ) throws {
    let format = OutputFormat(invocation)
    let timeout = try invocation.integer("timeout", in: 1...1_000_000)
    if timeout != nil, !invocation.has("wait") { throw invocation.usage("--timeout needs --wait") }
    for cluster in try gate.clustersToPoll(before: intents) {
      try poll(cluster: cluster, in: gate, resumes: !invocation.has("dry-run"))
    }
    if invocation.has("dry-run") {
      if format == .name {
        throw invocation.usage("--dry-run creates no object to name: -o takes json, yaml, wide")
      }
      if invocation.value("dry-run") == "server" {
        return try ServerDryRun(gate: gate, actor: actor, format: format).run(intents, placing: placing)
      }
      try printPlans(of: intents, in: gate, actor: actor, format: format, placing: placing)
      return
    }
    if asks, !invocation.has("yes") { try gate.ensuringEngineIfRefused { try confirm(intents, placing: placing) } }
    try first()
    let submissions = try gate.submit(intents, sealing: secrets, as: actor, placing: placing)
    for submission in submissions {
      Terminal.write(submission.message + "\n", to: format.isForPrograms ? 2 : 1)
      if let operation = submission.operation {
        if format == .name { Terminal.out("operation/\(operation.name)") }
      } else if format.isStructured {
        try printValue(submission, format: format)
      }
    }
    let operations = submissions.compactMap(\.operation)
    if invocation.has("wait") {
      let aborts = intents.contains { if case .abort = $0 { true } else { false } }
      return try follow(operations, aborts: aborts, timeoutSeconds: timeout, format: format)
    }
    guard format.isStructured, !operations.isEmpty else { return }
    let snapshot = try gate.snapshot()
    for reference in operations {
      if let operation = snapshot.operations.first(where: { $0.uid == reference.uid }) {
        try printObject(operation, format: format)
      }
    }
  }

  /// Waits for operations that run side by side, and tells of each in its turn.
  ///
  /// - Parameter aborts: whether they were to be aborted, so that this is no failure.
  private func follow(
    _ operations: [ObjectReference], aborts: Bool, timeoutSeconds: Int?, format: OutputFormat
  ) throws {
    // Their time begins for all of them now.
    let followers = operations.map { _ in
      OperationFollower(
        gate: gate, timeoutSeconds: timeoutSeconds, stream: format.isForPrograms ? 2 : 1, aborts: aborts, isNew: true)
    }
    for (reference, var follower) in zip(operations, followers) {
      let ended = try follower.follow(reference)
      if ended.spec.target.kind == .host {
        let hosts = try gate.snapshot().hosts
        if let warning = hosts.first(ended.spec.target.uid)?.duplicateMachineID(among: hosts) {
          Terminal.err("warning: \(warning)")
        }
      }
      if format.isStructured {
        try printObject(ended, format: format)
        continue
      }
      let took = ended.status.finishedAt.map { ", \($0.seconds(since: ended.spec.requestedAt).asDuration)" } ?? ""
      let site = try gate.snapshot().site
      let how = ended.status.phase == .aborted ? "was aborted" : "succeeded"
      Terminal.write(
        "\(ended.name) \(how)\(took)\(site.spec.simulation == nil ? "" : " (simulated time)")\n",
        to: format.isForPrograms ? 2 : 1)
    }
  }

  private func confirm(_ intents: [Intent], placing: (Int, EaselError) -> EaselError) throws {
    try requireTerminal()
    let plans = try printPlans(of: intents, in: gate, actor: actor, format: .table, placing: placing)
    // Each name once, in the order of the plans.
    var names: [String] = []
    for name in zip(intents, plans).map({ $1.nameToType(for: $0) }) + [typedName] {
      if let name, !names.contains(name) { names.append(name) }
    }
    try easel.confirm(intents.count == 1 ? "Continue?" : "Continue with all \(intents.count)?", typing: names)
  }
}

func withBuiltInProfiles(_ intents: [Intent], in gate: LocalSite) throws -> [Intent] {
  try LocalPlanService(gate.directory) { Terminal.err($0) }.withBuiltInProfiles(intents, in: gate.snapshot())
}

/// Asks about what was printed before.
///
/// - Parameter names: what must be typed; where there is nothing, yes or no is asked.
/// - Throws: `NotConfirmed`.
func confirm(_ question: String, typing names: [String] = []) throws {
  try requireTerminal()
  let isConfirmed =
    names.isEmpty
    ? ["y", "yes"].contains(Terminal.ask("\n\(question) [y/N] ")?.lowercased())
    : names.allSatisfy { Terminal.ask("\nType \($0) to confirm: ") == $0 }
  if !isConfirmed { throw EaselError(.interrupted, .notConfirmed, "not confirmed; nothing was changed") }
}

private func requireTerminal() throws {
  guard !Terminal.canAsk else { return }
  throw EaselError(
    .usage, .notConfirmed, "there is no terminal to ask for confirmation",
    advice: "read the plan with --dry-run, then give --yes")
}
