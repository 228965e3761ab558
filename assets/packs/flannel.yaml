name: flannel
description: A simple pod network over VXLAN, without network policies
kind: network
provides: pod network
namespace: kube-flannel
repository: https://flannel-io.github.io/flannel
chart: flannel
values: |
  podCidr: ${vars.cluster.podCIDR}
ports: [8472/udp (VXLAN)]
hostNeeds: [the kernel modules br_netfilter and vxlan]
palette: [cni-flannel]
