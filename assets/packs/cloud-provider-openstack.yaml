name: cloud-provider-openstack
description: Nodes and load balancers in OpenStack
kind: network
provides: cloud provider
namespace: kube-system
repository: https://kubernetes.github.io/cloud-provider-openstack
chart: openstack-cloud-controller-manager
values: |
  # Easel writes this Secret from the cluster's account.
  secret: {create: false, name: easel-openstack}
  cluster:
    name: ${vars.cluster.name}
  enabledControllers: [cloud-node, cloud-node-lifecycle, service]
  extraVolumes: []
  extraVolumeMounts: []
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists}
    - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
    - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoSchedule}
ports: []
