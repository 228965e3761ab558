#!/bin/bash
# advice-test.sh [PHASE...]: causes failures on the lab's hosts that invite a wrong backup or a wrong advice, and checks that neither
# is given. With names of functions, it runs only those, on the cluster that LAB_KEEP=1 has left.
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=disasters.sh
. "$here/disasters.sh"

# --- tools ---------------------------------------------------------------------------------------------------------------

contains() { [[ $2 == *"$3"* ]] || fail "$1 lacks '$3': $2"; }
lacks() { [[ $2 != *"$3"* ]] || fail "$1 has '$3': $2"; }
is_whole() { healthy && members_are "$1" "$2" "$FIRST" && data_is_kept; }
scaled() { easel scale cluster "$CLUSTER" --control-plane "$1" --workers "$2" --yes --wait && is_whole "$1" "$2"; }
created() { three_planes_created && scaled 3 1; }
change() { easel get cluster "$CLUSTER" -o json | jq "$1" | easel apply -f - --yes --wait; }

# finding CAUSE [FILTER]: of the last diagnosis, as one line.
finding() { jq -c --arg cause "$1" "[.findings[] | select(.cause == \$cause)] | first // empty | ${2:-.}" "$WORK/diagnosis"; }
has_finding() { easel diagnose "$CLUSTER" -o json >"$WORK/diagnosis" && [[ $(finding "$1") == *"$2"* ]]; }
# found CAUSE TEXT: a finding has this cause and contains this text. The cluster may have others.
found() {
  eventually 180 "the finding $1 with '$2'" has_finding "$1" "$2" || { easel diagnose "$CLUSTER"; return 1; }
  finding "$1" | jq -r '"    \(.cause): \(.summary)", (.evidence[] | "      \(.)"), "      $ \(.command)", "        \(.advice)"'
}
destroys_nothing() {
  ! jq -r '.findings[].command' "$WORK/diagnosis" | grep -E 'easel (replace|remove|recover|restore|host (add|remove|reset))' ||
    fail "that command is advised on a guess"
}
# The poll of a diagnosis brings the phase up to date.
phase_is() { easel diagnose "$CLUSTER" >/dev/null && [[ $(cluster_phase) == "$1" ]]; }

