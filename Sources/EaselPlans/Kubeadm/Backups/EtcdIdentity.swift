internal import EaselHostPlan
internal import EaselModel

/// Tells whose data an etcd member has. Its cluster ID does not: a member that starts without data gets the same one again.
extension KubeadmPlan {
  /// The arguments of `data_of`.
  func identityArguments(timeoutSeconds: Int) -> [String] {
    let prefix = (settings.values.apiServer.extraArgs["etcd-prefix"] ?? "registry").split(separator: "/")
    return ["\(context.clusterUID)", "/" + prefix.joined(separator: "/")]
      + layout.etcdctl([], commandTimeoutSeconds: timeoutSeconds)
  }

  /// Defines `data_of UID PREFIX ETCDCTL...`, which prints `Own`, `Empty` or `Foreign`, and fails if the member does not respond. It
  /// needs no quorum.
  ///
  /// An API server fills an empty etcd with its own objects, but not with kubeadm's. The cluster's definition has its UID, and
  /// `cluster-info` its certificate authority; if both are encrypted or deleted, the data counts as its own.
  static let dataOfFunction = #"""
    data_of() (
      uid=$1; prefix=$2; shift 2
      set -- "$@" get --consistency=s
      bindings=$("$@" --keys-only --prefix --limit=1 "$prefix/clusterrolebindings/kubeadm:") || exit 1
      [ -n "$bindings" ] || bindings=$("$@" --keys-only --prefix --limit=1 "$prefix/rolebindings/kube-system/kubeadm:") || exit 1
      if [ -z "$bindings" ]; then echo Empty; exit; fi
      if "$@" --print-value-only "$prefix/configmaps/easel-system/easel-cluster" | grep -qaF -e "$uid"; then echo Own; exit; fi
      case $("$@" --print-value-only "$prefix/configmaps/kube-public/cluster-info" | tr -d '\000') in
        *"certificate-authority-data: $(base64 -w 0 /etc/kubernetes/pki/ca.crt)"*) echo Own ;;
        *certificate-authority-data:*) echo Foreign ;;
        *) echo Own ;;
      esac
    )

    """#
}
