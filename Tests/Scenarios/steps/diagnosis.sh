# diagnosis.sh: what Easel's status and diagnosis say about the cluster; sourced.
# shellcheck shell=bash
# shellcheck source=cluster.sh
. "$STEPS/cluster.sh"
DIAGNOSIS_TIMEOUT=240

phase_is() { equal "the cluster's phase" "$(cluster_phase)" "$1"; }
# condition_is NAME STATUS
condition_is() {
  equal "the condition $1" "$(cluster_json | jq -r --arg type "$1" '.status.conditions[] | select(.type == $type) | .status')" "$2"
}

# What the running engine has written, without a poll on request.
status_text() {
  cluster_json | jq -r '(.status.observed.defects[]? | "\(.node // "") \(.subject)"), "route \(.status.observed.probes[]?.missingRoutes[]?)",
    (.status.conditions[] | select(.status != "True") | .message)'
}
status_names() { status_text | has "$1"; }
# noticed PATTERN: the status names it within a minute, although nobody has asked.
noticed() {
  local start=$SECONDS
  eventually 60 "a status that names '$1'" status_names "$1" && echo "    '$1' was in the status after $((SECONDS - start)) s"
}

diagnose() { easel diagnose "$CLUSTER" -o json >"$WORK/diagnosis"; }
print_findings() { jq -r '.findings[] | "    \(.cause): \(.summary)", (.evidence[] | "      \(.)"), "      $ \(.command)"' "$WORK/diagnosis"; }
causes_are() { diagnose && print_findings && [[ $(jq -r '[.findings[].cause] | join(" ")' "$WORK/diagnosis") == "$1" ]]; }
# diagnosed CAUSES [PATTERN]: these are the only findings, and the summary of the first has that text.
diagnosed() {
  eventually "$DIAGNOSIS_TIMEOUT" "the diagnosis '$1'" causes_are "$1" && print_findings || return 1
  [[ -z ${2:-} ]] || jq -r '.findings[0].summary' "$WORK/diagnosis" | has "$2" >/dev/null
}
# diagnosis_has PATTERN: of the last diagnosis.
diagnosis_has() { jq -r '.. | strings' "$WORK/diagnosis" | has "$1"; }
advised_command() { jq -r '.findings[0].command' "$WORK/diagnosis"; }
# advised WORD...: the first finding advises this command.
advised() { equal "the advised command" "$(advised_command)" "easel $*"; }
# repaired_by WORD...: runs the command, which is the advised one.
repaired_by() { advised "$@" && easel "$@" --yes --wait; }

healthy() { diagnosed "" && condition_is Ready True; }
repaired() { repaired_by repair cluster "$CLUSTER" && healthy; }
is_whole() { healthy && members_are "$1" "$2" "$FIRST" && data_is_kept; }
scaled() { easel scale cluster "$CLUSTER" --control-plane "$1" --workers "$2" --yes --wait && is_whole "$1" "$2"; }

four_nodes_created() {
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

# After a boot, the API still has the pods and nodes of before. Only the check shows that the cluster works again.
cluster_resumed() {
  local host
  for host in $(control_plane_hosts); do eventually 180 "the API server on $host" api_is_ready "$host" || return 1; done
  keep_engine && eventually 240 "the check" easel check cluster "$CLUSTER" && healthy
}

# refused PATTERN WORD...: the command changes nothing, and says why.
refused() { exits 3 easel "${@:2}" --yes | has "$1"; }
# stopped PATTERN WORD...: the operation stops for that reason, and is aborted.
stopped() { exits 1 easel "${@:2}" --yes --wait | has "$1" && easel abort "$(open_operation)" --yes --wait >/dev/null; }
