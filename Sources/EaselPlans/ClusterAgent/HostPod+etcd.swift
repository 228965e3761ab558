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

  /// Cluster API removes a machine from etcd before it deletes it. Its API server would keep its connections and answer nothing, and
  /// the nodes whose kubelets use it would turn NotReady. Once it is ended, they connect to another one.
  static let stopOrphanedAPIServer = #"""
    pid=none
    while sleep 1; do
      test -e /proc/$pid/exe || pid=$(pgrep -of '^[^ ]*etcd .*--peer-cert-file=/etc/kubernetes/pki/') ||
        ! grep -qs 'permanently removed from the cluster' "$(ls -t /var/log/pods/kube-system_etcd-*/etcd/*.log | head -n 1)" ||
        pkill -KILL -f '^[^ ]*kube-apiserver .*--etcd-servers=https://127.0.0.1:' || true
    done 2>/dev/null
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

  /// Installs standard input as etcdutl. etcdctl 3.6 restores no snapshot, and the images that Kubernetes builds have nothing else.
  package static let receiveRestoreTool = "mkdir -p /var/lib/easel; cd /var/lib/easel; cat >etcdutl; chmod 700 etcdutl"

  /// Replaces the etcd of the new and only control plane of the cluster `$1` by the snapshot on standard input.
  ///
  /// The snapshot first loses all that describes the former machines. With its own Cluster API objects, the cluster would delete the
  /// new machine, or its network. The last command ends every container, so it runs outside of this pod.
  package static let restoreSnapshot = #"""
    test ! -e /run/easel-restored || exec cat >/dev/null
    \#(etcd)
    work=$data/easel peer=$(flag initial-advertise-peer-urls) socket=unix://restored:0
    pkill -f "^[^ ]*etcd .*--data-dir=$work/" || true
    rm -rf "$work" && mkdir "$work" && cat >"$work/etcd.db"
    for tool in "$inside etcdutl" /var/lib/easel/etcdutl "$inside etcdctl"; do ! $tool version 2>&1 || break; done
    $tool snapshot restore "$work/etcd.db" --data-dir="$work/data" --name="$(flag name)" --initial-cluster="$(flag name)=$peer" \
      --initial-advertise-peer-urls="$peer" --bump-revision=1000000000 --mark-compacted
    $inside etcd --data-dir="$work/data" --listen-client-urls=$socket --advertise-client-urls=$socket --listen-peer-urls=unix://peer:0 \
      --quota-backend-bytes=-1 >"$work/log" 2>&1 &
    trap 'kill $! 2>/dev/null || true' EXIT
    restored() { $inside etcdctl --endpoints=$socket --dial-timeout=60s --command-timeout=120s "$@"; }
    for kind in minions csinodes pods leases masterleases volumeattachments; do restored del --prefix /registry/$kind/; done
    keys=$(restored get --prefix --keys-only /registry/)
    label=$(printf 'cluster-name(":"%s"|\\x12\\x%02x%s)' "$1" ${#1} "$1")
    for key in $(echo "$keys" | grep -E '^/registry/(secrets|configmaps|[^/]*(cluster.x-k8s.io|azure.com|k-orc.cloud)/[^/]+)/default/'); do
      restored get "$key" >"$work/value"
      ! LC_ALL=C grep -qzaP "$label|Cluster\",\"name\":\"$1\"|^/registry/secrets/default/$1-(ca|etcd|proxy|sa|kubeconfig|credentials)\nk8s:enc:" "$work/value" || restored del "$key"
    done
    for key in $(live get --prefix --keys-only /registry/minions/) /registry/configmaps/kube-system/kubeadm-config; do
      live get --print-value-only "$key" | head -c -1 | restored put "$key"
    done
    kill $! && wait
    systemd-run --on-active=2 --timer-property=AccuracySec=100ms --setenv=PATH="$PATH" --working-directory="$data" sh -c "
      systemctl stop kubelet
      ctr --namespace k8s.io tasks list --quiet | xargs -n 1 ctr --namespace k8s.io tasks kill --all --signal KILL
      while test -e /proc/$pid; do sleep 0.2; done
      rm -rf member && mv easel/data/member . && rm -rf easel
      systemctl start kubelet"
    touch /run/easel-restored
    """#
}
