name: calico-operator
description: Calico over VXLAN, managed by its operator
kind: network
provides: pod network
manifests:
  - https://raw.githubusercontent.com/projectcalico/calico/{version}/manifests/operator-crds.yaml
  - https://raw.githubusercontent.com/projectcalico/calico/{version}/manifests/tigera-operator.yaml
objects: |
  apiVersion: operator.tigera.io/v1
  kind: Installation
  metadata:
    name: default
  spec:
    # The images in the layer's list are those of this registry.
    registry: quay.io/
    calicoNetwork:
      ipPools:
        - name: pods
          cidr: ${vars.cluster.podCIDR}
          encapsulation: VXLAN
# The operator has these names built in.
images:
  - quay.io/calico/calico:{version}
  - quay.io/calico/node:{version}
  - quay.io/calico/third-party-cni-plugins:{version}
ports: [179/tcp (BGP), 4789/udp (VXLAN), 5473/tcp (Typha)]
hostNeeds: [NetworkManager must not manage the interfaces cali* and vxlan.calico]
differences:
  "v3.32.1":
    images:
      - quay.io/calico/cni:{version}
      - quay.io/calico/csi:{version}
      - quay.io/calico/kube-controllers:{version}
      - quay.io/calico/node-driver-registrar:{version}
      - quay.io/calico/node:{version}
      - quay.io/calico/pod2daemon-flexvol:{version}
      - quay.io/calico/typha:{version}
