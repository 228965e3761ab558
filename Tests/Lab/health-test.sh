#!/bin/bash
# health-test.sh [PHASE...]: breaks a cluster in ways that leave its nodes Ready, and checks that status, diagnosis and repair know it.
# With names of functions, it runs only those, on the cluster that LAB_KEEP=1 has left.
# shellcheck disable=SC2317 # phases are called by name
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=disasters.sh
. "$here/disasters.sh"
# shellcheck source=health.sh
. "$here/health.sh"

MANIFESTS=/etc/kubernetes/manifests
check_fails() {
  local status=0
  easel check cluster "$CLUSTER" >"$WORK/check" || status=$?
  cat "$WORK/check"
  equal "the exit status" "$status" 1 && grep -qF -e "$1" "$WORK/check"
}
waiting_pod() { kubectl run waiting --image "$(image_named pause "$FIRST")" --image-pull-policy Never --overrides '{"spec":{"nodeName":"lab4"}}'; }
waiting_pod_ran() { kubectl wait pod waiting --for condition=Ready --timeout 3m && kubectl delete pod waiting --grace-period 1; }

checked() {
  easel check cluster "$CLUSTER" && condition_is Working True &&
    equal "what the check has left" "$(kubectl get pods,services -A -l easel.internal/check -o name)" "" &&
    easel diagnose "$CLUSTER" | grep -F "pods resolve its name" &&
    equal "the members that etcd's gateway lists" "$(on lab1 /run/easel-agent/program member inspect "$(lab_address lab1)" | grep -c ^etcd-member)" 3
}
forward_policy() { on lab4 iptables -P FORWARD DROP && easel check cluster "$CLUSTER" && on lab4 iptables -P FORWARD ACCEPT; }

# --- what is missing -----------------------------------------------------------------------------------------------------

scheduler_missing() {
  local host
  for host in $(control_plane_hosts); do on "$host" mv $MANIFESTS/kube-scheduler.yaml /root/ || return 1; done
  noticed kube-scheduler.yaml && phase_is Failed && eventually 60 "a stalled lease" condition_is Working False &&
    diagnosed "Missing Missing Missing" kube-scheduler.yaml && diagnosis_has "no kube-scheduler renews its lease" && repaired
}
proxy_missing() { kubectl -n kube-system delete daemonset kube-proxy && noticed kube-proxy && diagnosed Missing kube-proxy && repaired; }
agent_lost() {
  local host
  kubectl delete crd easelclusters.easel.dev && diagnosed AgentDown && repaired_by upgrade agent "$CLUSTER" && healthy || return 1
  for host in lab1 lab2 lab3; do on "$host" 'ctr -n k8s.io images ls -q | grep ^easel.dev/ | xargs ctr -n k8s.io images rm' || return 1; done
  kubectl -n easel-system delete pods --all && diagnosed AgentDown && repaired_by upgrade agent "$CLUSTER" && healthy
}
dns_service_missing() { kubectl -n kube-system delete service kube-dns && noticed kube-dns && diagnosed DNSDown kube-dns && repaired; }
keys_missing() {
  on lab1 'cd /etc/kubernetes/pki && rm ca.key sa.key sa.pub apiserver.key apiserver.crt etcd/ca.key' && noticed ca.key &&
    kill_container lab1 kube-apiserver && diagnosed Missing lab1 && repaired &&
    cmp "$(host_root lab1)/etc/kubernetes/pki/ca.key" "$(host_root lab2)/etc/kubernetes/pki/ca.key"
}
node_deleted() {
  local node
  for node in lab3 lab4; do
    kubectl delete node $node && diagnosed NodeNotReady $node && repaired || return 1
  done
  equal "role and taint of lab3" "$(kubectl get nodes -l node-role.kubernetes.io/control-plane --field-selector metadata.name=lab3 \
    -o 'jsonpath={.items[*].spec.taints[*].key}')" node-role.kubernetes.io/control-plane &&
    equal "label and taint of lab4" "$(kubectl get node lab4 -o 'jsonpath={.metadata.labels.rack} {.spec.taints[*].key}')" "r1 shop"
}

# --- the network ---------------------------------------------------------------------------------------------------------

