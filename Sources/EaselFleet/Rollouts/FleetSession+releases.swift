import EaselContent
import EaselModel
import EaselPlans

/// Rollouts of Easel itself.
extension FleetSession {
  package func target(easel release: ReleaseNumber) throws -> Rollout.Target {
    guard view.settings.simulated == true || content?.index.easelReleases.contains(release) == true else {
      throw EaselError(
        .notFound, .versionNotFound, "the fleet's content has no Easel \(release)",
        advice: "add its content folder: easel content add DIR --to \(fleet.contentFolder)")
    }
    var target = Rollout.Target()
    target.easel = release
    return target
  }

  func plan(_ release: ReleaseNumber, for selected: [FleetSite], _ selector: LabelSelector?, _ options: Rollout.Options)
    throws -> RolloutPlan
  {
    let due = selected.filter { $0.report?.release.map { $0 < release } ?? true }
    let unable = due.filter { site in
      guard let report = fleet.report(of: site) else { return site.isInvited != true }
      return report.orderFormat == nil || report.isBox == true
    }.map(\.name)
    let sites = due.filter { !unable.contains($0.name) }
    guard !sites.isEmpty else {
      throw EaselError(
        .refused, .invalidRollout, "no selected site can upgrade itself to Easel \(release)",
        advice: unable.isEmpty
          ? "" : "boxes get Easel with their image, and release 0.2.0 needs its package: \(abridged(unable))")
    }
    var rollout = try Rollout(to: target(easel: release), for: sites, options, view.settings, now: .wallClock())
    rollout.selector = selector
    let names = Set(due.map(\.name))
    var plan = RolloutPlan(
      rollout: rollout, unchanged: selected.map(\.name).filter { !names.contains($0) }, unable: unable)
    if view.settings.contentURL == nil, view.settings.simulated != true,
      sites.contains(where: { $0.report?.byStick == false })
    {
      plan.warnings = [
        "fleet.yaml has no contentURL, so connected sites wait for a stick or for easel content add"
      ]
    }
    return plan
  }
}
