package import EaselModel
internal import EaselSimulation
internal import EaselSiteAPI

/// Changes that are planned and submitted together, in one transaction.
package struct ChangeSet: Sendable {
  package var intents: [Intent]
  /// The file with the changes, as given by the user.
  package var file: String?
  /// The values of masked variables, by cluster and variable.
  var secrets: [String: [String: Secret]] = [:]
  /// Adds the position in the file to the error of an intent.
  package var placing: @Sendable (Int, EaselError) -> EaselError = { $1 }

  package init(_ intents: [Intent]) { self.intents = intents }
  init(_ intent: Intent) { self.init([intent]) }

  func plan(detailed: Bool) -> Request {
    .run(
      { environment in
        try locating(placing) { try environment.client.send(PlanChanges(Changes(intents), detailed: detailed)) }
      }, then: Reply.plans)
  }

  /// Takes the intents as the site has completed them, with imports in front.
  mutating func complete(_ all: [Intent]) {
    placing = { [placing, added = all.count - intents.count] in $0 < added ? $1 : placing($0 - added, $1) }
    intents = all
  }

  /// The change, if there is exactly one.
  var only: Intent? { intents.count == 1 ? intents.first : nil }

  /// The names to type before the changes are confirmed, each once.
  func namesToType(for plans: [PlanPreview]) -> [String] {
    var names: [String] = []
    for (index, intent) in intents.enumerated() {
      let name = plans.indices.contains(index) ? plans[index].nameToType(for: intent) : intent.nameToType
      if let name, !names.contains(name) { names.append(name) }
    }
    return names
  }
}
