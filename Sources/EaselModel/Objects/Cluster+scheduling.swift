extension Cluster.ControlPlane {
  /// kubeadm gives every control plane this label. MetalLB and the cloud providers send no traffic to such a node.
  package static let balancerLabel = "node.kubernetes.io/exclude-from-external-load-balancers"
}
