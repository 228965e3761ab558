name: calico
description: A routed pod network with network policies
kind: network
provides: pod network
# calico-node takes the pods' network from kubeadm's ConfigMap.
manifests:
  - https://raw.githubusercontent.com/projectcalico/calico/{version}/manifests/calico.yaml
patches: |
  # By default it takes the first address of the last interface, which can be kube-vip's, or that of another network.
  kind: DaemonSet
  spec:
    template:
      spec:
        containers:
          - name: calico-node
            env: [{name: IP_AUTODETECTION_METHOD, value: kubernetes-internal-ip}]
ports: [179/tcp (BGP), IP protocol 4 (IP in IP)]
hostNeeds: [NetworkManager must not manage the interfaces cali* and tunl*]
palette: [cni-calico, cni-calico-azure]
