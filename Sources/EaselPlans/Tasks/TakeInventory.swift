package import EaselModel

extension TaskVerb {
  /// Ask the environment for everything that carries the cluster's name. It fails while something is left.
  package static let takeInventory = TaskVerb("take-inventory")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let takeInventory = TaskDefinition(
    .takeInventory, words: "check that nothing is left of", impact: .none, isReadOnly: true, timeLimitSeconds: 300,
    succeeded: { _, site in
      site.event(
        "NothingLeft", "nothing is left of the cluster's machines and networks")
    })
}