has_ended_or_stopped() { [[ $(operation_phase "$1") =~ ^(Succeeded|Stopped|Failed|Aborted)$ ]]; }
# stops WORD...: the command's operation stops. Sets `operation`, and `reason` to its message.
stops() {
  operation=$(easel "$@" --yes -o name) && operation=${operation#operation/} || return 1
  eventually 180 "the end of $operation" has_ended_or_stopped "$operation" &&
    equal "the phase of $operation" "$(operation_phase "$operation")" Stopped || return 1
  reason=$(easel get operation "$operation" -o json | jq -r .status.message)
  echo "    $reason"
}
# backup_fails TEXT: for this reason, and the site's newest backup stays the default of a restore.
backup_fails() {
  local newest
  newest=$(newest_backup)
  stops backup cluster "$CLUSTER" && contains "the reason" "$reason" "$1" && easel abort "$operation" --yes --wait &&
    equal "the newest backup" "$(newest_backup)" "$newest" &&
    equal "the number of backups on the site's disk" "$(find "$WORK/site/backups" -mindepth 1 -maxdepth 1 | wc -l)" \
      "$(easel get backups -o json | jq '.items | length')" &&
    contains "the plan of a restore" "$(easel restore cluster "$CLUSTER" --dry-run)" "from $newest"
}

# drop HOST ADDRESS...: the host drops all packets from there. It may be cut off from the site, so `reconnect` leaves a file on its disk.
drop() {
  local host=$1 addresses
  shift
  addresses=$(IFS=, && echo "$*")
  rm -f "$(host_root "$host")/root/reconnect"
  cat >"$(host_root "$host")/root/drop.sh" <<END
sleep 1
nft 'add table inet cut; add chain inet cut input { type filter hook input priority -10; }; add rule inet cut input ip saddr { $addresses } drop'
until test -e /root/reconnect; do sleep 1; done
nft delete table inet cut
rm /root/reconnect /root/drop.sh
END
  on "$host" systemd-run -q sh /root/drop.sh
}
reconnect() {
  local host
  for host in "$@"; do touch "$(host_root "$host")/root/reconnect"; done
  for host in "$@"; do eventually 30 "the end of the partition of $host" test ! -e "$(host_root "$host")/root/reconnect" || return 1; done
}
leader() {
  local host
  for host in $(member_hosts control-plane); do
    # jq would round the IDs.
    if [[ $(etcd_on "$host" endpoint status -w fields | awk '$1 ~ /^"(MemberID|Leader)"$/ { print $3 }' | uniq -d) ]]; then
      echo "$host"
      return
    fi
  done
  fail "etcd has no leader"
}

# --- drains --------------------------------------------------------------------------------------------------------------

drain_planned() { contains "the plan" "$(easel drain "$(member_hosts worker)" --dry-run)" "bare pods and emptyDir data are deleted"; }
# The budget is one of other pods, and allows no disruption.
finalizer_named() {
  local worker
  worker=$(member_hosts worker)
  change '.spec.pools[0].rollout.drainTimeoutSeconds = 20' && kubectl create pdb other --selector app=other --min-available 1 &&
    kubectl run held --image "$(image_named pause "$FIRST")" --overrides "{\"spec\":{\"nodeName\":\"$worker\"}}" &&
    kubectl patch pod held -p '{"metadata":{"finalizers":["example.org/keep"]}}' || return 1
  stops drain "$worker" && contains "the reason" "$reason" "default/held is held by the finalizer example.org/keep" &&
    lacks "the reason" "${reason,,}" "disruptionbudget" && lacks "the reason" "$reason" "relax" || return 1
  found OperationStopped example.org/keep && equal "the command" "$(finding OperationStopped .command)" "\"easel retry $operation\"" &&
    contains "the advice" "$(finding OperationStopped .advice)" "easel abort $operation" || return 1
  kubectl patch pod held --type merge -p '{"metadata":{"finalizers":null}}' && easel retry "$operation" --yes --wait &&
    easel uncordon "$worker" --yes --wait && kubectl delete pdb other && change '.spec.pools[0].rollout.drainTimeoutSeconds = 300' && healthy
}

# --- networks ------------------------------------------------------------------------------------------------------------

site_cut_off() {
  local status=0
  site_offline || return 1
  found HostDown "the site reaches no host" && destroys_nothing && contains "the advice" "$(finding HostDown .advice)" "network of this machine" &&
    eventually 60 "the phase Unknown" phase_is Unknown || status=1
  site_online && ((status == 0)) && is_whole 3 1
}
member_cut_off() {
  local leader follower status=0
  leader=$(leader) && follower=$(member_hosts control-plane | grep -vx "$leader" | tail -n 1) && drop "$follower" "$(lab_address "$leader")" || return 1
  found MemberIsolated "etcd on $follower cannot reach $leader" && destroys_nothing && equal "the damage" "$(finding MemberDamaged)" "" || status=1
  reconnect "$follower" && ((status == 0)) && is_whole 3 1
}

# --- keys ----------------------------------------------------------------------------------------------------------------

# A backup's name is that of its copy on the host that took it.
taken_on() { on "$1" test -d "/var/lib/easel-backup/$(newest_backup)" || fail "$1 has not taken the newest backup"; }
# The first control plane lacks keys, and the second has a key of another pair. Then the third has one that is cut off.
keys_lost() {
  local host status=0 pki=/etc/kubernetes/pki
  for host in $(member_hosts control-plane); do on "$host" cp -a "$pki" /root/pki || return 1; done
  on "$(plane 1)" "cd $pki && rm ca.key sa.key sa.pub etcd/ca.key" && on "$(plane 2)" "cp $pki/ca.key $pki/front-proxy-ca.key" &&
    easel backup cluster "$CLUSTER" --wait && taken_on "$(plane 3)" &&
    equal "the rejected copies" "$(on "$(plane 2)" ls /var/lib/easel-backup)" "" &&
    easel backup export "$(newest_backup)" --to "$WORK/export" &&
    tar -xOf "$WORK/export/pki.tar" pki/ca.key | cmp - "$(host_root "$(plane 1)")/root/pki/ca.key" &&
    on "$(plane 3)" truncate -s 800 "$pki/etcd/ca.key" && backup_fails "pki/etcd/ca.key is damaged" || status=1
  rm -rf "$WORK/export"
  for host in $(member_hosts control-plane); do on "$host" "cp -a /root/pki/. $pki && rm -r /root/pki" || return 1; done
  ((status == 0)) && is_whole 3 1
}
# The only control plane dies, and with it the keys for encryption at rest.
encrypted_restored() {
  local host
  host=$(plane 1)
  on "$host" 'mkdir -p /srv/keys && cat >/srv/keys/config.yaml' <<END || return 1
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - aescbc: {keys: [{name: first, secret: "$(head -c 32 /dev/urandom | base64)"}]}
      - identity: {}
END
  change '.spec.settings.apiServer = {extraArgs: {"encryption-provider-config": "/keys/config.yaml"},
    extraVolumes: [{name: "keys", hostPath: "/srv/keys", mountPath: "/keys", readOnly: true}]}' &&
    eventually 60 "a write of a secret" kubectl create secret generic sealed --from-literal value=kept &&
    contains "the stored secret" "$(etcd_on "$host" get /registry/secrets/default/sealed | tr -d '\000')" k8s:enc:aescbc &&
    easel backup cluster "$CLUSTER" --wait && power_cut "$host" && found HostDown "$host may still be running" &&
    easel restore cluster "$CLUSTER" --yes --wait && returned "$host" && is_whole 1 1 &&
    equal "the secret" "$(kubectl get secret sealed -o 'jsonpath={.data.value}' | base64 -d)" kept
}

