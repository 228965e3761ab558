#!/bin/bash
# How long a crashing pod takes to reach the Overview. Then the console beside k9s, with 5,000 pods on that API server. LAB_RUNS=3.
# state: air-gap
# deadline: 60
# load: all
. "$STEPS/dashboard.sh"
command -v k9s >/dev/null || fail "k9s is not on the PATH; conda-forge has it"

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

for ((run = 1; run <= ${LAB_RUNS:-3}; run++)); do crash_shown; done
many_pods
in_lab env "KUBECONFIG=$WORK/kubeconfig" "EASEL_BENCH_SITE=$WORK/site" "$LAB_CHECKOUT/.build/optimized/release/easel-bench" pods
echo "From the creation of a crashing pod to its row on the Overview: $(median_of crash) s (median of ${LAB_RUNS:-3}), goal 10"
