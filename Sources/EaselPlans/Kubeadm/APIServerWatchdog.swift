/// Shortens the outage of a control plane while the kubelet replaces its etcd or its API server, by ending an API server that can no
/// longer serve. Its clients then turn to another control plane at once.
///
/// - The kubelet starts a new etcd only after a request to the local API server, which waits 34 s for that very etcd, and may then fail
///   its liveness probe (kubernetes/kubeadm#2991). The kubelet sends that request 10 to 15 s after the manifest has changed. An API
///   server that was ended earlier would already be back, and wait again.
/// - An API server that shuts down closes its port, but waits for open watches until the kubelet kills it after 30 s.
enum APIServerWatchdog {
  /// For requests that were running when the port closed. The kubelet starts the successor after 10 s at the earliest.
  static let drainSeconds = 8
  static let etcdOutageSeconds = 16

  /// The first lines of a script: the watchdog runs until the script ends. An API server in a pod's network is not the host's.
  static let start = #"""
    (
      listens() { grep -qsE ":$(printf %04X "$1") 0+:0000 0A " /proc/net/tcp /proc/net/tcp6; }
      find_server() { pgrep -ox --ns $$ --nslist net kube-apiserver; }
      server= closed=0 stalled=0
      while kill -0 $$; do
        if listens 6443; then server=$(find_server) closed=0; else closed=$((closed + 1)); fi
        if listens 2379; then stalled=0; else stalled=$((stalled + 1)); fi
        if [ $closed = \#(drainSeconds + 1) ] || [ $stalled = \#(etcdOutageSeconds + 1) ]; then
          [ "$server" = "$(find_server)" ] && kill -9 "$server" && echo "ended the API server, which could no longer serve"
        fi
        sleep 1 >/dev/null
      done
    ) 2>/dev/null &
    trap "kill $!" EXIT

    """#
}
