# life.sh: the steps that the lab's scenarios and cloud-test share; sourced. The caller provides the functions easel, kubectl, cut_power,
# stop_site, stop_management and start_traffic, the versions SECOND and THIRD, and the arrays FIELDS and PROFILE.
# shellcheck shell=bash

# await SECONDS WHAT COMMAND...: like eventually, but SLOWNESS stretches the seconds.
await() {
  local limit=$1 what=$2
  shift 2
  eventually $((limit * ${SLOWNESS:-1})) "$what" "$@"
}
# prints PATTERN COMMAND...: in all of its output.
prints() { [[ $("${@:2}" 2>&1) =~ $1 ]] || fail "'${*:2}' does not print '$1'"; }
has_no_finding() { prints "no problem found" easel diagnose "$CLUSTER"; }
machines() { kubectl get machines.cluster.x-k8s.io "$@"; }
define() { kubectl -n easel-system patch easelcluster "$CLUSTER" --type merge -p "{\"spec\": $1}"; }
web_runs() { prints '^2$' kubectl get deployment web -o 'jsonpath={.status.availableReplicas}'; }
# has_nodes COUNT VERSION: and no other node or machine.
has_nodes() {
  [[ $(kubectl get nodes --no-headers | awk '{ print $2, $5 }' | uniq -c | xargs) == "$1 Ready $2" &&
    $(machines --no-headers -o custom-columns=:.status.phase | uniq -c | xargs) == "$1 Running" ]]
}
# Afterwards no engine runs, whether one did or not.
without_site() { stop_site 2>/dev/null || true; }
is_gone() { local found; found=$(machines "$1" --ignore-not-found -o name) && [[ -z $found ]]; }
replaced() {
  local machine
  machine=$(kubectl get node "$1" -o 'jsonpath={.metadata.annotations.cluster\.x-k8s\.io/machine}') && cut_power "$1" &&
    await 900 "the deletion of $machine" is_gone "$machine" && await 600 "its replacement" has_nodes 5 "$SECOND" &&
    await 120 "the application's recovery" web_runs
}
# answering SECONDS COMMAND...: no request to the application may fail for longer while the command runs.
answering() {
  local limit=$1
  shift
  : >"$WORK/traffic.log"
  "$@" || return 1
  awk -v limit="$limit" -v what="${FUNCNAME[1]}" '$2 == "-" { answers += $4 } $2 != "-" { failures++; if ($3 > longest) longest = $3 }
    END { printf "%s: %d answers, %d failures, the longest for %.1f s\n", what, answers, failures, longest; exit !(answers && longest <= limit) }' \
    "$WORK/traffic.log"
}

