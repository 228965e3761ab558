name: kube-prometheus-stack
description: Prometheus, Alertmanager and Grafana, with dashboards
kind: addon
dependsOn: []
namespace: monitoring
repository: https://prometheus-community.github.io/helm-charts
chart: kube-prometheus-stack
values: |
  # With kubeadm, these serve their metrics only on the loopback address.
  kubeControllerManager: {enabled: false}
  kubeEtcd: {enabled: false}
  kubeProxy: {enabled: false}
  kubeScheduler: {enabled: false}
ports: [9100/tcp (node exporter)]
palette: [prometheus-operator]
