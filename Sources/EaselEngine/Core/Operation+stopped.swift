package import EaselModel

extension Operation {
  /// An item at which the operation has stopped.
  package struct StoppedItem: Sendable, Hashable {
    package var step: String
    package var item: String
    package var isSkippable: Bool
  }

  package var stoppedItems: [StoppedItem] {
    status.steps.flatMap { step in
      step.items.filter { $0.state == .stopped }.map { item in
        let skip = item.stage.flatMap { WorkflowIndex.skip(step.name, stage: $0, of: spec.verb) }
        return StoppedItem(step: step.name, item: item.name, isSkippable: skip != nil)
      }
    }
  }

  /// The command that skips an item, with options only where several have stopped.
  package func skipCommand(for stopped: StoppedItem) -> Advice {
    "\(easel: "skip \(name)" + (stoppedItems.count == 1 ? "" : " --step \(stopped.step) --item \(stopped.item)"))"
  }

  /// The commands that continue or end a stopped operation.
  package var stoppedAdvice: Advice {
    var choices: [Advice] = ["retry it with: \(easel: "retry \(name)")"]
    if let stopped = stoppedItems.first(where: \.isSkippable) {
      choices.append("skip the step with: \(skipCommand(for: stopped))")
    }
    if abortedAt == nil { choices.append("abort it with: \(easel: "abort \(name)")") }
    guard choices.count > 1, let last = choices.popLast() else { return choices[0] }
    return "\(choices.dropFirst().reduce(choices[0]) { "\($0), \($1)" } as Advice), or \(last)"
  }
}
