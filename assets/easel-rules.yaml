# Prometheus alert rules for Easel.
groups:
  # For the output of `easel metrics`.
  - name: easel
    rules:
      - alert: EaselFinding
        expr: easel_findings{cause!="OperationStalled"} > 0
        for: 5m
        annotations:
          summary: "{{ $labels.site }}/{{ $labels.cluster }} has the finding {{ $labels.cause }}"
      - alert: EaselEngineDown
        expr: easel_engine_up == 0 or time() - easel_metrics_timestamp_seconds > 300
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No engine observes {{ $labels.site }}"
      - alert: EaselSiteSilent
        expr: max_over_time(easel_engine_up[1d]) unless on (site) easel_engine_up
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.site }} no longer reports metrics"
      - alert: EaselCertificatesExpiring
        expr: easel_cluster_certificate_expiry_timestamp_seconds - time() < 7 * 86400
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "Certificates of {{ $labels.site }}/{{ $labels.cluster }} expire within a week"
      - alert: EaselBackupOld
        expr: time() - easel_cluster_backup_timestamp_seconds > on (site, instance) group_left 2 * (easel_backup_interval_seconds > 0)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.site }}/{{ $labels.cluster }} has missed its backups"
      - alert: EaselBackupCopyOld
        expr: time() - easel_backup_copy_timestamp_seconds > 2 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.site }} has no recent copy at {{ $labels.target }}"
      - alert: EaselRebootRequired
        expr: easel_host_reboot_required == 1
        for: 7d
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.site }}/{{ $labels.host }} has needed a reboot for a week"
  # For the output of `easel fleet metrics`.
  - name: easel-fleet
    rules:
      - alert: EaselFleetSiteSilent
        expr: easel_fleet_findings{cause="Silent"} > 0
        annotations:
          summary: "{{ $labels.site }} no longer reports to {{ $labels.fleet }}"
      - alert: EaselFleetFinding
        expr: easel_fleet_findings{cause!="Silent"} > 0
        for: 10m
        annotations:
          summary: "{{ $labels.site }} has the finding {{ $labels.cause }}"
      - alert: EaselFleetRolloutStopped
        expr: easel_fleet_rollout_info{state="Stopped"} > 0
        labels: {severity: critical}
        annotations:
          summary: "The rollout of {{ $labels.target }} in {{ $labels.fleet }} has stopped"
      - alert: EaselFleetNotSynced
        expr: easel_fleet_sync_problems > 0 or time() - easel_fleet_sync_timestamp_seconds > 1800
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "Headquarters of {{ $labels.fleet }} does not sync, so its view of the sites is old"
