# For `promtool test rules`: each rule fires for the site that is broken, and none for the one that is well.
rule_files: [../../../assets/easel-rules.yaml]
evaluation_interval: 5m
tests:
  - interval: 5m
    input_series:
      - {series: 'easel_engine_up{site="well"}', values: 1+0x2400}
      - {series: 'easel_metrics_timestamp_seconds{site="well"}', values: 0+300x2400}
      - {series: 'easel_backup_interval_seconds{site="well"}', values: 86400+0x2400}
      - {series: 'easel_cluster_backup_timestamp_seconds{site="well",cluster="edge"}', values: 0+300x2400}
      - {series: 'easel_cluster_certificate_expiry_timestamp_seconds{site="well",cluster="edge"}', values: 31536000+0x2400}
      - {series: 'easel_backup_copy_timestamp_seconds{site="well",target="/a"}', values: 0+300x2400}
      - {series: 'easel_host_reboot_required{site="well",host="a"}', values: 0+0x2400}
      - {series: 'easel_engine_up{site="broken"}', values: 1+0x2200}
      - {series: 'easel_metrics_timestamp_seconds{site="broken"}', values: 0+0x2400}
      - {series: 'easel_backup_interval_seconds{site="broken"}', values: 86400+0x2400}
      - {series: 'easel_cluster_backup_timestamp_seconds{site="broken",cluster="edge"}', values: 0+0x2400}
      - {series: 'easel_cluster_certificate_expiry_timestamp_seconds{site="broken",cluster="edge"}', values: 864000+0x2400}
      - {series: 'easel_backup_copy_timestamp_seconds{site="broken",target="/a"}', values: 0+0x2400}
      - {series: 'easel_host_reboot_required{site="broken",host="a"}', values: 1+0x2400}
      - {series: 'easel_findings{site="broken",cluster="edge",cause="HostDown",severity="warning"}', values: 1+0x2400}
    promql_expr_test:
      - expr: count by (site) (ALERTS{alertstate="firing"})
        eval_time: 8d
        exp_samples: [{labels: '{site="broken"}', value: 7}]
