name: cloud-provider-vsphere
description: Nodes in vSphere
kind: network
provides: cloud provider
namespace: kube-system
repository: https://kubernetes.github.io/cloud-provider-vsphere
chart: vsphere-cpi
values: |
  # Easel writes the ConfigMap cloud-config and the Secret easel-vsphere from the cluster's account.
  config:
    enabled: false
ports: []
