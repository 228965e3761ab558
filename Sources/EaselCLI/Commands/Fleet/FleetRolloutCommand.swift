import EaselContent
import EaselFleet
import EaselModel
import EaselSiteAPI

let fleetRolloutCommand = CommandDefinition(
  name: "rollout", summary: "Bring a Kubernetes version, an image or a profile to sites, in waves",
  discussion:
    "Each sync at headquarters releases the next wave when the last one has reported healthy. --max-failures alone changes the budget\n"
    + "of the current rollout, which lets a stopped one continue.",
  options: [
    .value("version", "VERSION", "v1.36.1, or v1.36 for the newest in the fleet's content, otherwise upstream"),
    .value("image", "NAME@NUMBER", "For boxes: an image in the fleet's content"),
    .value("profile", "NAME@VERSION", "A profile in the fleet's repository"),
    selectorOption("Only the sites with these labels, such as region=south"),
    .value("waves", "1,10%,100%", "How many sites have the order after each wave (default 1,10%,100%)"),
    .value("max-failures", "N", "How many sites may fail before it stops (default 0)"),
    .flag("abort", "End the rollout; sites that have the order keep it"), yesOption,
    dryRunOption,
  ]
) { invocation in
  let (actions, budget) = (
    ["version", "image", "profile", "abort"].filter(invocation.has), try invocation.integer("max-failures")
  )
  guard actions.count == 1 || actions.isEmpty && budget != nil else {
    throw invocation.usage("give one of --version, --image, --profile and --abort")
  }
  try invocation.atHeadquarters(publishes: !invocation.has("dry-run")) { session in
    let target =
      try invocation.value("version").map { try session.target(version: VersionWish($0)) }
      ?? invocation.value("image").map(session.target(image:))
      ?? invocation.value("profile").map(session.target(profile:))
    guard let target else {
      if invocation.has("dry-run") { throw invocation.usage("--dry-run needs --version, --image or --profile") }
      if invocation.has("abort") {
        try invocation.confirmFleetChange("End the rollout? Sites that have the order keep it.")
      }
      try session.changeRollout(maxFailures: invocation.has("abort") ? nil : budget)
      return Terminal.out(
        RolloutStatus(of: session.view, now: .wallClock()).map { "rollout of \($0.summary)" } ?? "the rollout has ended"
      )
    }
    let plan = try session.plan(
      target, for: invocation.selector, steps: invocation.value("waves") ?? "1,10%,100%", maxFailures: budget ?? 0)
    Terminal.out(lines(of: plan).joined(separator: "\n"))
    if invocation.has("dry-run") { return }
    try invocation.confirmFleetChange("Sign and start it?")
    if !plan.downloads.isEmpty {
      var selection = ContentSelection(versions: plan.downloads)
      selection.architectures = plan.architectures
      Terminal.out(try invocation.site.send(PullContent(selection, folder: session.fleet.contentFolder)).summary)
    }
    try session.start(plan.rollout)
  }
}

private func lines(of plan: RolloutPlan) -> [String] {
  let rollout = plan.rollout
  var lines = ["Roll \(rollout.target) out to \(siteCount(rollout.waves.joined().count)):"]
  lines += rollout.waves.enumerated().map { "  wave \($0 + 1), \(siteCount($1.count)): \(abridged($1, limit: 4))" }
  if !plan.unchanged.isEmpty { lines.append("  nothing to change at \(abridged(plan.unchanged, limit: 4))") }
  if !plan.downloads.isEmpty {
    lines.append("First \(abridged(plan.downloads)) is downloaded into the fleet's content.")
  }
  return lines + [
    "A wave starts when the one before has reported healthy.",
    rollout.maxFailures == 0
      ? "It stops at the first site that fails."
      : "It stops when the failures exceed \(siteCount(rollout.maxFailures)).",
  ]
}
