name: cloud-provider-aws
description: Nodes and load balancers in AWS
kind: network
provides: cloud provider
namespace: kube-system
repository: https://kubernetes.github.io/cloud-provider-aws
chart: aws-cloud-controller-manager
values: |
  # It has the control plane's instance profile, and runs before the pod network does.
  hostNetworking: true
  args: [--v=2, --cloud-provider=aws, --configure-cloud-routes=false]
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists}
    - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
    - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoSchedule}
  image:
    tag: v1.36.1
ports: []
differences:
  "0.0.11":
    values: |
      # It has the control plane's instance profile, and runs before the pod network does.
      hostNetworking: true
      args: [--v=2, --cloud-provider=aws, --configure-cloud-routes=false]
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists}
        - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
        - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoSchedule}
