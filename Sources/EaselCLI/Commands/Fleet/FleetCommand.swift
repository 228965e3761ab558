import EaselFiles
import EaselFleet
import EaselModel

let fleetCommand = CommandDefinition(
  name: "fleet", summary: "Manage many sites through one git repository, or by stick",
  discussion:
    "At headquarters, give the clone of the repository with --fleet DIR, or work in it. Without one, the verbs act on this site.",
  subcommands: [
    fleetInitCommand, fleetJoinCommand, fleetAcceptCommand, fleetInviteCommand, fleetPlanCommand, fleetSyncCommand,
    fleetStatusCommand, fleetMetricsCommand, fleetNotifyCommand, fleetRolloutCommand, fleetResolveCommand,
    fleetApproveCommand, fleetModeCommand,
    fleetSetCommand,
    fleetUnpinCommand, fleetSealCommand, fleetSealURLCommand, fleetDeleteCommand, fleetRemoveCommand, fleetLeaveCommand,
  ] + fleetActionCommands)

let fleetSiteArgument = ArgumentDefinition(
  name: "SITE", help: "The site's name in the fleet", field: FormField("Site", example: "shop-17", source: .fleetSites))
let fleetSitesArgument = ArgumentDefinition(
  name: "SITE", help: "The sites", required: false, repeats: true,
  field: FormField("Sites", example: "shop-17", source: .fleetSites))
let siteChoiceOptions = [
  selectorOption("Also the sites with these labels"), .flag("all", "All sites", field: FormField("All sites")),
]
let stickOption = OptionDefinition.value(
  "stick", "DIR", "The folder at which a stick is mounted", completes: .newFiles,
  field: FormField("Stick", example: "/media/stick"))

func selectorOption(_ help: String) -> OptionDefinition {
  .value(
    "selector", "KEY=VALUE", help, short: "l",
    field: FormField("With the labels", example: "region=south", source: .labels))
}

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

  var headquarters: Fleet {
    get throws {
      guard let fleet = try fleet else {
        throw usage("\(path) is for headquarters: give the fleet's folder with --fleet DIR")
      }
      return fleet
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

  /// The selector, or for `--all` one that matches every site.
  var audience: LabelSelector? { get throws { try has("all") ? selector ?? .everything : selector } }

  /// The named sites, and the accepted ones of `--selector` or `--all`.
  func chosenSites(_ names: some Sequence<String>, in view: FleetView, mayBeEmpty: Bool = false) throws -> [FleetSite] {
    let (named, audience) = (Set(try names.map { try view.site($0).name }), try audience)
    let sites = view.sites.filter { named.contains($0.name) || $0.key != nil && audience?.matches($0.labels) == true }
    guard mayBeEmpty || !sites.isEmpty else { throw usage("no site is named or selected") }
    return sites
  }

  /// In seconds.
  func duration(_ option: String) throws -> Int? {
    try value(option).map { text in
      guard let seconds = TimeUnit.seconds(in: text), (1...1000 * 86_400).contains(seconds) else {
        throw usage("--\(option) takes a time from 1s to 1000d, such as 30m or 2h, not \"\(text)\"")
      }
      return seconds
    }
  }

  /// Fetches, does the work, and says what has happened. It ends with the status 1 if the git host or a stick had a problem.
  func atHeadquarters(publishes: Bool = true, _ work: (FleetSession) throws -> Void) throws {
    let fleet = try headquarters
    try Terminal.requireWritable()
    let session: FleetSession
    do { session = try FleetSession(fleet, waits: false) } catch let error as EaselError where error.is(.fleetBusy) {
      Terminal.err("waiting up to two minutes for another sync, or for a plan that is open in another window")
      session = try FleetSession(fleet)
    }
    session.allowsPlainURLs = has("allow-plain-urls")
    defer {
      session.notes.forEach(say)
      warn(session.problems.map { $0.addressed(to: site.program) })
    }
    try work(session)
    if publishes { try session.finish() }
    if !session.problems.isEmpty { throw Ending(status: 1) }
  }

  /// Asks, unless `--yes` was given.
  func confirmChange(_ question: String, typing names: [String] = []) throws {
    if has("yes") { return }
    guard Terminal.canAsk else {
      throw EaselError(.usage, .notConfirmed, "there is no terminal to ask for confirmation", advice: "give --yes")
    }
    try confirm(question, typing: names)
  }
}
