name: metrics-server
description: CPU and memory figures for kubectl top and autoscaling
kind: addon
promises: [metrics]
dependsOn: []
namespace: kube-system
repository: https://kubernetes-sigs.github.io/metrics-server
chart: metrics-server
values: |
  # With kubeadm, kubelets sign their own serving certificates. Remove this if yours come from the cluster's CA.
  args:
    - --kubelet-insecure-tls
palette: [spectro-metrics-server]
