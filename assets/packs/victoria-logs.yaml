name: victoria-logs
description: Collects the logs of all pods, and keeps them for queries
kind: addon
dependsOn: [storage]
namespace: logs
repository: https://victoriametrics.github.io/helm-charts
chart: victoria-logs-single
values: |
  # To query: kubectl -n logs port-forward service/victoria-logs 9428, and open http://localhost:9428/select/vmui
  server:
    fullnameOverride: victoria-logs
    retentionPeriod: 14d
    # A local volume does not enforce the size of its claim.
    retentionDiskSpaceUsage: 5GiB
    persistentVolume:
      size: 10Gi
      annotations: {easel.dev/backup: skip}
  vector:
    enabled: true
    tolerations: [{operator: Exists, effect: NoSchedule}]
objects: |
  # Vector mounts the nodes' logs.
  apiVersion: v1
  kind: Namespace
  metadata:
    name: logs
    labels: {pod-security.kubernetes.io/enforce: privileged}
