internal import EaselHostPlan
internal import EaselModel

/// Checks whether a machine is a member, by the host's files and the cluster itself, never by the journal alone.
///
/// Every script receives the node's name and its address.
struct Witness: Sendable {
  private let script: Script
  private let arguments: [String]

  init(_ script: Script, for member: TaskContext.Member) {
    self.script = script
    arguments = [member.nodeName, member.address]
  }

  var check: StepCheck { script.check(arguments) }

  /// Succeeds if nothing must be cleaned up: the machine is marked as a member, nothing was started, or the cluster
  /// confirms that it is a member. So an existing member is never treated as incomplete.
  var nothingHalfMade: StepCheck { Script(Self.prelude + script.text).check(arguments) }

  private static func kubectl(_ layout: InstallLayout) -> String {
    "\(layout.program("kubectl")) --cache-dir=\(Paths.kubectlCache) --request-timeout=30s"
  }

  /// The last object of kubeadm init exists and the API responds.
  static func initialized(_ layout: InstallLayout) -> Script {
    Script(
      """
      test -e \(Paths.adminConfig) || exit 1
      api() { \(kubectl(layout)) --kubeconfig=\(Paths.adminConfig) "--server=https://$address:6443" "$@" >/dev/null; }
      address=$2
      api get --raw /readyz && api -n kube-public get configmap cluster-info &&
        api -n kube-system get configmap kubeadm-config && api -n kube-system get daemonset kube-proxy

      """)
  }

  /// The node has the control plane's label, which kubeadm join sets last, and its etcd member votes.
  static func joinedControlPlane(_ layout: InstallLayout) -> Script {
    Script(
      """
      test -e \(Paths.kubeletConfig) && test -e \(Paths.adminConfig) || exit 1
      node=$(\(kubectl(layout)) --kubeconfig=\(Paths.adminConfig) "--server=https://$2:6443" get nodes \\
        -l node-role.kubernetes.io/control-plane --field-selector "metadata.name=$1" -o name) && test -n "$node" &&
        \(layout.etcdctl(["member", "list"]).joined(separator: " ")) |
        awk -F', ' -v name="$1" '$2 == "started" && $3 == name && $6 == "false" {found = 1} END {exit !found}'

      """)
  }

  /// The kubelet has its own credentials and can read its node.
  static func joinedWorker(_ layout: InstallLayout) -> Script {
    Script(
      """
      test -e \(Paths.kubeletConfig) &&
        \(kubectl(layout)) --kubeconfig=\(Paths.kubeletConfig) get node "$1" -o name >/dev/null

      """)
  }

  private static let prelude = """
    if [ -e \(Paths.complete) ]; then exit 0; fi
    begun=0
    for path in /etc/kubernetes/*.conf /etc/kubernetes/manifests/* /etc/kubernetes/pki/* /var/lib/etcd/member \\
      /var/lib/kubelet/config.yaml; do
      if [ -e "$path" ]; then begun=1; fi
    done
    if [ $begun = 0 ]; then exit 0; fi

    """
}
