# day-two.sh: the phases of controller-test that break and repair the cluster; sourced.
# shellcheck shell=bash disable=SC2034

DAY_TWO=(single_rolled_out providers_upgraded drain_diagnosed restored lost_and_removed)

diagnoses() { prints "$1" easel diagnose "$CLUSTER" -o json; }
cut_all() { local host; for host in $(deployed_hosts); do "$LAB_DIR/controller/machine.sh" power-cut "$host"; done; }

# The lab has one build of each provider, so only the inventory says that it is older.
providers_upgraded() {
  kubectl -n capi-system patch providers.clusterctl.cluster.x-k8s.io cluster-api --type merge -p '{"version": "v1.11.1"}' &&
    kubectl delete deployment -A -l "cluster.x-k8s.io/provider=infrastructure-$ENVIRONMENT" &&
    diagnoses "ProviderDown.*easel upgrade providers" && prints "needs v1.12.1" easel upgrade cluster "$CLUSTER" --version v1.35.2 --dry-run &&
    prints "cluster-api goes from v1.11.1" easel upgrade providers "$CLUSTER" --dry-run && easel upgrade providers "$CLUSTER" --yes --wait &&
    await 60 "a clean diagnosis" easel diagnose "$CLUSTER" && prints "no provider" easel upgrade providers "$CLUSTER" --dry-run
}
drain_diagnosed() {
  local worker
  easel get cluster "$CLUSTER" -o json | jq '.spec.pools = [{name: "workers", replicas: 1, rollout: {drainTimeoutSeconds: 5}}]' >"$WORK/cluster.json" &&
    easel apply -f "$WORK/cluster.json" --yes --wait && worker=$(machines -l cluster.x-k8s.io/deployment-name -o name) &&
    kubectl create deployment held --image registry.k8s.io/pause:3.10 --replicas 4 && kubectl create pdb held --selector app=held --max-unavailable 0 &&
    await 120 "the pods' start" kubectl rollout status deployment/held --timeout 10s && easel replace machine "${worker#*/}" --yes &&
    await 180 "the diagnosis" diagnoses "DrainStuck.*disruption budget" && kubectl delete pdb,deployment held &&
    easel engine --until-idle && has_nodes 2 "$THIRD"
}
restored() {
  local count
  count=$(deployed_hosts | wc -l)
  kubectl create configmap before && easel backup cluster "$CLUSTER" --wait && backed_up && kubectl create configmap after && cut_all &&
    start_management && diagnoses "easel restore cluster" && easel restore cluster "$CLUSTER" --yes --wait &&
    kubectl get configmap before && ! kubectl get configmap after && has_nodes "$count" "$THIRD" && await 120 "a clean diagnosis" easel diagnose "$CLUSTER" &&
    equal "the number of machines in the environment" "$(deployed_hosts | wc -l)" "$count"
}
nothing_left() {
  await 30 "the release of all machines" prints '^$' deployed_hosts &&
    equal "what the management cluster has" "$(on lab1 kubectl --kubeconfig /etc/kubernetes/admin.conf get cluster-api,secrets -o name 2>&1)" ""
}
removed() { start_management && easel delete cluster "$CLUSTER" --yes --wait && nothing_left; }
# A cluster of one machine, which runs pods itself. Only it has the agent's image when a new system replaces it.
single_rolled_out() {
  # shellcheck disable=SC2154 # the scenario's
  easel create cluster "$CLUSTER" --environment "$ENVIRONMENT" --version "$THIRD" "${fields[@]}" --profile plain@1.0.0 --yes --wait &&
    easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" && pod_runs "$THIRD" &&
    prints "replaces every machine" easel upgrade cluster "$CLUSTER" --profile plain@2.0.0 --dry-run &&
    easel upgrade cluster "$CLUSTER" --profile plain@2.0.0 --yes --wait && await 120 "a clean diagnosis" easel diagnose "$CLUSTER" &&
    equal "the machine's system" "$(cat "$(host_root "$(deployed_hosts)")/etc/easel-os-layer")" debian@2
}
lost_and_removed() {
  cut_all && ! easel delete cluster "$CLUSTER" --yes --wait &&
    easel skip "$(easel get cluster "$CLUSTER" -o json | jq -r .status.operation)" --yes --wait && nothing_left
}
