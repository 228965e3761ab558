# hand-work.sh: what an administrator does by hand, and checks of what the automation does meanwhile; sourced after health.sh.
# shellcheck shell=bash disable=SC2154 # scenario.sh sets the variables
# shellcheck disable=SC2034 # for the suites
MANIFESTS=/etc/kubernetes/manifests
KEYS=/etc/kubernetes/pki/encryption.yaml

# With the shortest wait, so that whatever the site would do after an hour happens within the test.
automation_on() { easel site set --repair all --repair-after 2; }
automatic_operations() { easel get operations -o json | jq '[.items[] | select(.spec.actor | endswith("automation"))] | sort_by(.spec.requestedAt)'; }
automatic_count() { automatic_operations | jq length; }
# left_alone: the site starts nothing for longer than it waits.
left_alone() {
  local before
  [[ -n $(easel_processes engine) ]] || fail "no engine runs that could act" || return 1
  before=$(automatic_count) && sleep 170 && equal "the number of automatic operations" "$(automatic_count)" "$before"
}
has_repaired() { automatic_operations | jq -e --argjson before "$1" 'length > $before and last.status.phase == "Succeeded"' || { sleep 3; false; }; }
repaired_unasked() { eventually 600 "an automatic repair" has_repaired "$(automatic_count)"; }
backed_up_first() {
  easel get backups -o json | jq -e --argjson operation "$(automatic_operations | jq last)" 'any(.items[]; .status.verified and
    .spec.takenAt > $operation.spec.requestedAt and .spec.takenAt <= $operation.status.steps[1].startedAt)' || fail "no backup was taken first"
}
# refused TEXT WORD...: the command changes nothing, and says why.
refused() {
  local status=0
  easel "${@:2}" --yes >"$WORK/refused" 2>&1 || status=$?
  cat "$WORK/refused"
  equal "the exit status" "$status" 3 && grep -qF -e "$1" "$WORK/refused"
}
# stopped PATTERN WORD...: the operation stops for that reason, and is aborted.
stopped() {
  ! easel "${@:2}" --yes --wait >"$WORK/stopped" 2>&1 && grep -Em 1 "$1" "$WORK/stopped" || fail "$(tail -n 3 "$WORK/stopped")" || return 1
  easel abort "$(cluster_json | jq -r .status.operation)" --yes --wait >/dev/null
}
accepted() { easel accept changes "$CLUSTER" "$@" --yes --wait; }
restored_on_request() { easel repair cluster "$CLUSTER" "$@" --yes --wait; }
host_has() { grep -qF -e "$3" "$(host_root "$1")$2" || fail "$2 on $1 lacks '$3'"; }

api_is_ready() { in_lab curl -skf --max-time 2 "https://$(lab_address "$1"):6443/readyz"; }
# A new kubelet starts it without the back-off of earlier restarts.
restart_api_server() {
  on "$1" systemctl stop kubelet && kill_container "$1" kube-apiserver && on "$1" systemctl start kubelet &&
    eventually 180 "the API server on $1" api_is_ready "$1"
}
# rotate_key NAME: as in Kubernetes' guide, every API server reads the new key before one writes with it.
rotate_key() {
  local host entry
  entry="      - {name: $1, secret: \"$(head -c 32 /dev/urandom | base64)\"}"
  for host in $(control_plane_hosts); do on "$host" "sed -i 's|^  - identity|$entry\n&|' $KEYS" && restart_api_server "$host" || return 1; done
  for host in $(control_plane_hosts); do
    on "$host" "sed -i '/name: $1,/d; s|^ *keys:|&\n$entry|' $KEYS" && restart_api_server "$host" || return 1
  done
  kubectl get secrets -A -o json | kubectl replace -f -
}
# with_etcd_stopped HOST SCRIPT
with_etcd_stopped() {
  on "$1" systemctl stop kubelet && kill_container "$1" kube-apiserver && kill_container "$1" etcd &&
    on "$1" "while pgrep -x etcd >/dev/null; do sleep 1; done; $2 && systemctl start kubelet" && eventually 240 "the API server on $1" api_is_ready "$1"
}
install_program() { on "$1" "cat >/root/$2 && install /root/$2 /usr/local/bin/ && rm /root/$2" <"$WORK/site/content/bin/amd64/$2-$SECOND"; }
upgrade_by_hand() {
  local image program
  for image in $(images_of "$SECOND"); do
    on "$1" ctr -n k8s.io images import - >/dev/null \
      <"$WORK/site/content/$(jq -r --arg image "$image" 'first(.items[] | select(.images | index($image)) | .path)' "$WORK/site/content/content.json")" || return 1
  done
  install_program "$1" kubeadm && on "$1" kubeadm upgrade apply "$SECOND" -y --patches /etc/easel/patches --ignore-preflight-errors all | tail -n 3 || return 1
  for program in kubelet kubectl; do install_program "$1" "$program" || return 1; done
  on "$1" systemctl restart kubelet
}
