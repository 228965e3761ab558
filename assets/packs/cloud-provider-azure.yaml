name: cloud-provider-azure
description: Nodes and load balancers in Azure
kind: network
provides: cloud provider
namespace: kube-system
repository: https://raw.githubusercontent.com/kubernetes-sigs/cloud-provider-azure/master/helm/repo
chart: cloud-provider-azure
values: |
  infra:
    clusterName: ${vars.cluster.name}
  # Left to the chart, the tags would follow the cluster's version, and a pull could not know them.
  cloudNodeManager:
    imageTag: v1.36.7
  cloudControllerManager:
    imageTag: v1.36.7
    clusterCIDR: ${vars.cluster.podCIDR}
    configureCloudRoutes: "false"
    tolerations:
      - {key: node-role.kubernetes.io/control-plane, operator: Exists}
      - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
      - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoSchedule}
ports: []
differences:
  "1.36.0":
    values: |
      infra:
        clusterName: ${vars.cluster.name}
      # Left to the chart, the tags would follow the cluster's version, and a pull could not know them.
      cloudNodeManager:
        imageTag: v1.34.9
      cloudControllerManager:
        imageTag: v1.34.9
        clusterCIDR: ${vars.cluster.podCIDR}
        configureCloudRoutes: "false"
        tolerations:
          - {key: node-role.kubernetes.io/control-plane, operator: Exists}
          - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
          - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoSchedule}
