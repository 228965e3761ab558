import EaselEngine
import EaselModel

extension FleetView {
  /// In Prometheus's text format. Metrics and labels are added to, never renamed.
  package func metrics(at now: Timestamp) -> String {
    func seconds(_ time: Timestamp?) -> Int? { time.map { Int($0.milliseconds / 1000) } }
    let statuses = statuses(at: now)
    let rollout = RolloutStatus(of: self, now: now)
    var page = MetricsPage(commonLabel: ("fleet", settings.name))
    page.gauge(
      "fleet_info", "The fleet with its id, and whether it is simulated.",
      [(["id": id, "simulated": "\(settings.simulated == true)"], 1)])
    page.gauge("fleet_metrics_timestamp_seconds", "When these metrics were written.", [([:], seconds(now))])
    page.gauge(
      "fleet_sync_timestamp_seconds", "When the git host was last reached; 0 if never.", [([:], seconds(syncedAt) ?? 0)]
    )
    page.gauge("fleet_sync_problems", "What has gone wrong in the last sync.", [([:], problems.count)])
    page.gauge(
      "fleet_sites", "The sites by their health.",
      SiteStatus.Health.allCases.map { health in (["health": health.rawValue], statuses.count { $0.health == health }) }
    )
    page.gauge(
      "fleet_site_info", "The health, the state of the order and the release of a site.",
      statuses.map {
        (["site": $0.name, "health": $0.health.rawValue, "order": $0.order, "easel": $0.easel?.description ?? ""], 1)
      })
    page.gauge(
      "fleet_site_report_timestamp_seconds", "When a site has sent its last report.",
      statuses.map { (["site": $0.name], seconds($0.reportedAt)) })
    page.gauge(
      "fleet_findings", "The findings of each site that call for a person.",
      statuses.flatMap { site in site.alarms.map { (["site": site.name, "cause": $0, "severity": site.severity], 1) } })
    page.gauge(
      "fleet_rollout_info", "The last rollout and its state.",
      rollout.map { [(["target": $0.target, "state": $0.state.rawValue], 1)] } ?? [])
    page.gauge(
      "fleet_rollout_sites", "The sites of the last rollout by their result.",
      (rollout?.sites ?? []).map { (["result": $0.result.rawValue], 1) })
    return page.text
  }
}

extension SiteStatus {
  /// Without the causes that a person has decided, or that only wait for headquarters.
  var alarms: [String] { causes.filter { !["NotAccepted", "LocalValues"].contains($0) && health != .pending } }
  var severity: String { [.critical, .silent].contains(health) ? "critical" : "warning" }
}