# --- data ----------------------------------------------------------------------------------------------------------------

# etcd-io/etcd#11220. While the member crashes again and again, the cause and the phase stay the same.
log_damaged() {
  local host end
  host=$(leader) && on "$host" systemctl stop kubelet && kill_container "$host" etcd || return 1
  # shellcheck disable=SC2016 # expanded on the host
  on "$host" 'dd if=/dev/urandom of="$(ls /var/lib/etcd/member/wal/*.wal | tail -n 1)" bs=4k seek=8 count=2 conv=notrunc status=none &&
    systemctl start kubelet' && found MemberDamaged "its log: " || return 1
  end=$((SECONDS + 60))
  while ((SECONDS < end)); do
    has_finding MemberDamaged "$host" || fail "the damage is no longer named: $(cat "$WORK/diagnosis")" || return 1
    equal "the cluster's phase" "$(cluster_phase)" Failed || return 1
    sleep 1
  done
  easel repair cluster "$CLUSTER" --yes --wait && is_whole 3 1
}
# lose_data HOST [COMMAND]: the command runs on the host while etcd is stopped.
lose_data() {
  on "$1" systemctl stop kubelet && kill_container "$1" etcd &&
    on "$1" "rm -r /var/lib/etcd/member && ${2:-true} && systemctl start kubelet"
}
data_loss_handled() {
  found DataLost "none of the cluster's objects" && equal "the command" "$(finding DataLost .command)" "\"easel restore cluster $CLUSTER\"" &&
    equal "the cluster's phase" "$(cluster_phase)" Failed && backup_fails "$1" || return 1
  ! easel recover cluster "$CLUSTER" --dry-run || fail "a recovery is not refused" || return 1
  easel restore cluster "$CLUSTER" --yes --wait
}
# kubernetes-sigs/kubespray#13261. The survivor of a recovery loses its data while a former member is switched on.
survivor_lost_data() {
  local first second survivor
  first=$(plane 1) second=$(plane 2) survivor=$(plane 3)
  power_cut "$first" "$second" && found QuorumLost "$first, $second may still be running" && easel recover cluster "$CLUSTER" --yes --wait &&
    equal "the members in the manifest" "$(on "$survivor" "sed -n 's/.*--initial-cluster=//p' /etc/kubernetes/manifests/etcd.yaml")" \
      "$survivor=https://$(lab_address "$survivor"):2380" &&
    write_data recovered && easel backup cluster "$CLUSTER" --wait || return 1
  # Without an engine, the former member is not stopped at once.
  kill_easel engine
  power_on "$first" && lose_data "$survivor" && data_loss_handled "its etcd cannot be backed up" || return 1
  eventually 120 "the fencing of $first" fenced_by_an_engine "$first" && easel host reset "$first" --yes --wait && returned "$second" &&
    is_whole 1 1 && has_data recovered
}
# As on the control plane that has created a cluster, etcd starts empty and has a leader.
etcd_emptied() {
  local host
  host=$(plane 1)
  easel backup cluster "$CLUSTER" --wait && lose_data "$host" "sed -i /--initial-cluster-state=/d /etc/kubernetes/manifests/etcd.yaml" &&
    eventually 300 "an empty etcd on $host" etcd_on "$host" endpoint health && data_loss_handled "the cluster's data is gone there" && is_whole 1 1
}
# The only control plane dies, and no free host can write etcd's data. A second restore takes the place of the one that has stopped.
restored_over_stopped() {
  local lost backup host others status=0
  lost=$(plane 1) others=$(printf '%s\n' "${LAB_HOSTS[@]}" | grep -vx -e "$lost" -e "$(member_hosts worker)")
  easel backup cluster "$CLUSTER" --wait && backup=$(newest_backup) && power_cut "$lost" && found HostDown "$lost" || return 1
  for host in $others; do on "$host" mount -o remount,bind,ro /var/lib/etcd || return 1; done
  stops restore cluster "$CLUSTER" || status=1
  for host in $others; do on "$host" mount -o remount,bind,rw /var/lib/etcd || return 1; done
  ((status == 0)) && easel restore cluster "$CLUSTER" --from "$backup" --yes --wait && returned "$lost" && is_whole 1 1 &&
    equal "the number of nodes" "$(kubectl get nodes -o name | wc -l)" 2
}

