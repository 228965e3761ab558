#!/bin/bash
# dashboard-bench.sh EASEL-BENCH: on 1 + 1 of the lab's hosts, how long a crashing pod takes to reach the Overview. Then the console
# beside k9s, which must be on the PATH, with 5,000 pods on that API server. LAB_RUNS=3.
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
for part in settings timing dashboard; do
  # shellcheck source=/dev/null
  . "$here/$part.sh"
done
command -v k9s >/dev/null || die "k9s is not on the PATH; conda-forge has it"

# shellcheck disable=SC2119 # without options
two_nodes_created() {
  easel site init --name lab && add_hosts && easel content pull "$FIRST" --image "$BUSYBOX" &&
    easel create cluster "$CLUSTER" --workers 1 --worker-hosts lab4 --version "$FIRST" --image "$BUSYBOX" --yes --wait && members_are 1 1 "$FIRST"
}

# No scheduler takes them, so their status is written in the place of a kubelet.
many_pods() {
  jq -n --arg now "$(date -u +%FT%TZ)" '{apiVersion: "v1", kind: "List", items: [range(5000) | {apiVersion: "v1", kind: "Pod",
    metadata: {namespace: "default", name: "bench-\(.)", labels: {app: "web", shard: "\(. % 50)"}},
    spec: {schedulerName: "none", containers: [{name: "web", image: "registry.example/web:1", ports: [{containerPort: 80}],
      env: [{name: "MODE", value: "production"}], resources: {requests: {cpu: "10m", memory: "32Mi"}}}]},
    status: {phase: "Running", qosClass: "Burstable", conditions: [{type: "Ready", status: "True", lastTransitionTime: $now}],
      containerStatuses: [{name: "web", image: "registry.example/web:1", imageID: "", ready: true, restartCount: 0, state: {running: {startedAt: $now}}}]}}]}' \
    >"$WORK/pods.json" && kubectl create --validate=false -f "$WORK/pods.json" >/dev/null &&
    kubectl apply --server-side --validate=false --subresource=status -f "$WORK/pods.json" >/dev/null
}

compared() { in_lab env "KUBECONFIG=$WORK/kubeconfig" "EASEL_BENCH_SITE=$WORK/site" "$1" pods; }

begin_scenario
[[ -d $WORK/site ]] || phase "1 + 1 created" two_nodes_created
rm -f "$WORK/crash.seconds"
for ((run = 1; run <= ${LAB_RUNS:-3}; run++)); do phase "a crashing pod $run" crash_shown; done
phase "5,000 pods created" many_pods
phase "beside k9s" compared "$1"
end_scenario || exit
echo "From the creation of a crashing pod to its row on the Overview: $(median_of crash) s (median of ${LAB_RUNS:-3}), goal 10"
