name: cloud-provider-vsphere
description: Nodes in vSphere
kind: network
provides: cloud provider
versions: ["1.35.1"]
namespace: kube-system
repository: https://kubernetes.github.io/cloud-provider-vsphere
chart: vsphere-cpi
values: |
  # Easel writes the ConfigMap cloud-config and the Secret easel-vsphere from the cluster's account.
  config:
    enabled: false
ports: []
