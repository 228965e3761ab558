/// Scripts for etcd on a control plane that Cluster API has created. Only etcd's own container has its programs.
extension HostPod {
  /// kubeadm mounts the data directory at the same path in the container.
  private static let etcd = #"""
    umask 077
    flag() { sed -n "s/^ *- --$1=//p" /etc/kubernetes/manifests/etcd.yaml; }
    data=$(flag data-dir) pki=/etc/kubernetes/pki/etcd
    pid=$(pgrep -of "^[^ ]*etcd .*--peer-cert-file=$pki/") || { echo 'etcd does not run' >&2; exit 1; }
    inside="nsenter --target=$pid --mount --root --wd"
    live() {
      $inside etcdctl --endpoints=https://127.0.0.1:2379 --cacert=$pki/ca.crt --cert=$pki/healthcheck-client.crt \
        --key=$pki/healthcheck-client.key "$@"
    }
    """#

  /// By the name of a backup's file, the script that prints it.
  package static let printBackup = [
    "etcd.db": #"""
    \#(etcd)
    trap 'rm -f "$data"/easel.db*' EXIT
    live endpoint health >&2
    live snapshot save "$data/easel.db" >&2
    cat "$data/easel.db"
    """#,
    "pki.tar": "tar -C /etc/kubernetes -cf - pki",
  ]
}
