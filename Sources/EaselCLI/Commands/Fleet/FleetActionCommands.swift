import EaselFleet
import EaselModel

private let summaries: [Action.Verb: String] = [
  .retry: "Order sites to retry what has stopped", .skip: "Order sites to skip a stopped step",
  .abort: "Order sites to abort an operation", .cancel: "Order sites to call off a change that has touched no node",
  .repair: "Order sites to repair their clusters", .backup: "Order sites to back up their clusters",
]

let fleetActionCommands = Action.Verb.allCases.map { verb in
  let isAboutOperation = ![.repair, .backup].contains(verb)
  return CommandDefinition(
    name: verb.rawValue, summary: summaries[verb] ?? "",
    discussion:
      "A site does it once, at its next sync, unless the order has expired by then. Its report has the result.",
    arguments: [fleetSitesArgument],
    options: siteChoiceOptions + [
      .value("cluster", "NAME", "Only this cluster", field: FormField("Cluster", example: "edge"))
    ]
      + (isAboutOperation
        ? [.value("operation", "NAME", "Only this operation", field: FormField("Operation", example: "upgrade-edge-2"))]
        : [])
      + (verb == .skip
        ? [
          .value(
            "item", "NAME", "If several have stopped: the machine or host",
            field: FormField("Machine or host", example: "edge-workers-1"))
        ] : [])
      + [
        .value(
          "expires", "TIME", "How long the order counts, such as 2h (default 1d; by stick, the fleet's stickDays)",
          field: FormField("Expires after", example: "2h")),
        yesOption, dryRunOption,
      ]
  ) { try order(verb, $0) }
}

private func order(_ verb: Action.Verb, _ invocation: Invocation) throws {
  var request = ActionRequest(verb)
  request.cluster = invocation.value("cluster")
  request.operation = invocation.value("operation")
  request.item = invocation.value("item")
  request.validSeconds = try invocation.duration("expires").map(Double.init)
  try invocation.atHeadquarters(publishes: !invocation.has("dry-run")) { session in
    var actions: [String: [Action]] = [:]
    var omitted: [EaselError] = []
    for site in try invocation.chosenSites(invocation.arguments, in: session.view) {
      do { actions[site.name] = try session.actions(request, at: site) } catch let error as EaselError {
        // Among the sites of a selector, many have nothing to retry.
        if invocation.arguments.contains(site.name) { throw error }
        omitted.append(error)
      }
    }
    if actions.isEmpty, let reason = omitted.first { throw reason }
    let lines = actions.flatMap { site, own in own.map { "\(site): \($0.title)" } }.sorted()
    lines.prefix(50).forEach(Terminal.out)
    if lines.count > 50 { Terminal.out("and \(lines.count - 50) more") }
    if !omitted.isEmpty { Terminal.out("left out: \(abridged(omitted.map(\.message), limit: 3))") }
    if invocation.has("dry-run") { return }
    if [.skip, .abort, .cancel, .repair].contains(verb) { try invocation.confirmChange("Order that?") }
    try session.order(actions)
  }
}
