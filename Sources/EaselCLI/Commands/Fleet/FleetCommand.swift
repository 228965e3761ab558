import EaselFiles
import EaselFleet
import EaselModel

let fleetCommand = CommandDefinition(
  name: "fleet", summary: "Manage many sites through one git repository, or by stick",
  discussion:
    "At headquarters, give the clone of the repository with --fleet DIR, or work in it. Without one, the verbs act on this site.",
  subcommands: [
    fleetInitCommand, fleetJoinCommand, fleetAcceptCommand, fleetSyncCommand, fleetStatusCommand, fleetRolloutCommand,
    fleetResolveCommand,
    fleetApproveCommand, fleetModeCommand, fleetSetCommand, fleetSealCommand, fleetDeleteCommand, fleetRemoveCommand,
    fleetLeaveCommand,
  ])

let fleetSiteArgument = ArgumentDefinition(name: "SITE", help: "The site's name in the fleet")
let stickOption = OptionDefinition.value("stick", "DIR", "The folder at which a stick is mounted", completes: .newFiles)

func selectorOption(_ help: String) -> OptionDefinition { .value("selector", "KEY=VALUE", help, short: "l") }

extension Invocation {
  /// The fleet of `--fleet`, or the one in the current folder; nil at a site.
  var fleet: Fleet? {
    get throws {
      let isHere = site.arguments.isEmpty && Terminal.embedded == nil && Fleet.isOne(".")
      return try (site.fleet ?? (isHere ? "" : nil)).map {
        try Fleet($0, isInteractive: Terminal.embedded == nil && Terminal.canAsk)
      }
    }
  }

  var selector: LabelSelector? {
    get throws {
      try value("selector").map { text in
        guard let selector = LabelSelector(text) else {
          throw usage(
            "--selector takes zone=a, zone!=a, zone in (a,b), zone notin (a,b), zone or !zone, not \"\(text)\"")
        }
        return selector
      }
    }
  }

  /// Fetches, does the work, and says what has happened. It ends with the status 1 if the git host or a stick had a problem.
  func atHeadquarters(publishes: Bool = true, _ work: (FleetSession) throws -> Void) throws {
    guard let fleet = try fleet else {
      throw usage("\(path) is for headquarters: give the fleet's folder with --fleet DIR")
    }
    try Terminal.requireWritable()
    let session = try FleetSession(fleet)
    defer {
      session.notes.forEach(say)
      warn(session.problems.map { $0.addressed(to: site.program) })
    }
    try work(session)
    if publishes { try session.finish() }
    if !session.problems.isEmpty { throw Ending(status: 1) }
  }

  /// Asks, unless `--yes` was given.
  func confirmFleetChange(_ question: String, typing names: [String] = []) throws {
    if has("yes") { return }
    guard Terminal.canAsk else {
      throw EaselError(.usage, .notConfirmed, "there is no terminal to ask for confirmation", advice: "give --yes")
    }
    try confirm(question, typing: names)
  }
}
