name: metallb
description: Addresses for services of the type LoadBalancer
kind: addon
dependsOn: []
manifests:
  - https://raw.githubusercontent.com/metallb/metallb/{version}/config/manifests/metallb-native.yaml
patches: |
  # The speaker runs where workloads do. It also announces from control planes that still have kubeadm's label against load balancers.
  kind: DaemonSet
  spec:
    template:
      spec:
        tolerations: null
        containers: [{name: speaker, args+: [--ignore-exclude-lb]}]
objects: |
  # MetalLB assigns nothing until it has a pool. Add the pack metallb-addresses, or enter free addresses here and remove the # signs.
  # apiVersion: metallb.io/v1beta1
  # kind: IPAddressPool
  # metadata: {name: services, namespace: metallb-system}
  # spec:
  #   addresses: [192.0.2.240-192.0.2.250]
  # ---
  # apiVersion: metallb.io/v1beta1
  # kind: L2Advertisement
  # metadata: {name: services, namespace: metallb-system}
ports: [7946/tcp and udp (members), 9120/tcp (metrics)]
hostNeeds: ["free addresses in the hosts' network"]
palette: [lb-metallb, lb-metallb-helm]
