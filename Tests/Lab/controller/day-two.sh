# day-two.sh: the steps that break and repair a cluster in controller mode; sourced.
# shellcheck shell=bash

# diagnoses PATTERN
diagnoses() { prints "$1" easel diagnose "$CLUSTER" -o json; }
cut_all() { local host; for host in $(deployed_hosts); do "$LAB_DIR/controller/machine.sh" power-cut "$host"; done; }

# The lab has one build of each provider, so only the inventory says that it is older.
providers_upgraded() {
  kubectl -n capi-system patch providers.clusterctl.cluster.x-k8s.io cluster-api --type merge -p '{"version": "v1.11.1"}' &&
    kubectl delete deployment -A -l "cluster.x-k8s.io/provider=infrastructure-$ENVIRONMENT" &&
    diagnoses "ProviderDown.*easel upgrade providers" && prints "needs v1.12.1" easel upgrade cluster "$CLUSTER" --version v1.35.2 --dry-run &&
    prints "cluster-api goes from v1.11.1" easel upgrade providers "$CLUSTER" --dry-run && easel upgrade providers "$CLUSTER" --yes --wait &&
    await 60 "a clean diagnosis" has_no_finding && prints "no provider" easel upgrade providers "$CLUSTER" --dry-run
}
agent_diagnosed() {
  local object
  for object in deployment/easel-agent "easelcluster/$CLUSTER"; do
    kubectl -n easel-system delete "$object" && await 60 "the diagnosis" diagnoses "AgentDown.*was deleted.*easel upgrade agent" &&
      easel upgrade agent "$CLUSTER" --yes --wait && await 60 "a clean diagnosis" has_no_finding || return 1
  done
}
key_diagnosed() {
  touch "$WORK/refuse-key" && await 120 "the diagnosis" diagnoses "CredentialsRefused.*easel (account add lab)" &&
    rm "$WORK/refuse-key" && await 120 "a clean diagnosis" has_no_finding
}
deployment_diagnosed() {
  local workers=(-l cluster.x-k8s.io/deployment-name)
  touch "$WORK/fail-deployment" && kubectl delete machines.cluster.x-k8s.io "${workers[@]}" --wait=false &&
    await 240 "the diagnosis" diagnoses "MachineNotJoining.*(Installation failed).*easel replace machine" && rm "$WORK/fail-deployment" &&
    easel replace machine "$(machines "${workers[@]}" -o 'jsonpath={.items[0].metadata.name}')" --yes --wait && has_nodes 2 "$THIRD"
}
drain_diagnosed() {
  local worker
  easel get cluster "$CLUSTER" -o json | jq '.spec.pools = [{name: "workers", replicas: 1, rollout: {drainTimeoutSeconds: 5}}]' >"$WORK/cluster.json" &&
    easel apply -f "$WORK/cluster.json" --yes --wait && worker=$(machines -l cluster.x-k8s.io/deployment-name -o name) &&
    kubectl create deployment held --image registry.k8s.io/pause:3.10 --replicas 4 && kubectl create pdb held --selector app=held --max-unavailable 0 &&
    await 120 "the pods' start" kubectl rollout status deployment/held --timeout 10s && easel replace machine "${worker#*/}" --yes &&
    await 180 "the diagnosis" diagnoses "DrainStuck.*disruption budget" && kubectl delete pdb,deployment held &&
    await 300 "the replacement" prints Running cluster_phase && has_nodes 2 "$THIRD"
}
# in_maas HOST FORM: what another user of MAAS does.
in_maas() { in_lab curl -fsS -o /dev/null "http://$LAB_GATEWAY:5240/MAAS/api/2.0/machines/$1/" -d "$2"; }
hand_to_another() { [[ $ENVIRONMENT != maas ]] || { in_maas "$1" op=release && in_maas "$1" "op=deploy&distro_series=kube-$THIRD&user_data=IyBvdGhlcnMK"; }; }
left_to_another() {
  [[ $ENVIRONMENT != maas ]] || { grep -x '# others' "$(host_root "$1")/var/lib/cloud/seed/nocloud/user-data" && in_maas "$1" op=release; }
}
restored() {
  local count worker
  worker=$(host_of "$(machines -l cluster.x-k8s.io/deployment-name -o 'jsonpath={..nodeRef.name}')")
  count=$(deployed_hosts | wc -l)
  kubectl create configmap before && easel backup cluster "$CLUSTER" --wait && backed_up && kubectl create configmap after && cut_all &&
    hand_to_another "$worker" && start_management && diagnoses "easel restore cluster" && easel restore cluster "$CLUSTER" --yes --wait &&
    left_to_another "$worker" &&
    kubectl get configmap before && lacks_data after && has_nodes "$count" "$THIRD" && await 120 "a clean diagnosis" has_no_finding &&
    equal "the number of machines in the environment" "$(deployed_hosts | wc -l)" "$count"
}
nothing_left() {
  await 30 "the release of all machines" prints '^$' deployed_hosts &&
    equal "what the management cluster has" "$(on lab1 kubectl --kubeconfig /etc/kubernetes/admin.conf get cluster-api,secrets -o name 2>&1)" ""
}
removed() { start_management && easel delete cluster "$CLUSTER" --yes --wait && nothing_left; }
single_created() {
  easel create cluster "$CLUSTER" --environment "$ENVIRONMENT" --version "$THIRD" "${FIELDS[@]}" --profile plain@1.0.0 --yes --wait && save_kubeconfig
}
# A cluster of one machine, which runs pods itself. Only it has the agent's image when a new system replaces it.
single_rolled_out() {
  pod_runs "$THIRD" &&
    prints "replaces every machine" easel upgrade cluster "$CLUSTER" --profile plain@2.0.0 --dry-run &&
    easel upgrade cluster "$CLUSTER" --profile plain@2.0.0 --yes --wait && await 120 "a clean diagnosis" has_no_finding &&
    equal "the machine's system" "$(cat "$(host_root "$(deployed_hosts)")/etc/easel-os-layer")" debian@2
}
lost_and_removed() {
  cut_all && not easel delete cluster "$CLUSTER" --yes --wait &&
    easel skip "$(easel get cluster "$CLUSTER" -o json | jq -r .status.operation)" --yes --wait && nothing_left
}
