name: cluster-autoscaler
description: An autoscaler with your own values, in the place of Easel's
kind: addon
# Each minor of Kubernetes has its own image: for another one, change this range and image.tag.
namespace: kube-system
repository: https://kubernetes.github.io/autoscaler
chart: cluster-autoscaler
values: |
  cloudProvider: clusterapi
  autoDiscovery:
    clusterName: ${vars.cluster.name}
  # It must have the cluster's minor version.
  image:
    tag: v1.36.1
differences:
  "9.59.0":
    values: |
      cloudProvider: clusterapi
      autoDiscovery:
        clusterName: ${vars.cluster.name}
      # It must have the cluster's minor version.
      image:
        tag: v1.35.0
