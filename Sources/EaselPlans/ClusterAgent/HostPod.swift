package import EaselModel

/// A pod on each control plane in controller mode, through which the site runs commands on machines that it cannot log in to.
///
/// It runs the machine's own programs, so it needs no image but Kubernetes' pause. It also keeps the agent's image on the machine: the
/// site uploads that once, and the pod of a new control plane copies it from another one.
package enum HostPod {
  package static let name = "easel-host"
  package static let selector = "app.kubernetes.io/name=\(name)"
  /// What runs a script as root on the machine.
  package static let shell = ["/usr/bin/nsenter", "--target=1", "--mount", "/bin/sh", "-euc"]
  private static let folder = "/var/lib/easel/cluster-agent"

  /// - Parameter image: the agent's, with the SHA-256 of its archive; nil if it comes from a registry.
  package static func daemonSet(for version: KubernetesVersion, image: (name: String, sha256: String)?) -> JSON {
    let labels: JSON = ["app.kubernetes.io/name": .string(name)]
    let folders = ["usr", "lib", "lib64"]
    let command = shell + ["\(stopOrphanedAPIServer) &\n\(keepImage)", name, image?.sha256 ?? "", image?.name ?? ""]
    let container: JSON = [
      "name": "host", "image": "registry.k8s.io/pause:\(version.knownMinor.pause)",
      "command": .array(command.map { .string($0) }),
      "env": [["name": "PATH", "value": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/opt/bin"]],
      "securityContext": ["privileged": true, "runAsUser": 0, "runAsGroup": 0],
      "volumeMounts": .array(folders.map { ["name": .string($0), "mountPath": "/\($0)", "readOnly": true] }),
    ]
    let pod: JSON = [
      "hostPID": true, "hostNetwork": true, "dnsPolicy": "Default", "automountServiceAccountToken": false,
      "priorityClassName": "system-node-critical", "terminationGracePeriodSeconds": 1,
      "nodeSelector": ["node-role.kubernetes.io/control-plane": ""], "tolerations": [["operator": "Exists"]],
      "containers": [container],
      "volumes": .array(folders.map { ["name": .string($0), "hostPath": ["path": "/\($0)"]] }),
    ]
    return [
      "apiVersion": "apps/v1", "kind": "DaemonSet",
      "metadata": ["name": .string(name), "namespace": .string(ClusterResource.namespace)],
      "spec": [
        "selector": ["matchLabels": labels], "updateStrategy": ["rollingUpdate": ["maxUnavailable": "100%"]],
        "template": ["metadata": ["labels": labels], "spec": pod],
      ],
    ]
  }

  /// Stores standard input as the archive with the digest `$1`, if it is that, and imports it.
  package static let receiveImage = receive + "\nreceive \"$1\"\nctr --namespace k8s.io images import \(folder)/$1"

  private static let receive = #"""
    receive() {
      mkdir -p \#(folder) && part=$(mktemp \#(folder)/part.XXXXXX) || return 1
      cat >"$part" && echo "$1  $part" | sha256sum --check --quiet && mv "$part" "\#(folder)/$1" || { rm -f "$part"; return 1; }
    }
    """#

  /// The copy goes through the API server, so it needs no open port between the machines.
  private static let keepImage = #"""
    test -n "$1" || exec sleep infinity
    \#(receive)
    api() { timeout 600 kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace \#(ClusterResource.namespace) "$@"; }
    images() { ctr --namespace k8s.io images "$@"; }
    archive=\#(folder)/$1
    until test -f "$archive"; do
      for pod in $(api get pods --selector \#(selector) --output name); do
        ! api exec "$pod" -- cat "/proc/1/root$archive" | receive "$1" || break 2
      done
      sleep 1
    done
    find \#(folder) -type f ! -name "$1" -mmin +60 -delete
    for old in $(images list --quiet 'labels."easel.internal/agent"'); do images label "$old" io.cri-containerd.pinned=; done
    while :; do
      test -n "$(images list --quiet "name==\"$2\"")" || images import "$archive"
      images label "$2" io.cri-containerd.pinned=pinned easel.internal/agent=yes >/dev/null
      sleep 300
    done
    """#
}
