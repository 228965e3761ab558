internal import EaselModel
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
    Shortcut("fleet.sync", "r", tr("Sync with the git host"), hint: tr("sync"), on: "fleet", "fleet sync"),
    Shortcut("fleet.stick", nil, tr("Sync with a stick"), on: "fleet", "fleet sync --stick DIR --selector LABELS"),
    Shortcut(
      "fleet.rollout", "u", tr("Roll out a version, an image or a profile"), hint: tr("roll out"), on: "fleet",
      "fleet rollout --version VERSION --image NAME --profile NAME --selector LABELS --waves STEPS --max-failures N"),
    Shortcut(
      "fleet.budget", nil, tr("Allow more failures in the rollout"), on: "fleet", "fleet rollout --max-failures N"),
    Shortcut("fleet.abort", "A", tr("End the rollout"), on: "fleet", "fleet rollout --abort"),
    Shortcut(
      "membership.edit", "e", tr("Change its labels or its ssh address"), on: "fleet report",
      "fleet set {name} --label LABELS --ssh URL"),
    Shortcut("membership.remove", "D", tr("Remove it from the fleet"), on: "fleet report", "fleet remove {name}"),
    // At a site.
    Shortcut(
      "site.fleet-join", nil, tr("Join a fleet"), on: "settings", "fleet join URL --name NAME --id ID --stick DIR"),
    Shortcut("site.fleet", nil, tr("Show the fleet's order"), on: "settings", as: .viewer, "fleet status"),
    Shortcut(
      "site.fleet-sync", nil, tr("Sync with the fleet"), on: "settings", as: .operator, "fleet sync --stick DIR"),
    Shortcut(
      "site.fleet-mode", nil, tr("Follow, approve or hold the fleet's orders"), on: "settings", "fleet mode MODE"),
    Shortcut(
      "site.fleet-approve", nil, tr("Approve the fleet's order"), on: "settings", as: .operator, "fleet approve"),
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
