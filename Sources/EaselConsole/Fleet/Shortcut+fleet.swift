internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

extension Shortcut {
  static let fleet = [
    // At headquarters.
    Shortcut(
      "membership.accept", "c", tr("Accept it"), hint: tr("accept"), on: "fleet report",
      "fleet accept {name} --fingerprint KEY --label LABELS --ssh URL"),
    Shortcut(
      "membership.resolve", "=", tr("Decide about its local changes"), hint: tr("decide"), on: "fleet report",
      "fleet resolve {name} --keep SIDE"),
    Shortcut("fleet.stick", nil, tr("Sync with a stick"), on: "fleet", "fleet sync --stick DIR --selector LABELS"),
    Shortcut(
      "fleet.rollout", "u", tr("Roll out a version, an image or a profile"), hint: tr("roll out"), on: "fleet",
      "fleet rollout --version VERSION --image NAME --profile NAME --selector LABELS --waves STEPS --soak TIME --max-failures N"
    ),
    Shortcut(
      "fleet.rollout-easel", nil, tr("Roll out a release of Easel"), on: "fleet",
      "fleet rollout --easel VERSION --selector LABELS --waves STEPS --soak TIME --max-failures N"),
    Shortcut(
      "fleet.rollout-changes", nil, tr("Roll out the unpublished commits"), on: "fleet",
      "fleet rollout --changes --waves STEPS --soak TIME --max-failures N"),
    Shortcut("fleet.plan", nil, tr("Show what a sync would change"), on: "fleet", "fleet plan"),
    Shortcut(
      "fleet.invite", nil, tr("Invite a list of new sites"), on: "fleet", "fleet invite --file FILE --to DIR"),
    Shortcut("fleet.notify", nil, tr("Choose who is notified"), on: "fleet", "fleet notify --to RECEIVER"),
    Shortcut(
      "membership.retry", nil, tr("Order it to retry what has stopped"), on: "fleet report",
      "fleet retry {name}"),
    Shortcut(
      "membership.skip", nil, tr("Order it to skip the stopped step"), on: "fleet report",
      "fleet skip {name} --operation NAME --item NAME"),
    Shortcut(
      "membership.abort", nil, tr("Order it to abort an operation"), on: "fleet report",
      "fleet abort {name} --operation NAME"),
    Shortcut(
      "membership.cancel", nil, tr("Order it to call off a change that has touched no node"), on: "fleet report",
      "fleet cancel {name} --operation NAME"),
    Shortcut(
      "membership.repair", nil, tr("Order a repair"), on: "fleet report", "fleet repair {name} --cluster NAME"),
    Shortcut(
      "membership.backup", nil, tr("Order a backup"), on: "fleet report", "fleet backup {name} --cluster NAME"),
    Shortcut(
      "membership.unpin", nil, tr("Let its groups decide a field"), on: "fleet report",
      "fleet unpin {name} --field PATH"),
    Shortcut(
      "fleet.budget", nil, tr("Allow more failures in the rollout"), on: "fleet", "fleet rollout --max-failures N"),
    Shortcut("fleet.abort", "A", tr("End the rollout"), on: "fleet", "fleet rollout --abort"),
    Shortcut(
      "membership.edit", "e", tr("Change its labels or its ssh address"), on: "fleet report",
      "fleet set {name} --label LABELS --ssh URL"),
    Shortcut("membership.remove", "D", tr("Remove it from the fleet"), on: "fleet report", "fleet remove {name}"),
    // At a site.
    Shortcut(
      "site.fleet-join", nil, tr("Join a fleet"), on: "settings",
      "fleet join URL --name NAME --id ID --invitation FILE --stick DIR"),
    Shortcut("site.fleet", nil, tr("Show the fleet's order"), on: "settings", sends: GetSnapshot.self, "fleet status"),
    Shortcut(
      "site.fleet-sync", nil, tr("Sync with the fleet"), on: "settings", sends: SyncFleet.self, "fleet sync --stick DIR"
    ),
    Shortcut(
      "site.fleet-mode", nil, tr("Follow, approve or hold the fleet's orders"), on: "settings", "fleet mode MODE"),
    Shortcut(
      "site.fleet-approve", nil, tr("Approve the fleet's order"), on: "settings", sends: ApproveOrder.self,
      "fleet approve"),
    Shortcut(
      "site.fleet-resolve", nil, tr("Decide about differences from the fleet's order"), on: "settings",
      "fleet resolve --keep SIDE"),
  ]
}

extension Membership {
  /// What a person at the site does next.
  var nextAction: ActionID {
    [.needsApproval: "site.fleet-approve", .diverged: "site.fleet-resolve"][status.order.state] ?? "site.fleet"
  }
}
