package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let factoryResetHost = Operation.Verb("factory-reset-host")
}

extension Workflow {
  /// For a free box. It loses its identity too, so the site forgets it.
  static let factoryResetHost = Workflow(
    .factoryResetHost,
    permanent: { operation, _, _ in
      [
        "all data on \(operation.spec.target.name) is lost, with its network settings and password; it needs a new invitation"
      ]
    },
    steps: [
      WorkflowStep(
        "factory-reset", "Erase the box", items: WorkflowStep.target,
        [
          Stage(
            name: "factory-reset", title: "erasing the box",
            isDone: { state, item in state.succeeded(item: item.name, stage: "factory-reset") },
            gate: { state, item in state.mustAnswer(item, "erase") },
            act: { state, item in
              state.host(of: item).map { .task(TaskRequest(.factoryReset, on: .freeHost($0))) } ?? .done
            })
        ]),
      .forgetHost,
    ])
}
