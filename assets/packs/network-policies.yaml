name: network-policies
description: Enforces NetworkPolicy on the built-in network or flannel
kind: addon
dependsOn: []
namespace: kube-system
manifests: ["https://raw.githubusercontent.com/kubernetes-sigs/kube-network-policies/{version}/install.yaml"]
patches: |
  # The manifest of a release names the image of the release before it.
  kind: DaemonSet
  spec:
    template:
      spec:
        containers: [{name: kube-network-policies, image: "registry.k8s.io/networking/kube-network-policies:{version}"}]
requires: [{module: nft_queue}, {module: nfnetlink_queue}]
