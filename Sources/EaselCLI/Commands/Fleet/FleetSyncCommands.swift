import EaselFiles
import EaselFleet
import EaselModel
import EaselSiteAPI

let fleetSyncCommand = CommandDefinition(
  name: "sync", summary: "Exchange orders and reports, with the git host or a stick",
  discussion:
    "At headquarters it also publishes your commits, and releases the next wave of a rollout. A site's engine syncs automatically.",
  options: [
    stickOption,
    selectorOption("At headquarters: the sites whose content the stick gets (default: all that only a stick reaches)"),
    .flag(
      "overwrite", "At headquarters: replace a forged commit at the git host with this clone's branch",
      field: FormField("Replace a forged commit")),
    .flag(
      "allow-plain-urls", "At headquarters: publish addresses that look as if they contain a secret",
      field: FormField("Publish plain addresses")),
    .value(
      "sign", "COMMIT", "At headquarters: sign the unsigned commit at the git host, such as a merged pull request",
      field: FormField("Commit to sign", example: "4be81c0")),
  ]
) { invocation in
  let (stick, round) = (invocation.value("stick").map(OperatorFile.normalized), try invocation.selector)
  if round != nil, stick == nil { throw invocation.usage("--selector needs --stick") }
  guard
    try invocation.fleet != nil || round != nil
      || ["overwrite", "sign", "allow-plain-urls"].contains(where: invocation.has)
  else {
    return try invocation.show(invocation.site.send(SyncFleet(stick: stick)))
  }
  try invocation.atHeadquarters(publishes: false) { session in
    try invocation.value("sign").map(session.sign)
    try session.sync(stick: stick, round: round, overwrites: invocation.has("overwrite"))
    Terminal.out("new reports: \(session.newReports)")
    if case let forged = session.view.sites.filter({ $0.rejection != nil }), !forged.isEmpty {
      Terminal.err("warning: ignored a forged report for \(abridged(forged.map(\.name)))")
    }
    if let rollout = RolloutStatus(of: session.view, now: .wallClock()) {
      Terminal.out("rollout of \(rollout.summary)")
    }
  }
}

let fleetResolveCommand = CommandDefinition(
  name: "resolve", summary: "Decide about a site that differs from its order",
  discussion:
    "What the site keeps stays until an order changes the same field. A cluster that exists only at the site is never deleted.",
  arguments: [
    ArgumentDefinition(
      name: "SITE", help: "At headquarters: the site's name", required: false,
      field: FormField("Site", example: "shop-17", source: .fleetSites))
  ],
  options: [
    .value(
      "keep", "SIDE", "Whose definitions stay: the site's or the fleet's",
      choices: Member.Decision.Side.allCases.map(\.rawValue),
      field: FormField(
        "Keep", names: ["site": "What the site has", "fleet": "What the fleet has ordered"], isRequired: true)),
    yesOption,
  ]
) { invocation in
  guard let side = invocation.value("keep").flatMap(Member.Decision.Side.init) else {
    throw invocation.usage("give --keep site, or --keep fleet")
  }
  func confirmed(_ order: Membership.Order?) throws -> String {
    guard let order, let digest = order.differencesDigest else {
      throw EaselError(.refused, .notApplicable, "at its last sync, the site did not differ from its order")
    }
    for line in order.differences.prefix(100) { Terminal.out(line.oneLine(1000)) }
    try invocation.confirmChange(
      side == .site ? "Keep what the site has?" : "Change the site to what the fleet has?")
    return digest
  }
  guard let name = invocation.argument(0) else {
    if try invocation.fleet != nil { throw invocation.usage("\(invocation.path) needs SITE at headquarters") }
    let digest = try confirmed(invocation.snapshot.requireMembership().status.order)
    return try invocation.show(
      invocation.site.send(ResolveDifferences(digest: digest, keepsSite: side == .site)), fails: false)
  }
  try invocation.atHeadquarters { session in
    let report = session.fleet.report(of: try session.view.site(name))
    _ = try confirmed(report?.order)
    try report.map { try session.resolve($0, keep: side) }
    Terminal.out("\(name) follows this decision at its next sync")
  }
}
