package import EaselHostPlan
package import EaselModel

/// The two clients on control-plane hosts. Each call has its own timeout, shorter than the step's.
extension InstallLayout {
  package init(_ inventory: Inventory?) { self.init(prefix: inventory?.installPrefix) }

  /// kubectl as administrator, with the API server of the host itself: needs neither name resolution nor the endpoint.
  func kubectl(_ arguments: [String], at address: String, timeoutSeconds: Int = 30) -> [String] {
    [
      program("kubectl"), "--kubeconfig=\(Paths.adminConfig)", "--server=https://\(address):6443",
      "--cache-dir=\(Paths.kubectlCache)", "--request-timeout=\(timeoutSeconds)s",
    ] + arguments
  }

  /// kubectl as administrator with the server in the kubeconfig, if the host's address is unknown.
  func kubectlHere(_ arguments: [String]) -> [String] {
    [
      program("kubectl"), "--kubeconfig=\(Paths.adminConfig)", "--cache-dir=\(Paths.kubectlCache)",
      "--request-timeout=20s",
    ] + arguments
  }

  /// kubectl with the kubelet's credentials, which can read the host's own node; uses the endpoint.
  func kubectlAsNode(_ arguments: [String]) -> [String] {
    [
      program("kubectl"), "--kubeconfig=\(Paths.kubeletConfig)", "--cache-dir=\(Paths.kubectlCache)",
      "--request-timeout=30s",
    ] + arguments
  }

  /// etcdctl with the host's own member, and kubeadm's credentials for health checks.
  func etcdctl(_ arguments: [String], commandTimeoutSeconds: Int = 10) -> [String] {
    [
      program("etcdctl"), "--endpoints=https://127.0.0.1:2379", "--cacert=/etc/kubernetes/pki/etcd/ca.crt",
      "--cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt",
      "--key=/etc/kubernetes/pki/etcd/healthcheck-client.key",
      "--dial-timeout=5s", "--command-timeout=\(commandTimeoutSeconds)s",
    ] + arguments
  }
}
