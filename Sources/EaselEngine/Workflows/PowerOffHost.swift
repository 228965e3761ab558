package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let powerOffHost = Operation.Verb("power-off-host")
}

extension Workflow {
  /// A failure on request, for simulated hosts: the site is not told why the host falls silent.
  static let powerOffHost = Workflow(
    .powerOffHost,
    steps: [WorkflowStep("power-off-host", "Cut the power", items: WorkflowStep.target, [cutPower, noticed])])

  private static let cutPower = Stage(
    name: "cut-power", title: "cutting the power",
    isDone: { state, item in state.succeeded(item: item.name, stage: "cut-power") },
    act: { state, item in
      state.host(of: item).map { .task(TaskRequest(.cutPower, on: .host(ObjectReference($0)))) } ?? .done
    })

  private static let noticed = Stage(
    name: "noticed", title: "waiting until the site notices",
    isDone: { state, item in
      guard let host = state.host(of: item) else { return true }
      return host.status.phase != .ready || host.status.lastSeen ?? .zero > state.lastEnd()
    }, act: { _, _ in .blocked(.waiting("waiting until the site notices")) })
}
