import EaselEngine
import EaselModel
import EaselSiteAPI

private let operationName = ArgumentDefinition(
  name: "OPERATION", help: "The operation's name", completes: .operations,
  field: FormField("Operation", example: "upgrade-edge-2"))
private let waitOptions = changeOptions.filter { $0.name != "dry-run" }
private let formats: [OutputFormat] = [.json, .yaml, .name]

let retryCommand = CommandDefinition(
  name: "retry", summary: "Retry a stopped step", arguments: [operationName],
  options: [
    .value(
      "step", "STEP", "Only this step, by its name or its title", field: FormField("Step", example: "upgrade-workers")),
    .value("item", "NAME", "Only this machine or host", field: FormField("Machine or host", example: "edge-workers-1")),
  ] + waitOptions, formats: formats
) { invocation in
  let step = try stoppedStep(invocation, in: invocation.snapshot)
  let intent = Intent.retry(operation: invocation.arguments[0], step: step, item: invocation.value("item"))
  try invocation.perform(intent, asks: false)
}

let skipCommand = CommandDefinition(
  name: "skip", summary: "Skip a stopped step, if it can be skipped", arguments: [operationName],
  options: [
    .value(
      "step", "STEP", "If several have stopped: the step, by its name or its title",
      field: FormField("Step", example: "upgrade-workers")),
    .value(
      "item", "NAME", "If several have stopped: the machine or host",
      field: FormField("Machine or host", example: "edge-workers-1")),
  ] + waitOptions, formats: formats
) { invocation in
  let (name, snapshot) = (invocation.arguments[0], try invocation.snapshot)
  let (step, item) = (try stoppedStep(invocation, in: snapshot), invocation.value("item"))
  if let step, let item { return try invocation.perform(.skip(operation: name, step: step, item: item)) }
  guard let operation = snapshot.operations.first(named: name) else { throw snapshot.notFound(.operation, name) }
  let candidates = operation.stoppedItems.filter { (step ?? $0.step) == $0.step && (item ?? $0.item) == $0.item }
  let skippable = candidates.filter(\.isSkippable)
  guard let chosen = skippable.first ?? candidates.first, !operation.status.phase.isFinal else {
    throw EaselError(
      .refused, .notStopped, "operation \(name) has no stopped step to skip",
      advice: "it is \(operation.status.phase.words.lowercased())")
  }
  guard skippable.count <= 1 else {
    throw EaselError(
      .usage, .usage, "\(name) has stopped at \(candidates.count) items",
      advice: skippable.dropFirst().reduce("choose one: \(operation.skipCommand(for: chosen))") {
        "\($0); \(operation.skipCommand(for: $1))"
      })
  }
  try invocation.perform(.skip(operation: name, step: chosen.step, item: chosen.item))
}

let approveCommand = CommandDefinition(
  name: "approve", summary: "Let an operation that waits for an approval or a window continue now",
  arguments: [operationName],
  options: waitOptions, formats: formats
) { invocation in
  try invocation.perform(.approve(operation: invocation.arguments[0]), asks: false)
}

let abortCommand = CommandDefinition(
  name: "abort", summary: "Stop an operation after its running step; hosts that have not joined are reset",
  arguments: [operationName],
  options: waitOptions, formats: formats
) { invocation in
  try invocation.perform(.abort(operation: invocation.arguments[0]))
}

/// The name of the step that `--step` means, once it is sure that this step, of the item that `--item` names, has stopped. Nil without
/// `--step`.
///
/// - Throws: `NoSuchOperation`, `NoSuchStep` (not found), `NotStopped` (refused), which name what there is.
private func stoppedStep(_ invocation: Invocation, in snapshot: SiteSnapshot) throws -> String? {
  let (name, item) = (invocation.arguments[0], invocation.value("item"))
  guard let operation = snapshot.operations.first(where: { $0.name == name }) else {
    throw snapshot.notFound(.operation, name)
  }
  let steps = operation.status.steps
  func listed(_ steps: [Operation.Step]) -> String {
    steps.map { "\($0.name) (\($0.title))" }.joined(separator: ", ")
  }
  var wanted: Operation.Step?
  if let word = invocation.value("step") {
    wanted = steps.first { $0.name == word } ?? steps.first { $0.title.lowercased() == word.lowercased() }
    guard wanted != nil else {
      throw EaselError(
        .notFound, .noSuchStep, "\(name) has no step \"\(word)\"",
        advice: steps.isEmpty ? "it has not chosen its steps yet" : "it has: \(listed(steps))")
    }
  }
  guard wanted != nil || item != nil, operation.status.phase == .stopped else { return wanted?.name }
  let stopped = steps.filter { $0.state == .stopped }
  let isStopped = stopped.contains { step in
    (wanted == nil || wanted?.name == step.name)
      && (item == nil || step.items.contains { $0.name == item && $0.state == .stopped })
  }
  guard isStopped else {
    let what = [wanted?.title, item.map { "of \($0)" }].compactMap { $0 }.joined(separator: " ")
    let there = stopped.map { step in
      let items = step.items.filter { $0.state == .stopped }.map(\.name).joined(separator: ", ")
      return "\(step.name) (\(step.title))" + (items.isEmpty ? "" : " of \(items)")
    }
    throw EaselError(
      .refused, .notStopped, "\(what) has not stopped in \(name)",
      advice: "what has: \(there.joined(separator: "; "))")
  }
  return wanted?.name
}
