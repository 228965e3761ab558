/// The script by which a site probes a member without the cluster's API. The agent knows that it changes nothing and prints no
/// secret: of files that contain a key it prints only the certificate.
package enum HostProbe {
  /// Each line of its output starts with a keyword.
  package static let command = ["/bin/sh", "-c", script()]

  /// The paths whose file systems a member needs space on.
  package static let filesystems = "/ /var/lib/etcd /var/lib/kubelet /var/lib/containerd /var/log"

  /// Older agents know the text with the defaults, so that must not change.
  ///
  /// - Parameters:
  ///   - runtime: the name of its unit.
  ///   - pods: the static pods with their ports.
  ///   - certificates: shell words for their files, from /etc/kubernetes.
  package static func script(
    runtime: String = "containerd", pods: String = "etcd:2379 kube-apiserver:6443",
    certificates: String = "pki/*.crt pki/etcd/*.crt"
  ) -> String {
    #"""
    for unit in kubelet \#(runtime); do
      state=$(systemctl is-active $unit.service)
      echo "unit $unit $state"
      test "$state" = active || journalctl -q -o cat -n 30 -u $unit.service | grep -iE 'err|fail' | grep -vF $unit.service |
        tail -n 1 | cut -c 1-600 | sed "s/^/log $unit /"
    done
    stat -f -c 'filesystem %n %i %S %b %a %c %d' \#(filesystems) 2>/dev/null
    if [ -e /etc/easel/routes ]; then
      ip -4 route show | awk '!listed {have[$1 " " $3] = 1; next}
        $1 == "route" && !(($3 " " $5) in have) {print "missing-route", $3}' - listed=1 /etc/easel/routes
    fi
    cd /etc/kubernetes 2>/dev/null || exit 0
    ports=$(ss -Hltn)
    for pod in \#(pods); do
      name=${pod%:*}
      test -e manifests/$name.yaml || continue
      echo "manifest $name"
      case $ports in *":${pod#*:} "*) echo "listening $name"; continue ;; esac
      log=$(ls -t /var/log/pods/kube-system_$name-*/$name/*.log 2>/dev/null | head -n 1)
      test -z "$log" || { tail -n 1 "$log"; tail -n 200 "$log" | grep -E '"level":"(panic|fatal)"|panic: |Error: '; } |
        tail -n 1 | cut -d ' ' -f 4- | cut -c 1-600 | sed "s/^/log $name /"
    done
    set -- /dev/null
    for file in admin.conf super-admin.conf controller-manager.conf scheduler.conf \#(certificates) \
      /var/lib/kubelet/pki/kubelet-client-current.pem; do
      if [ -e "$file" ]; then set -- "$@" "$file"; fi
    done
    awk 'FNR == 1 {inside = 0; seen = 0}
      /client-certificate-data:/ {print "certificate", FILENAME, $2}
      /END CERTIFICATE/ && inside {print "certificate", FILENAME, text; inside = 0; seen = 1}
      inside {text = text $1}
      /BEGIN CERTIFICATE/ && !seen {inside = 1; text = ""}' "$@"
    """#
  }
}
