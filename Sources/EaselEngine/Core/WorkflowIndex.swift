package import EaselModel

/// The workflows' words for readers outside the engine: which steps there are, and what they are called.
package enum WorkflowIndex {
  package static let verbs = Set(workflows.map(\.verb))

  /// Whether a cluster can do something: that depends on where its machines come from.
  package static func has(_ verb: Operation.Verb, for cluster: Cluster) -> Bool {
    Platforms.of(cluster).workflow(verb) != nil
  }

  /// What an operation cannot take back, in sentences.
  package static func permanent(_ operation: Operation, _ cluster: Cluster?, in site: SiteSnapshot) -> [String] {
    Platforms.of(cluster).workflow(operation.spec.verb)?.permanent(operation, cluster, site) ?? []
  }

  /// Whether an abort sets the definition to what stands, and whether it cleans hosts that have not joined.
  package static func abort(of verb: Operation.Verb) -> (settlesDefinition: Bool, cleansHosts: Bool) {
    let changes = Workflow.of(verb)?.changes ?? .nothing
    return (changes != .nothing, changes == .members)
  }

  /// The names and titles of a workflow's steps, in order.
  package static func steps(of verb: Operation.Verb) -> [(name: String, title: String)] {
    Workflow.of(verb)?.steps.map { ($0.name, $0.title) } ?? []
  }

  /// The names of the stages that an item of a step goes through, in order; empty of a step that is not known.
  package static func stages(of step: String) -> [String] { stages[step] ?? [] }

  /// Of all platforms.
  private static let workflows = Platforms.all.flatMap { $0.workflows }
  private static let aborts = Platforms.all.map { $0.abort }

  private static let stages: [String: [String]] = {
    Dictionary(
      (workflows + aborts).flatMap(\.steps).map { ($0.name, $0.stages.map(\.name)) },
      uniquingKeysWith: { first, _ in first })
  }()

  /// What is left out when an item of a step that has stopped at a stage is skipped; nil where what follows builds on it.
  package static func skip(_ step: String, stage: String, of verb: Operation.Verb) -> Skip? {
    if stage == Operation.Gate.health.rawValue, let means = RollingGates.healthSkip.means {
      return Skip(doing: RollingGates.healthTitle, means: means, leavesItem: false)
    }
    let steps = (workflows.filter { $0.verb == verb } + aborts).flatMap(\.steps)
    guard let stage = steps.first(where: { $0.name == step })?.stages.first(where: { $0.name == stage }),
      let means = stage.skip.means
    else { return nil }
    var leavesItem = false
    if case .item = stage.skip { leavesItem = true }
    return Skip(doing: stage.title, means: means, leavesItem: leavesItem)
  }

  /// What can be left out at the operator's word.
  package struct Skip: Sendable, Hashable {
    /// A gerund: `draining`.
    package var doing: String
    /// What that means, as a clause.
    package var means: String
    /// The rest of the step is left out for the item as well.
    package var leavesItem: Bool
  }

  /// The titles of all steps that have a stage of that name.
  package static let titlesByStage: [String: [String]] = {
    var result: [String: [String]] = ["mint-join-secrets": ["Join secrets are missing or about to expire"]]
    result[Operation.Gate.health.rawValue] = ["Check the cluster before the next node"]
    for workflow in workflows {
      for step in workflow.steps {
        for stage in step.stages where result[stage.name]?.contains(step.title) != true {
          result[stage.name, default: []].append(step.title)
        }
      }
    }
    return result
  }()
}
