import EaselModel
import EaselSiteAPI

let upgradeSiteCommand = CommandDefinition(
  name: "site", summary: "Upgrade Easel itself and its agents, to a release in the site's content",
  discussion:
    "The engine tries the release as soon as no operation runs. If that does not come up healthy, the earlier release returns with\n"
    + "its store. Clusters keep running. Interrupting this command does not stop the upgrade.",
  options: [
    .value(
      "version", "VERSION", "Such as 1.0.0 (default: the newest in the content)",
      field: FormField("Release of Easel", example: "1.0.0")), yesOption, dryRunOption,
  ]
) { invocation in
  let wanted = try invocation.value("version").map { try ReleaseNumber(option: "version", $0) }
  let site = invocation.site
  let release = try site.send(UpgradeSite(version: wanted, isDryRun: true))
  let running = try site.send(GetSiteRelease()).running?.description ?? ""
  Terminal.out("Upgrade the site from Easel \(running) to \(release), and then its agents.")
  if invocation.has("dry-run") { return }
  try invocation.confirmChange("Start it?")
  try site.send(UpgradeSite(version: release, isDryRun: false))
  var said: Bool?
  while case let state = try site.send(GetSiteRelease()), state.next == release {
    if said != state.isInTrial {
      Terminal.out(state.isInTrial ? "trying it ..." : "waiting until no operation runs ...")
    }
    said = state.isInTrial
    pause(milliseconds: 500)
  }
  let result = try site.send(GetSiteRelease())
  guard result.running ?? release >= release else {
    throw EaselError(
      .failed, .upgradeFailed,
      "Easel \(release) was rolled back: \(result.failure?.reason ?? "another upgrade has replaced it")",
      advice: "the site runs \(running), with its store as it was before")
  }
  Terminal.out("the site runs Easel \(release); its agents follow: \(site.program) get hosts -o wide")
}
