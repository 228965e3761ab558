# dashboard.sh: the console and `easel get pods` with real pods; sourced.
# shellcheck shell=bash
# shellcheck source=screen.sh
. "$STEPS/screen.sh"
# shellcheck source=timing.sh
. "$STEPS/timing.sh"

# pod NAME JQ: a pod of busybox that sleeps, changed by the filter.
pod() {
  jq -n --arg name "$1" --arg image "$BUSYBOX" '{apiVersion: "v1", kind: "Pod", metadata: {name: $name, labels: {dashboard: "yes"}},
    spec: {terminationGracePeriodSeconds: 0, containers: [{name: "main", image: $image, imagePullPolicy: "Never", command: ["sleep", "9999"]}]}} | '"$2" |
    kubectl apply -f - >/dev/null
}
pods_deleted() { kubectl delete pods -l dashboard=yes >/dev/null; }

crash_on_screen() { pod crashing '.spec.containers[0].command = ["sh", "-c", "echo no database; exit 3"]' && see "pod default/crashing"; }
shows_pods_and_load() { screen capture-pane -p | tr -d '\n' | has '[0-9]+/[0-9]+ +[0-9]+/[0-9]+ .* [0-9]+% '; }
# Until its second restart, the pod does not count as failing in the moments in which it runs.
crashes_steadily() { (($(kubectl get pod crashing -o 'jsonpath={.status.containerStatuses[0].restartCount}') > 1)); }
# Pods of Kubernetes that have crashed on a busy machine can stand above it.
crash_selected() {
  local above
  above=$(screen capture-pane -p | sed -n '/Needs attention/,/pod default\/crashing/p' | sed '/remedies:/d' | tail -n +3 | wc -l) && screen send-keys Home || return 1
  for (( ; above > 0; above--)); do screen send-keys Down; done
  eventually 5 "the selection" shows '^>.*pod default/crashing'
}
crash_shown() {
  open_console "$EASEL" --state "$WORK/site" && eventually 120 "the pods and the load" shows_pods_and_load && timed crash crash_on_screen &&
    eventually 120 "the second restart" crashes_steadily && eventually 60 "the pod's selection" crash_selected &&
    screen capture-pane -p && screen send-keys L && see "(no database)" && screen kill-server && pods_deleted
}

pod_columns() { awk 'NR > 1 { print $1, $2, $3, $4, $5 }' | sort; }
pods_agree() {
  kubectl get pods -A | pod_columns >"$WORK/pods" && (($(grep -cE 'Completed|ErrImageNeverPull|Init:(Error|0/1)|unplaced.*Pending|sidecar 2/2' "$WORK/pods") == 6)) &&
    easel get pods --cluster "$CLUSTER" | pod_columns | diff "$WORK/pods" -
}

pods_as_kubectl_prints_them() {
  local init='.spec.initContainers = [.spec.containers[0] | .name = "init"]'
  pod completed '.spec.restartPolicy = "Never" | .spec.containers[0].command = ["true"]' && pod no-image '.spec.containers[0].image += "-missing"' &&
    pod unplaced '.spec.nodeSelector = {zone: "none"}' && pod waiting "$init" && pod sidecar "$init"' | .spec.initContainers[0].restartPolicy = "Always"' &&
    pod init-failed "$init"' | .spec.restartPolicy = "Never" | .spec.initContainers[0].command = ["false"]' || return 1
  eventually 120 "the same table" pods_agree && pods_deleted && easel check host lab4 | has 'member (lab[1-3]) +ok' || return 1
  # In controller mode, the load is read from these fields.
  kubectl get --raw /api/v1/nodes/lab4/proxy/stats/summary |
    jq -e '.node | [.cpu.usageNanoCores, .memory.workingSetBytes, .memory.availableBytes, .fs.capacityBytes, .fs.availableBytes] | all(. > 0)'
}
