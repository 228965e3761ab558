/// Shortens the outage of a control plane while the kubelet replaces its etcd or its API server, by resetting the connections of an API
/// server that cannot serve.
///
/// - The kubelet starts a new etcd only after a request to the local API server, which waits 34 s for that very etcd
///   (kubernetes/kubeadm#2991).
/// - An API server that shuts down closes its port, but waits for open watches until the kubelet kills it after 30 s.
///
/// The process is left running, as the kubelet would back off its restarts. On a kernel without `CONFIG_INET_DIAG_DESTROY`, `ss -K` does
/// nothing.
enum APIServerWatchdog {
  /// For requests that were running when the port closed. The kubelet starts the successor after 10 s at the earliest.
  static let drainSeconds = 8

  /// The first lines of a script: the watchdog runs until the script ends.
  static let start = #"""
    (
      listens() { ss -Hltn sport = ":$1" | grep -q .; }
      outage=0
      while kill -0 $$; do
        if listens 6443 && listens 2379; then outage=0; else outage=$((outage + 1)); fi
        if [ $outage -gt \#(drainSeconds) ] && [ -n "$(ss -HtnK state established sport = :6443)" ]; then
          echo "reset the connections of the API server, which cannot serve"
        fi
        sleep 1 >/dev/null
      done
    ) 2>/dev/null &
    trap "kill $!" EXIT

    """#
}
