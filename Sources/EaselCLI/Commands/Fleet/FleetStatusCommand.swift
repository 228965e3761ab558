import EaselFleet
import EaselModel
import EaselSiteAPI

private struct FleetStatus: Encodable {
  let kind = "FleetStatus"
  let name: String, id: String
  let simulated: Bool
  let syncedAt: Timestamp?
  let problems: [String]
  let findings: [FindingGroup]
  let rollout: RolloutStatus?
  let sites: [SiteStatus]
}

let fleetStatusCommand = CommandDefinition(
  name: "status", summary: "Show the fleet's sites, the last report of one, or this site's order",
  discussion: "It shows what the last sync has brought, and contacts nobody.",
  arguments: [
    ArgumentDefinition(
      name: "SITE", help: "At headquarters: the site whose report to show", required: false,
      field: FormField("Site", example: "shop-17", source: .fleetSites))
  ],
  options: [
    selectorOption("Only the sites with these labels"),
    .flag("all", "List all sites, not only the 20 most urgent", field: FormField("List all sites")),
  ], formats: OutputFormat.structures
) { invocation in
  guard let fleet = try invocation.fleet else {
    guard invocation.arguments.isEmpty else {
      throw invocation.usage("only headquarters sees other sites: give --fleet DIR")
    }
    return try invocation.show(invocation.snapshot.requireMembership(), fails: false)
  }
  let (view, now, selector) = (try fleet.view(), Timestamp.wallClock(), try invocation.selector)
  if let site = try invocation.argument(0).map(view.site) {
    let report = fleet.report(of: site)
    return try invocation.print(report) { Terminal.print(ReportPage(site, report, view.settings, now: now)) }
  }
  let sites = view.statuses(at: now).filter { selector?.matches($0.labels) ?? true }
  let status = FleetStatus(
    name: view.settings.name, id: view.id, simulated: view.settings.simulated == true, syncedAt: view.syncedAt,
    problems: view.problems,
    findings: FindingGroup.all(of: sites), rollout: RolloutStatus(of: view, now: now), sites: sites)
  try invocation.print(status) {
    let counts = SiteStatus.counts(of: sites).map { ", \($1) \($0.rawValue.lowercased())" }.joined()
    var lines = [
      "Fleet \(status.name)\(status.simulated ? " (simulated)" : ""), id \(view.id), "
        + (view.syncedAt.map { "synced \(now.seconds(since: $0).asDuration) ago" } ?? "never synced"),
      siteCount(sites.count) + counts,
    ]
    lines +=
      view.problems.map { "Problem: \($0)" } + [status.rollout.map { "Rollout of \($0.summary)" }].compactMap(\.self)
    if view.isUnpublished { lines.append("This clone has commits that are not published; easel fleet sync does that.") }
    lines += status.findings.map { "  \($0.text) (\(abridged($0.sites, limit: 3)))" }
    var table = Table(["NAME", "HEALTH", "ORDER", "VERSION", "EASEL", "AGE", "LABELS", "FINDINGS"])
    table.rows = sites.prefix(invocation.has("all") ? .max : 20).map {
      [
        $0.name, $0.health.rawValue, $0.order, $0.versions.joined(separator: ","), $0.easel?.description ?? "",
        $0.age(at: now), $0.labelText,
        $0.causeText,
      ].map { $0.isEmpty ? "-" : $0 }
    }
    if !sites.isEmpty { lines += ["", table.text()] }
    if table.rows.count < sites.count { lines.append("--all lists the other \(sites.count - table.rows.count).") }
    Terminal.out(lines.joined(separator: "\n"))
  }
}
