name: calico
description: A routed pod network with network policies
kind: network
provides: pod network
versions: [v3.32.1]
# calico-node takes the pods' network from kubeadm's ConfigMap.
manifests:
  - https://raw.githubusercontent.com/projectcalico/calico/{version}/manifests/calico.yaml
ports: [179/tcp (BGP), IP protocol 4 (IP in IP)]
hostNeeds: [NetworkManager must not manage the interfaces cali* and tunl*]
palette: [cni-calico, cni-calico-azure]
