name: cloud-provider-nutanix
description: Nodes in Nutanix
kind: network
provides: cloud provider
namespace: kube-system
repository: https://nutanix.github.io/helm
chart: nutanix-cloud-provider
values: |
  # Easel writes the ConfigMap and the Secret easel-nutanix from the cluster's account.
  createConfig: false
  configName: easel-nutanix
  createSecret: false
  secretName: easel-nutanix
ports: []
