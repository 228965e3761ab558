# hand-work.sh: what an administrator does by hand, and checks of what the automation does meanwhile; sourced.
# shellcheck shell=bash
KEYS=/etc/kubernetes/pki/encryption.yaml

# With the shortest wait, so that whatever the site would do after an hour happens within the test.
automation_on() { easel site set --repair all --repair-after 2 --renew-certificates on; }
automatic_operations() { easel get operations -o json | jq '[.items[] | select(.spec.actor | endswith("automation"))] | sort_by(.spec.requestedAt)'; }
automatic_count() { automatic_operations | jq length; }
# The site starts nothing for longer than it waits.
left_alone() {
  local before
  before=$(automatic_count) && sleep 170 && equal "the number of automatic operations" "$(automatic_count)" "$before" || return 1
  ! no_engine_runs || fail "no engine ran that could have acted"
}
has_repaired() { automatic_operations | jq -e --argjson before "$1" 'length > $before and last.status.phase == "Succeeded"'; }
repaired_unasked() { eventually 600 "an automatic repair" has_repaired "$(automatic_count)"; }
backed_up_first() {
  easel get backups -o json | jq -e --argjson operation "$(automatic_operations | jq last)" 'any(.items[]; .status.verified and
    .spec.takenAt > $operation.spec.requestedAt and .spec.takenAt <= $operation.status.steps[1].startedAt)' || fail "no backup was taken first"
}
on_each_plane() { control_plane_hosts | sed "s/.*/$1/" | xargs; }

# A new kubelet starts it without the back-off of earlier restarts.
restart_api_server() {
  on "$1" systemctl stop kubelet && kill_container "$1" kube-apiserver && on "$1" systemctl start kubelet &&
    eventually 180 "the API server on $1" api_is_ready "$1"
}
# rotate_key KEY: as in Kubernetes' guide, every API server reads the new key before one writes with it.
rotate_key() {
  local host entry
  entry="      - {name: $1, secret: \"$(head -c 32 /dev/urandom | base64)\"}"
  for host in $(control_plane_hosts); do edit_on "$host" $KEYS "s|^  - identity|$entry\n&|" && restart_api_server "$host" || return 1; done
  for host in $(control_plane_hosts); do
    edit_on "$host" $KEYS "/name: $1,/d; s|^ *keys:|&\n$entry|" && restart_api_server "$host" || return 1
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

corefile() { kubectl -n kube-system get configmap coredns -o 'jsonpath={.data.Corefile}'; }
add_stub_domain() {
  kubectl -n kube-system patch configmap coredns -p "$(corefile | jq -Rs --arg name "$1" '{data: {Corefile: "\(.)\($name):53 {\n    whoami\n}\n"}}')"
}
running_dns_pods() { kubectl -n kube-system get pods -l k8s-app=kube-dns --field-selector status.phase=Running -o name; }

# would_not_start CAUSES PATTERN SCRIPT: the script breaks something on lab1 that no running service notices.
would_not_start() { on lab1 "$3" && diagnosed "$1" && diagnosis_has "$2" && phase_is Failed && condition_is Restartable False; }

# --- what is played on one node and on 3 + 1 -----------------------------------------------------------------------------

key_rotated() {
  rotate_key key2 && on lab1 mv /etc/kubernetes/super-admin.conf /root/ && noticed super-admin.conf && left_alone && host_has lab1 $KEYS key2 &&
    diagnosed "$(on_each_plane Mismatch)" "new encryption key" &&
    not grep -F "$(grep -om 1 '[^" ]\{43\}=' "$(host_root lab1)$KEYS")" "$WORK/diagnosis" <(cluster_json) &&
    refused "no repair removes a key" repair cluster "$CLUSTER" --item encryption.yaml --force &&
    on lab1 rm $KEYS && easel repair cluster "$CLUSTER" --yes --wait && host_has lab1 $KEYS key2 &&
    host_has lab1 /etc/kubernetes/super-admin.conf client-key && easel accept changes "$CLUSTER" --yes --wait && restart_api_server lab1 &&
    kubectl get secret mine && healthy
}
keys_in_snapshot() {
  etcd_on "$1" snapshot save /root/etcd.db >/dev/null 2>&1 && grep -aoE 'k8s:enc:secretbox:v1:[^:]*' "$(host_root "$1")/root/etcd.db" | sort -u
}
keys_renewed() {
  local backup host
  easel backup cluster "$CLUSTER" --wait && backup=$(newest_backup) && under_kills renew keys "$CLUSTER" && healthy || return 1
  for host in $(control_plane_hosts); do
    [[ $(keys_in_snapshot "$host") =~ ^k8s:enc:secretbox:v1:key-[0-9]+$ ]] || fail "$host has: $(keys_in_snapshot "$host")" || return 1
  done
  kubectl delete secret mine && easel restore cluster "$CLUSTER" --from "$backup" --yes --wait && kubectl get secret mine && healthy
}
etcd_moved() {
  with_etcd_stopped lab1 "cp -a /var/lib/etcd /srv/etcd && sed -i 's| path: /var/lib/etcd\$| path: /srv/etcd|' $MANIFESTS/etcd.yaml" &&
    write_data after-move && kubectl label node lab1 node-role.kubernetes.io/control-plane- && noticed node-role && left_alone && has_data after-move &&
    diagnosed "Mismatch NodeMarks" /srv/etcd && easel repair cluster "$CLUSTER" --yes --wait && has_data after-move &&
    refused /srv/etcd upgrade cluster "$CLUSTER" --version "$SECOND"
}
unknown_member_removed() {
  etcd_on lab1 member add ghost --learner --peer-urls https://127.0.0.1:12380 >/dev/null && diagnosed UnknownMember &&
    on lab1 "$(advised_command)" && healthy
}
upgraded_by_hand() {
  easel host maintenance lab1 on && upgrade_by_hand lab1 && noticed /usr/local/bin/kubelet && easel host maintenance lab1 off && left_alone &&
    diagnosed "Mismatch Mismatch" "is $SECOND, not $FIRST" && refused "no repair lowers a version" repair cluster "$CLUSTER" || return 1
  [[ -n $(workers) ]] || equal "the version" "$(cluster_json | jq -r .status.kubernetesVersion)" "$SECOND" || return 1
  easel accept changes "$CLUSTER" --yes --wait && easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait &&
    members_are "$(control_plane_hosts | wc -l)" "$(workers | wc -l)" "$SECOND" && healthy
}