# The first control plane and the site are cut off from the others, which keep serving.
majority_cut_off() {
  local first second third worker host plan status=0
  first=$(plane 1) second=$(plane 2) third=$(plane 3) worker=$(member_hosts worker)
  for host in "$second" "$third" "$worker"; do drop "$host" "$(lab_address "$first")" "$LAB_GATEWAY" || return 1; done
  found QuorumLost "$second, $third may still be running" && found HostDown "$worker" && plan=$(easel recover cluster "$CLUSTER" --dry-run) &&
    contains "the plan" "$plan" "may still be running" && contains "the plan" "$plan" "second cluster" &&
    easel recover cluster "$CLUSTER" --yes --wait || status=1
  reconnect "$second" "$third" "$worker" && ((status == 0)) || return 1
  eventually 180 "the news of both hosts" are_left_running "$second" "$third" && found SecondCluster "$second, $third" &&
    etcd_on "$second" put still-serving yes || return 1
  easel host reset "$second" --yes --wait && easel host reset "$third" --yes --wait || return 1
  # The worker has missed the change of members.
  if ! causes_are ""; then easel repair cluster "$CLUSTER" --yes --wait; fi
  is_whole 1 1
}
are_left_running() {
  local host
  easel engine --until-idle
  for host in "$@"; do [[ $(host_field "$host" .status.fence.isServing) == true ]] || return 1; done
}

if (($# > 0)); then
  export LAB_KEEP=1 LAB_CONTINUE=1
  begin_scenario
  for name in "$@"; do
    # shellcheck disable=SC2086 # a name with its arguments
    phase "$name" $name
  done
  end_scenario
  exit
fi

begin_scenario
phase "three control planes and a worker created" created
phase "a drain's plan says what it deletes" drain_planned
phase "keys lost, another control plane backs up" keys_lost
phase "a finalizer stops a drain" finalizer_named
phase "the site is cut off" site_cut_off
phase "a member is cut off from the leader" member_cut_off
phase "the leader's log is damaged" log_damaged
phase "a majority is cut off, and given up" majority_cut_off
phase "scaled to 3 + 1" scaled 3 1
phase "the survivor of a recovery loses its data" survivor_lost_data
phase "etcd starts empty" etcd_emptied
phase "a restore over one that has stopped" restored_over_stopped
phase "encrypted secrets restored on another host" encrypted_restored
phase "cluster deleted, hosts clean" deleted
end_scenario