has_rules() { [[ $(on lab4 iptables-save | grep -c easel-) == 4 ]]; }
rules_flushed() {
  on lab4 nft flush ruleset && eventually 30 "the four rules" has_rules && noticed "packet filter rule" &&
    diagnosed "Restored Restored Restored" lab4 && repaired
}
# For its first second the connection finds no translation, as if kube-proxy had not started.
connected_before_kube_proxy() {
  waiting_pod && kubectl wait pod waiting --for condition=Ready --timeout 3m && on lab4 bash -e <<'END' && waiting_pod_ran
iptables -t nat -I PREROUTING -d 10.96.0.1 -j ACCEPT
ip netns exec "$(ip netns | grep -om 1 '^cni-[^ ]*')" timeout 20 bash -c ': </dev/tcp/10.96.0.1/443' &
sleep 1
iptables -t nat -D PREROUTING -d 10.96.0.1 -j ACCEPT
wait $!
END
}
forwards() { [[ $(on lab3 sysctl -n net.ipv4.ip_forward) == 1 ]]; }
forwarding_off() {
  on lab3 sysctl -w net.ipv4.ip_forward=0 && eventually 30 "forwarding" forwards && noticed ip_forward && diagnosed Restored lab3 && repaired
}
addresses_leaked() {
  local network
  network=$(on lab4 cat /etc/cni/net.d/00-easel.conflist | grep -oE '10\.244\.[0-9]+')
  on lab4 "cd /var/lib/cni/networks/easel && for n in \$(seq 2 254); do test -e $network.\$n || echo leaked >$network.\$n; done" &&
    waiting_pod && noticed /var/lib/cni/networks/easel && phase_is Failed && diagnosed AddressesExhausted lab4 && repaired && waiting_pod_ran
}
large_packets_lost() {
  local status=0
  on lab4 'nft add table ip lab && nft add chain ip lab mtu "{ type filter hook forward priority -10; }" && nft add rule ip lab mtu meta length gt 1400 drop' &&
    check_fails "with small packets, but not" && phase_is Failed && diagnosed CheckFailed "full-size packets" || status=1
  on lab4 nft delete table ip lab && healthy && return "$status"
}
set_mtu() { local mtu=$1 host; shift; for host in "$@"; do on "$host" ip link set eth0 mtu "$mtu" || return 1; done; }
# Where all hosts have the smaller MTU, each tells its own pods so. One host alone loses what the others send.
mtu_lowered() {
  local status=0
  set_mtu 1300 lab4 && check_fails "with small packets, but not" && set_mtu 1300 lab1 lab2 lab3 && easel check cluster "$CLUSTER" || status=1
  set_mtu 1500 "${LAB_HOSTS[@]}" && healthy && return "$status"
}

# --- what does not work --------------------------------------------------------------------------------------------------

kubelet_read_only() {
  local status=0
  on lab4 mount -o remount,bind,ro /var/lib/kubelet && noticed /var/lib/kubelet && phase_is Failed && diagnosed ReadOnlyFilesystem lab4 || status=1
  on lab4 mount -o remount,bind,rw /var/lib/kubelet && healthy && return "$status"
}
checkpoint_damaged() {
  on lab4 "printf '\0\0\0\0' >/var/lib/kubelet/cpu_manager_state; systemctl restart kubelet" && noticed "kubelet does not run" || return 1
  for _ in {1..20}; do phase_is Failed && sleep 2 || return 1; done
  diagnosed KubeletStopped lab4 && diagnosis_has /var/lib/kubelet/cpu_manager_state && repaired
}
scheduler_hangs() {
  local host
  for host in $(control_plane_hosts); do on "$host" pkill -STOP -x kube-scheduler || return 1; done
  noticed kube-scheduler && diagnosed ComponentDown kube-scheduler && repaired
}
# The kubelet would restart it before a diagnosis has ended.
api_server_hangs() {
  local status=0
  on lab2 pkill -STOP -x kube-apiserver && noticed "API server is not ready on lab2" && phase_is Failed || status=1
  on lab2 pkill -CONT -x kube-apiserver && healthy && return "$status"
}
runtime_hangs() {
  on lab4 pkill -STOP -x containerd && noticed "containerd does not respond on lab4" && phase_is Unknown &&
    DIAGNOSIS_TIMEOUT=300 diagnosed NodeNotReady lab4 && diagnosis_has "containerd runs, but does not respond" && repaired
}
webhook_dead() {
  local status=0
  kubectl create service clusterip gate --tcp 443 && kubectl apply -f - <<END || return 1
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: gate}
webhooks:
  - name: gate.example.org
    failurePolicy: Fail
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig: {service: {namespace: default, name: gate}}
    rules: [{operations: [CREATE, UPDATE], apiGroups: ["*"], apiVersions: ["*"], resources: ["*"]}]
END
  noticed gate.example.org && phase_is Failed && diagnosed DeadWebhook gate &&
    easel scale cluster "$CLUSTER" --workers 0 --dry-run | grep -F "ValidatingWebhookConfiguration gate" || status=1
  kubectl delete validatingwebhookconfiguration gate && kubectl delete service gate && DIAGNOSIS_TIMEOUT=360 healthy && return "$status"
}
# Calls to the webhook time out, as they do until kube-proxy has a rule for its Service.
webhook_hangs() {
  local host status=0
  for host in $(control_plane_hosts); do
    on "$host" 'nft add table ip lab && nft add chain ip lab calls "{ type filter hook output priority -300; }" &&
      nft add rule ip lab calls ip daddr 10.96.0.0/12 ip daddr != 10.96.0.1 tcp dport 443 drop' || return 1
  done
  webhook_dead || status=1
  for host in $(control_plane_hosts); do on "$host" nft delete table ip lab || status=1; done
  return "$status"
}
api_service_dead() {
  local status=0
  kubectl apply -f - <<END || return 1
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.metrics.k8s.io}
spec: {group: metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 100, versionPriority: 100, insecureSkipTLSVerify: true,
  service: {namespace: kube-system, name: metrics-server}}
