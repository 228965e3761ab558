# settings.sh: checks of a cluster's settings; sourced.
# shellcheck shell=bash

# in_pod NODE IMAGE POLICY COMMAND: succeeds if the shell command does, within two minutes, in a new pod on that node.
in_pod() {
  local name=check-$RANDOM
  jq -n --arg name "$name" --arg node "$1" --arg image "$2" --arg policy "$3" --arg command "until $4; do sleep 1; done" \
    '{apiVersion: "v1", kind: "Pod", metadata: {name: $name}, spec: {nodeSelector: {"kubernetes.io/hostname": $node},
      restartPolicy: "Never", terminationGracePeriodSeconds: 0,
      containers: [{name: "check", image: $image, imagePullPolicy: $policy, command: ["sh", "-c", $command]}]}}' |
    kubectl create -f - >/dev/null || return 1
  if ! kubectl wait "pod/$name" '--for=jsonpath={.status.phase}=Succeeded' --timeout=2m >/dev/null; then
    kubectl describe pod "$name" | tail -n 8
    kubectl logs "$name" --tail 8
    return 1
  fi
  kubectl delete pod "$name" --wait=false >/dev/null
}
# resolves NODE NAME ADDRESS: the image is never pulled, so it came from the content.
resolves() { in_pod "$1" "$BUSYBOX" Never "nslookup -type=a $2 | grep -wF $3"; }
service_resolves() { resolves "$1" kubernetes.default.svc.cluster.local 10.96.0.1; }

max_pods_are() { equal "the pod capacity of $1" "$(kubectl get node "$1" -o 'jsonpath={.status.capacity.pods}')" "$2"; }
# api_servers_have FLAG NAME: every one runs with the flag, and serves a certificate with the name.
api_servers_have() {
  local host
  for host in $(control_plane_hosts); do
    on "$host" pgrep -ax kube-apiserver | contains "$1" &&
      in_lab "$KUBECTL" --kubeconfig "$WORK/kubeconfig" --context "$(machine_on "$host")" --tls-server-name "$2" get --raw /version >/dev/null ||
      return 1
  done
}

# edited_by_hand HOST FILE WORD...: the plan of the command names the file, and no other.
edited_by_hand() {
  on "$1" "echo '# by hand' >>$2" && easel "${@:3}" --dry-run -o json | jq -r '.handEdits | join(", ")' |
    has "^$1: $2 is overwritten; a copy is saved in /var/lib/easel-saved$"
}
edit_is_saved() { on "$1" "grep -qx '# by hand' /var/lib/easel-saved$2.* && ! grep -q 'by hand' $2" || fail "the edit of $2 on $1 was not saved"; }
