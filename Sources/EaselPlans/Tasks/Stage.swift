package import EaselModel

extension TaskVerb {
  /// Place the binaries and images of a version while the old one runs.
  package static let stage = TaskVerb("stage")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let stage = TaskDefinition(
    .stage, words: "stage binaries and images on", impact: .none, timeLimitSeconds: 900,
    simulation: Simulation((30, 10), parts: ["verify existing files", "place binaries", "import images"]),
    plan: Plan(title: { "stage \($0.version) on \($0.here)" }, steps: { try $0.stage() }),
    succeeded: { task, site in
      site.updateMachine { $0.status.preparedVersion = task.context?.version }
    })
}
