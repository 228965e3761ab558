package import EaselModel

/// A site in Prometheus's text format. Metrics and labels are added to, never renamed.
package enum Metrics {
  /// - Parameter now: real time.
  package static func text(of site: SiteSnapshot, now: Timestamp) -> String {
    let origin = Notice.Origin(site)
    var page = MetricsPage(commonLabel: ("site", origin.name))
    func gauge(_ name: String, _ help: String, _ samples: [MetricsPage.Sample]) { page.gauge(name, help, samples) }
    func seconds(_ time: Timestamp?) -> Int? { time.map { Int($0.milliseconds / 1000) } }
    let (clusters, hosts) = (site.clusters.map(site.current), site.hosts.map(site.current))
    func ofClusters(_ name: String, _ help: String, _ value: (Cluster) -> Int?) {
      gauge("cluster_\(name)", help, clusters.map { (["cluster": $0.name], value($0)) })
    }
    func ofHosts(_ name: String, _ help: String, _ holds: (Host) -> Bool) {
      gauge("host_\(name)", help, hosts.map { (["host": $0.name], holds($0) ? 1 : 0) })
    }

    gauge(
      "site_info", "The site with its id, and whether it is simulated.",
      [(["simulated": "\(origin.isSimulated)", "site_id": origin.id], 1)])
    gauge("metrics_timestamp_seconds", "When these metrics were written.", [([:], seconds(now))])
    gauge("engine_up", "Whether an engine observes the site.", [([:], site.engineRuns ? 1 : 0)])
    gauge(
      "backup_interval_seconds", "The time between two backups of a cluster; 0 if they are off.",
      [([:], site.site.spec.backupHours * 3600)])
    gauge(
      "backup_copy_timestamp_seconds", "When the last good copy was made; 0 if there is none.",
      (site.site.spec.backupTargets ?? []).map {
        (["target": "\($0)"], seconds(site.site.status.copies?["\($0)"]?.copiedAt) ?? 0)
      })
    gauge(
      "alerts_undelivered", "Alerts that a receiver has not got yet.",
      [([:], site.objects[Alert.self].count { !$0.isDelivered })])
    gauge(
      "findings", "Current findings.",
      SiteFindings(site).entries.map {
        (
          [
            "cluster": $0.cluster?.name ?? "", "cause": $0.finding.cause.rawValue,
            "severity": $0.finding.severity.rawValue,
          ], 1
        )
      })
    gauge(
      "operations", "Operations that have not ended.",
      site.operations.filter { !$0.status.phase.isFinal }.map { (["phase": $0.status.phase.rawValue], 1) })
    gauge(
      "cluster_info", "The mode, version and phase of a cluster.",
      clusters.map {
        (
          [
            "cluster": $0.name, "mode": $0.spec.mode.rawValue,
            "version": $0.status.kubernetesVersion?.description ?? "", "phase": $0.status.phase.rawValue,
          ], 1
        )
      })
    gauge(
      "cluster_condition", "The status of each condition of a cluster.",
      clusters.flatMap { cluster in
        cluster.status.conditions.map {
          (["cluster": cluster.name, "condition": $0.type, "status": $0.status.rawValue.lowercased()], 1)
        }
      })
    ofClusters("nodes_desired", "The machines in the cluster's spec.", \.spec.machineCount)
    ofClusters("nodes_ready", "The machines whose nodes are Ready.") {
      $0.status.controlPlaneReady + $0.status.workersReady
    }
    ofClusters("certificate_expiry_timestamp_seconds", "When the first certificate expires.") {
      seconds($0.status.observed?.certificates.map(\.expiresAt).min())
    }
    ofClusters("backup_timestamp_seconds", "When etcd was last backed up.") { seconds($0.status.backedUpAt) }
    ofHosts("up", "Whether the host responds.") { $0.status.phase == .ready }
    ofHosts("reboot_required", "Whether an update needs a reboot.") { $0.status.inventory?.rebootRequired == true }
    return page.text
  }
}
