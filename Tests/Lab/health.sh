# health.sh: what the tests of a cluster's health share; sourced after disasters.sh.
# shellcheck shell=bash disable=SC2154 # scenario.sh sets the variables

# An engine that stays, as on a site with the systemd unit. A crash fails the phase, although the next command would start another engine.
keep_engine() {
  {
    ip netns exec "$LAB_NETNS" "$EASEL" --state "$WORK/site" engine
    case $? in 132 | 133 | 134 | 135 | 136 | 139) echo "the engine crashed" >"$WORK/crash" ;; esac
  } >>"$WORK/leader.log" 2>&1 &
  disown
}
# four_nodes_created [COMMAND]: three control planes, and a worker whose pool has a label and a taint. The command runs just before.
four_nodes_created() {
  easel site init --name lab && repairs_off && keep_engine && add_hosts && easel content pull "$FIRST" && easel content pull "$SECOND" && internet_off &&
    "${1:-true}" || return 1
  easel apply -f - --yes --wait <<END || return 1
apiVersion: easel.internal/v1
kind: Cluster
metadata: {name: $CLUSTER}
spec:
  profile: {name: kubeadm, version: "1.0.0"}
  kubernetesVersion: $FIRST
  controlPlane: {replicas: 3, hosts: [lab1, lab2, lab3]}
  pools:
    - {name: workers, replicas: 1, hosts: [lab4], labels: {rack: r1}, taints: [{key: shop, value: lyon, effect: PreferNoSchedule}]}
END
  members_are 3 1 "$FIRST" && write_data before && healthy
}

# What the running engine has written, without a poll on request.
cluster_json() { easel get cluster "$CLUSTER" -o json; }
status_text() { cluster_json | jq -r '(.status.observed.defects[]? | "\(.node // "") \(.subject)"),
    "route \(.status.observed.probes[]?.missingRoutes[]?)", (.status.conditions[] | select(.status != "True") | .message)'; }
status_names() { [[ $(status_text) == *"$1"* ]]; }
# noticed TEXT: the status names it within a minute, although nobody has asked.
noticed() {
  local start=$SECONDS
  eventually 60 "a status that names '$1'" status_names "$1" && echo "    '$1' was in the status after $((SECONDS - start)) s"
}
phase_is() { equal "the cluster's phase" "$(cluster_phase)" "$1"; }
diagnosis_has() { grep -qF -e "$1" "$WORK/diagnosis" || fail "the diagnosis does not say '$1'"; }
repaired() { repaired_by repair cluster "$CLUSTER" && healthy; }