# Easel's own waiting is the time in which none of its tasks runs, and Cluster API has no machine on its way to being Running and Ready.
# The pivot's killed attempt counts as waiting, as its start is not kept.
report_waiting() {
  { easel get tasks -o json && kubectl get nodes -o json && machines -o json; } | jq -rs --arg name "create-$CLUSTER-" '
    def time: (.[:19] + "Z" | fromdate) + ("0" + .[19:-1] | tonumber);
    [.[0].items[] | select(.metadata.name | startswith($name)) |
      {stage: (.metadata.name / "/")[2], start: (.status.startedAt | time), end: (.status.finishedAt | time)}] as $tasks |
    def task($stage): $tasks | map(select(.stage == $stage)) | last;
    (([$tasks[].end] | max) - ([$tasks[].start] | min)) as $total |
    (([.[1].items[].metadata.creationTimestamp | time] | min) - task("create-first-objects").end) as $first |
    (([.[2].items[].status | .lastUpdated, (.conditions[] | select(.type == "NodeReady").lastTransitionTime) | time] | max)
      - task("hand-over").end) as $others |
    ($total - $first - $others - ($tasks | map(.end - .start) | add)) as $waiting |
    "created in \($total | round) s: own waiting \($waiting | round) s (\(100 * $waiting / $total | round) %), machines \($first + $others | round) s, "
      + ($tasks | map("\(.stage) \(.end - .start | round) s") | join(", "))'
}
has_objects() { easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" && kubectl get clusters.cluster.x-k8s.io; }
# created VERSION
created() {
  cat >"$WORK/patch.yaml" <<END
kind: Deployment
spec: {template: {spec: {containers: [{name: autoscaler, args+: [--scale-down-delay-after-add=10s, --scale-down-unneeded-time=10s,
  --unremovable-node-recheck-timeout=10s, --skip-nodes-with-system-pods=false]}]}}}
END
  easel create cluster "$CLUSTER" --environment "$ENVIRONMENT" --control-plane 3 --workers 2 --version "$1" "${FIELDS[@]}" \
    "${PROFILE[@]}" --set unhealthySeconds=30 --patch "$WORK/patch.yaml" --yes && await 900 "Cluster API in the new cluster" has_objects || return 1
  # The Cluster is the first object that a pivot copies.
  eventually 600 "the pivot" kubectl get clusters.cluster.x-k8s.io "$CLUSTER" && stop_site &&
    equal "the pause of the half-moved cluster" "$(kubectl get clusters.cluster.x-k8s.io "$CLUSTER" -o 'jsonpath={.spec.paused}')" true || return 1
  easel engine --until-idle && equal "the phase" "$(cluster_phase)" Running && has_nodes 5 "$1" && web_runs &&
    kubectl -n easel-system get easelcluster "$CLUSTER" -o 'jsonpath={.metadata.annotations.easel\.dev/applied}' | contains '"isFromAgent":true' &&
    report_waiting && stop_management && start_traffic
}
# The pods' grace period is the time that the endpoints have to change.
upgraded() {
  local dns=(-n kube-system get deployment coredns -o 'jsonpath={..image}') before
  before=$(kubectl "${dns[@]}")
  answering 5 easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait && await 60 "five new nodes" has_nodes 5 "$SECOND" &&
    { [[ $(kubectl "${dns[@]}") != "$before" ]] || fail "CoreDNS is still $before"; }
}
# A drain may have spread them, so they are first gathered on one control plane.
controllers_cut() {
  local node others
  node=$(kubectl -n easel-system get pods -l app.kubernetes.io/name=easel-agent -o 'jsonpath={.items[0].spec.nodeName}') || return 1
  others=(-l "kubernetes.io/hostname!=$node")
  kubectl cordon "${others[@]}" && kubectl delete pods -A -l cluster.x-k8s.io/provider &&
    await 300 "the controllers' move" kubectl wait pods -A -l cluster.x-k8s.io/provider --for condition=Ready --timeout 10s &&
    kubectl uncordon "${others[@]}" && answering 5 replaced "$node"
}
# Kubernetes takes up to a minute to notice the dead node, and keeps its pod in the endpoints until then.
worker_replaced_alone() {
  without_site && answering 60 replaced "$(kubectl get pods -l app=web -o 'jsonpath={.items[0].spec.nodeName}')"
}
edited_alone() {
  without_site && define '{"kubernetesVersion": "'"$THIRD"'", "pools": [{"name": "workers", "replicas": 3}]}' &&
    answering 5 await 2400 "six nodes at $THIRD" has_nodes 6 "$THIRD"
}
# Each of these pods needs a node of its own.
autoscaled_alone() {
  define '{"pools": [{"name": "workers", "replicas": 3, "maxReplicas": 4}]}' &&
    kubectl create deployment load --image registry.k8s.io/pause:3.10 --replicas 4 --dry-run=client -o json |
    jq '.spec.template.spec.containers[0].ports = [{containerPort: 80, hostPort: 8080}]' | kubectl create -f - &&
    await 600 "a worker for the pending pod" has_nodes 7 "$THIRD" && await 120 "its start" kubectl rollout status deployment/load --timeout 10s &&
    kubectl delete deployment load && answering 5 await 600 "the removal of a worker" has_nodes 6 "$THIRD"
}
followed() {
  ! stop_site || fail "the site has been running" || return 1
  await 120 "a clean diagnosis" has_no_finding &&
    equal "the site's definition" "$(easel get cluster "$CLUSTER" -o json | jq -r '.spec | "\(.kubernetesVersion) \(.pools[0].maxReplicas)"')" "$THIRD 4"
}
