# disasters.sh: causes failures on the lab's hosts, and checks status, diagnosis, repair and data; sourced after scenario.sh.
# shellcheck shell=bash disable=SC2154 # scenario.sh sets the variables

# --- tools ---------------------------------------------------------------------------------------------------------------

# Retries, as an API server that is ready can still refuse the first write.
write_data() { eventually 60 "a write of '$1'" kubectl create configmap "$1" --from-literal "value=$1"; }
has_data() { kubectl get configmap "$1" -o 'jsonpath={.data.value}' | grep -qxF "$1"; }
# data_is_kept: what was written first is there, and the cluster takes writes.
data_is_kept() { eventually 60 "the data from before" has_data before && write_data "after-$RANDOM$RANDOM"; }
revision_on() { etcd_on "$1" endpoint status -w json | jq '.[0].Status.header.revision'; }
kill_container() {                     # kill_container HOST POD: the kubelet starts it again, unless it is stopped
  on "$1" "ctr -n k8s.io containers ls -q 'labels.\"io.kubernetes.container.name\"==$2' | xargs -n 1 ctr -n k8s.io tasks kill -s KILL" 2>/dev/null
  true
}
machine_on() { host_field "$1" .status.machine; }
# The hosts of the machines that the site has; the disk of a dead host still has its manifests.
member_hosts() { easel get machines -o json | jq -r --arg role "$1" '.items[] | select(.spec.role == $role) | .spec.nodeName' | sort; }
plane() { member_hosts control-plane | sed -n "$1p"; }
free_host() { easel get hosts -o json | jq -r '[.items[] | select(.status.cluster == null) | .metadata.name] | first'; }
condition() { easel get cluster "$CLUSTER" -o json | jq -r --arg type "$1" '.status.conditions[] | select(.type == $type) | .status'; }
condition_is() { equal "the condition $1" "$(condition "$1")" "$2"; }
power_cut() { local host; for host in "$@"; do "$here/lab.sh" power-cut "$host" || return 1; done; }
power_on() { local host; for host in "$@"; do "$here/lab.sh" power-on "$host" || return 1; done; }

causes_are() {
  easel diagnose "$CLUSTER" -o json >"$WORK/diagnosis" &&
    [[ $(jq -r '[.findings[].cause] | join(" ")' "$WORK/diagnosis") == "$1" ]]
}
# diagnosed CAUSES [HOST]: these are the only findings, and the first names the host.
diagnosed() {
  eventually "${DIAGNOSIS_TIMEOUT:-120}" "the diagnosis '$1'" causes_are "$1" || { easel diagnose "$CLUSTER"; return 1; }
  jq -r '.findings[] | "    \(.cause): \(.summary)", (.evidence[] | "      \(.)"), "      $ \(.command)"' "$WORK/diagnosis"
  [[ -z ${2:-} ]] || jq -r '.findings[0].summary' "$WORK/diagnosis" | grep -qF "$2" || fail "it does not name $2"
}
# Status 3 means that there are none.
hand_edits_accepted() { easel accept changes "$CLUSTER" --yes --wait >/dev/null || (($? == 3)); }
healthy() { diagnosed "" && condition_is Ready True; }
is_whole() { members_are "$1" "$2" "$FIRST" && data_is_kept && healthy; }
shorten_certificates() {               # shorten_certificates HOST DURATION
  on "$1" "printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: $FIRST\ncertificateValidityPeriod: $2\n' \
    >/root/short.yaml && kubeadm certs renew all --config /root/short.yaml >/dev/null && rm /root/short.yaml"
}
# advised WORD...: the first finding advises this command.
advised() { equal "the advised command" "$(jq -r '.findings[0].command' "$WORK/diagnosis")" "easel $*"; }
repaired_by() { advised "$@" && easel "$@" --yes --wait; }

