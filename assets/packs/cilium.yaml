name: cilium
description: A pod network with eBPF, network policies and Hubble
kind: network
provides: pod network
namespace: kube-system
repository: https://helm.cilium.io
chart: cilium
values: |
  ipam:
    operator:
      clusterPoolIPv4PodCIDRList:
        - ${vars.cluster.podCIDR}
  operator:
    # Each replica needs a node of its own.
    replicas: 1
ports: [4240/tcp (health checks), 4244/tcp (Hubble), 8472/udp (VXLAN)]
hostNeeds: [Linux 5.10 or later with BTF]
palette: [cni-cilium, cni-cilium-oss]
differences:
  "1.20.0":
    hostNeeds: [Linux 5.10 to 7.1]
