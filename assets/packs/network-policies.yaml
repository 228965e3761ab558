name: network-policies
description: Enforces NetworkPolicy on the built-in network or flannel
kind: addon
versions: [v1.1.1]
namespace: kube-system
manifests: ["https://raw.githubusercontent.com/kubernetes-sigs/kube-network-policies/{version}/install.yaml"]
hostNeeds: [the kernel modules nft_queue and nfnetlink_queue]