END
  diagnosed DeadExtension v1beta1.metrics.k8s.io && phase_is Running || status=1
  kubectl delete apiservice v1beta1.metrics.k8s.io && healthy && return "$status"
}

# --- people and their tools ----------------------------------------------------------------------------------------------

cordoned_by_kubectl() {
  kubectl cordon lab4 && easel uncordon lab4 --yes --wait && equal "the cordon" "$(kubectl get node lab4 -o 'jsonpath={.spec.unschedulable}')" ""
}
# While the reboot stands, a second change is refused with its name.
budget_stops_reboot() {
  local operation status=0
  kubectl create deployment web --image "$(image_named pause "$FIRST")" && kubectl rollout status deployment/web --timeout 2m &&
    kubectl create pdb web --selector app=web --min-available 1 &&
    cluster_json | jq '.spec.pools[0].rollout.drainTimeoutSeconds = 20' | easel apply -f - --yes --wait &&
    operation=$(easel host reboot lab4 --yes -o name) && operation=${operation#operation/} || return 1
  { ! easel backup cluster "$CLUSTER" && ! easel scale cluster "$CLUSTER" --workers 0 --yes; } 2>"$WORK/refused" &&
    equal "the refusals that name $operation" "$(grep -c "^error: .*$operation" "$WORK/refused")" 2 &&
    diagnosed OperationStopped && diagnosis_has default/web && diagnosis_has "easel abort $operation" || status=1
  easel abort "$operation" --yes --wait && kubectl delete pdb,deployment web &&
    equal "the cordon" "$(kubectl get node lab4 -o 'jsonpath={.spec.unschedulable}')" "" && healthy && return "$status"
}
renewed_by_hand() { on lab2 kubeadm certs renew all >/dev/null && healthy; }
changes_accepted() {
  on lab2 "echo '# mine' >>$MANIFESTS/kube-scheduler.yaml" && kubectl -n kube-system patch configmap coredns -p '{"data":{"mine":"yes"}}' &&
    diagnosed "Changed Changed" lab2 && phase_is Running && easel accept changes "$CLUSTER" --yes --wait && healthy &&
    on lab2 grep -x "'# mine'" $MANIFESTS/kube-scheduler.yaml
}
second_manifest() {
  local status=0
  on lab2 cp $MANIFESTS/kube-scheduler.yaml $MANIFESTS/kube-scheduler.yaml.bak && diagnosed StrayManifest kube-scheduler.yaml.bak || return 1
  easel check upgrade "$CLUSTER" --version "$SECOND" >"$WORK/check" || status=$?
  equal "the exit status of the check" "$status" 3 && grep -F kube-scheduler.yaml.bak "$WORK/check" || return 1
  easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes 2>"$WORK/refused" && { fail "the upgrade was accepted"; return 1; }
  grep -F kube-scheduler.yaml.bak "$WORK/refused" && repaired && on lab2 ls /var/lib/easel-saved$MANIFESTS/kube-scheduler.yaml.bak.*
}
upgraded() { easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait && members_are 3 1 "$SECOND" && healthy; }

if (($# > 0)); then
  export LAB_KEEP=1 LAB_CONTINUE=1
  begin_scenario
  [[ ! -d $WORK/site ]] || keep_engine
  for name in "$@"; do phase "$name" "$name"; done
  end_scenario
  exit
fi

begin_scenario
phase "3 + 1 created" four_nodes_created
phase "the check passes, and leaves nothing" checked
phase "FORWARD drops by default" forward_policy
phase "no scheduler has a manifest" scheduler_missing
phase "kube-proxy deleted" proxy_missing
phase "the agent's definition deleted, then its image" agent_lost
phase "the DNS Service deleted" dns_service_missing
phase "keys deleted, the API server killed" keys_missing
phase "nodes deleted" node_deleted
phase "packet filter flushed" rules_flushed
phase "a pod connects before kube-proxy" connected_before_kube_proxy
phase "forwarding turned off" forwarding_off
phase "pod addresses leaked" addresses_leaked
phase "large packets lost" large_packets_lost
phase "one host has a smaller MTU" mtu_lowered
phase "the kubelet's directory is read-only" kubelet_read_only
phase "the kubelet's checkpoint damaged" checkpoint_damaged
phase "the schedulers hang" scheduler_hangs
phase "an API server hangs" api_server_hangs
phase "containerd hangs" runtime_hangs
phase "a webhook without a server" webhook_dead
phase "a webhook that times out" webhook_hangs
phase "an APIService without a server" api_service_dead
phase "a cordon of kubectl's ended" cordoned_by_kubectl
phase "a disruption budget stops a reboot" budget_stops_reboot
phase "certificates renewed by hand" renewed_by_hand
phase "changes by hand accepted" changes_accepted
phase "a second manifest refuses the upgrade" second_manifest
phase "upgraded without a false alarm" upgraded
end_scenario
