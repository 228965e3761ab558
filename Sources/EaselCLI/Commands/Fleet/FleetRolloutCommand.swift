import EaselContent
import EaselFleet
import EaselModel
import EaselSiteAPI

let waveOptions: [OptionDefinition] = [
  .value(
    "waves", "1,10%,100%", "Go in waves: how many sites have the order after each (a rollout's default is 1,10%,100%)",
    field: FormField("Waves", example: "1,10%,100%")),
  .value(
    "soak", "TIME", "How long a wave must stay healthy before the next one, such as 2h",
    field: FormField("Wait between waves", example: "2h", empty: "no wait")),
  .value(
    "max-failures", "N", "How many sites may fail before it stops (default 0)",
    field: FormField("Failures allowed", example: "2")),
]

let fleetRolloutCommand = CommandDefinition(
  name: "rollout", summary: "Bring a version, an image, a profile, a release of Easel or any change to sites, in waves",
  discussion:
    "Each sync at headquarters releases the next wave when the last one has reported healthy. --max-failures alone changes the budget\n"
    + "of the current rollout, which lets a stopped one continue.",
  options: [
    .value(
      "version", "VERSION", "v1.36.1, or v1.36 for the newest in the fleet's content, otherwise upstream",
      field: FormField("Kubernetes", example: "v1.36", source: .versions)),
    .value(
      "image", "NAME@NUMBER", "For boxes: an image in the fleet's content",
      field: FormField("System image", example: "shop-os@2", source: .images)),
    .value(
      "profile", "NAME@VERSION", "A profile in the fleet's repository",
      field: FormField("Profile", example: "shop@1.1.0")),
    .value(
      "easel", "VERSION", "A release of Easel in the fleet's content",
      field: FormField("Release of Easel", example: "1.1.0")),
    .flag(
      "changes", "The commits in this clone that are not published yet; they become one commit",
      field: FormField("Unpublished commits")),
    selectorOption("Only the sites with these labels, such as region=south (default: all sites)"),
  ] + waveOptions + [
    .flag("abort", "End the rollout; sites that have the order keep it", field: FormField("End the rollout")),
    yesOption, dryRunOption,
  ]
) { invocation in
  let actions = ["version", "image", "profile", "easel", "changes", "abort"].filter(invocation.has)
  let budget = try invocation.integer("max-failures")
  guard actions.count == 1 || actions.isEmpty && budget != nil else {
    // Each form of the console has only some of these options.
    guard Terminal.embedded == nil else { throw invocation.usage("fill in what to roll out, and only one such field") }
    throw invocation.usage("give one of --version, --image, --profile, --easel, --changes and --abort")
  }
  if invocation.has("changes"), invocation.has("selector") {
    throw invocation.usage("--changes reaches the sites that read the changed files, and takes no --selector")
  }
  let options = try invocation.rolloutOptions
  try invocation.atHeadquarters(publishes: !invocation.has("dry-run")) { session in
    if invocation.has("changes") {
      let start = { try invocation.start(session.planChanges(options), in: session) }
      return try invocation.has("dry-run") ? start() : session.awaitingConfirmation(start)
    }
    let target =
      try invocation.value("version").map { try session.target(version: VersionWish($0)) }
      ?? invocation.value("image").map(session.target(image:))
      ?? invocation.value("profile").map(session.target(profile:))
      ?? invocation.value("easel").map { try session.target(easel: ReleaseNumber(option: "easel", $0)) }
    if let target { return try invocation.start(session.plan(target, for: invocation.selector, options), in: session) }
    if invocation.has("dry-run") { throw invocation.usage("--dry-run needs something to roll out") }
    if invocation.has("abort") {
      try invocation.confirmChange("End the rollout? Sites that have the order keep it.")
    } else if Terminal.embedded != nil, let old = session.view.rollout?.maxFailures, let budget {
      try invocation.confirmChange("Allow \(budget) failures instead of \(old)? That can release the next wave.")
    }
    try session.changeRollout(maxFailures: invocation.has("abort") ? nil : budget)
    Terminal.out(
      RolloutStatus(of: session.view, now: .wallClock()).map { "rollout of \($0.summary)" } ?? "the rollout has ended")
  }
}

extension Invocation {
  fileprivate var rolloutOptions: Rollout.Options {
    get throws {
      var options = Rollout.Options()
      options.steps = value("waves") ?? options.steps
      options.maxFailures = try integer("max-failures") ?? 0
      options.soakSeconds = try duration("soak")
      return options
    }
  }

  fileprivate func start(_ plan: RolloutPlan, in session: FleetSession) throws {
    Terminal.print(plan.page(in: session.view, now: .wallClock()))
    if has("dry-run") { return }
    try confirmChange("Sign and start it?")
    if !plan.downloads.isEmpty {
      var selection = ContentSelection(versions: plan.downloads)
      selection.architectures = plan.architectures
      Terminal.out(try site.send(PullContent(selection, folder: session.fleet.contentFolder)).summary)
    }
    try session.start(plan.rollout)
  }

  /// Publishes what the work commits, at once or with `--waves` as a rollout. Otherwise it takes that commit back.
  ///
  /// - Parameter work: returns what it has done.
  func orderInWaves(confirms: Bool = false, _ work: (FleetSession) throws -> String) throws {
    guard has("waves") || !has("soak") && !has("max-failures") else {
      throw usage("--soak and --max-failures need --waves")
    }
    let options = try rolloutOptions
    try atHeadquarters { session in
      let done = try session.takingBackOnFailure {
        let done = try work(session)
        try session.awaitingConfirmation {
          if has("waves") {
            try start(session.planChanges(options), in: session)
          } else if confirms, case let plan = try session.plan(),
            plan.outcomes.contains(where: { $0.result != .unchanged })
          {
            Terminal.print(plan.page(limit: 8))
            try confirmChange("Order that?")
          }
        }
        return done
      }
      Terminal.out(done)
    }
  }
}