operation_phase() { easel get operation "$1" -o json | jq -r .status.phase; }
step_count() { easel get operation "$1" -o json | jq '[.status.steps[] | select(.state == "Done")] | length'; }
is_past_step() { (($(step_count "$1") > $2)) || [[ $(operation_phase "$1") != Running ]]; }
# under_kills WORD...: runs the command, and kills its engine and ssh in each of its first steps.
under_kills() {
  local operation round
  operation=$(easel "$@" --yes -o name) && operation=${operation#operation/} || return 1
  for round in 1 2 3 4; do
    eventually 300 "step $round of $operation" is_past_step "$operation" "$(step_count "$operation")" || return 1
    sleep 1
    kill_easel engine && kill_easel ssh
    easel engine --until-idle >/dev/null 2>&1 &
  done
  easel logs "$operation" -f >"$WORK/followed" || { tail -n 30 "$WORK/followed"; return 1; }
}
is_fenced() { [[ $(host_field "$1" .status.fence.stoppedAt) != null ]] && ! on "$1" pgrep -x "'etcd|kubelet|kube-apiserver'"; }
# returned HOST...: hosts of former members come back, are stopped with their data, and can be used after a reset.
returned() {
  local host
  power_on "$@" || return 1
  for host in "$@"; do
    eventually 120 "the fencing of $host" fenced_by_an_engine "$host" && on "$host" test -d /var/lib/etcd/member &&
      equal "the advice for $host" "$(easel diagnose "$host" -o json | jq -r '.findings[0].command')" "easel host reset $host" &&
      easel host reset "$host" --yes --wait || return 1
  done
}
fenced_by_an_engine() { is_fenced "$1" || { easel engine --until-idle; false; }; }
# shellcheck disable=SC2016 # expanded on the host
old_data_is_kept() { on "$1" 'test -s "$(ls /var/lib/etcd/saved-*/member/snap/db | tail -n 1)"' || fail "$1 has not kept its old data"; }
revision_is_bumped() { (($(revision_on "$1") >= $2 + 1000000000)) || fail "the revision of $1 was not raised from $2"; }

# These scenarios make the repairs themselves.
repairs_off() { easel site set --repair off --renew-certificates off; }
three_planes_created() {
  easel site init --name lab && repairs_off && add_hosts && easel content pull "$FIRST" && internet_off &&
    easel create cluster "$CLUSTER" --control-plane 3 --version "$FIRST" --yes --wait || return 1
  members_are 3 0 "$FIRST" && write_data before && healthy
}
newest_backup() { easel get backups -o json | jq -r '.items | max_by(.spec.takenAt) | .metadata.name'; }

# --- disasters that CI causes too ----------------------------------------------------------------------------------------

# restored VERSION PLANES WORKERS: what was written after the backup is gone, and a watch from before must list again.
restored() {
  local revision host
  easel backup cluster "$CLUSTER" --wait && write_data lost && host=$(plane 1) && revision=$(revision_on "$host") || return 1
  easel restore cluster "$CLUSTER" --dry-run | grep -F 'of changes are lost' || return 1
  under_kills restore cluster "$CLUSTER" && members_are "$2" "$3" "$1" && data_is_kept || return 1
  ! has_data lost 2>/dev/null || fail "what was written after the backup is still there" || return 1
  kubectl get --raw "/api/v1/namespaces/default/configmaps?watch=1&timeoutSeconds=5&resourceVersion=$revision" | grep -q '"code":410' ||
    fail "a watch from before the restore continues" || return 1
  revision_is_bumped "$host" "$revision" && old_data_is_kept "$host" && pod_runs "$1" && healthy
}
# recovered VERSION WORKERS: two of three control planes die. The survivor is not the first one.
recovered() {
  local lost survivor revision
  lost=("$(plane 1)" "$(plane 2)") survivor=$(plane 3)
  write_data newest && revision=$(revision_on "$survivor") && power_cut "${lost[@]}" || return 1
  diagnosed QuorumLost "${lost[0]}" && condition_is EtcdQuorum False && advised recover cluster "$CLUSTER" || return 1
  easel logs "$survivor/etcd" --tail 5 | grep -q . && easel logs "$survivor/kube-apiserver" --tail 5 | grep -q . ||
    fail "the logs cannot be read while the API is down" || return 1
  under_kills recover cluster "$CLUSTER" && has_data newest && data_is_kept && revision_is_bumped "$survivor" "$revision" &&
    old_data_is_kept "$survivor" && returned "${lost[@]}" && members_are 1 "$2" "$1" && pod_runs "$1" && healthy
}
