# cluster.sh: looks at the cluster on the lab's hosts, apart from what Easel says about it; sourced.
# shellcheck shell=bash disable=SC2034 # the scenarios use the variables
# shellcheck source=site.sh
. "$STEPS/site.sh"
MANIFESTS=/etc/kubernetes/manifests
PKI=/etc/kubernetes/pki

# The kubeconfig names the endpoint, which only members resolve: the client goes to whichever API server answers.
kubectl() {
  local address
  for address in $(control_plane_addresses); do
    in_lab curl -sk -o /dev/null --max-time 2 "https://$address:6443/readyz" || continue
    in_lab "$KUBECTL" --kubeconfig "$WORK/kubeconfig" --cache-dir "$WORK/kubectl" --server "https://$address:6443" "$@"
    return
  done
  fail "no API server answers"
}
save_kubeconfig() { easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig"; }
api_is_ready() { in_lab curl -skf --max-time 2 "https://$(lab_address "$1"):6443/readyz"; }
etcd_on() {
  # shellcheck disable=SC2016 # expanded on the host, whose /usr can be read-only
  on "$1" 'PATH=$PATH:/opt/easel/local/bin' etcdctl --endpoints=https://127.0.0.1:2379 --cacert=$PKI/etcd/ca.crt \
    --cert=$PKI/etcd/healthcheck-client.crt --key=$PKI/etcd/healthcheck-client.key "${@:2}"
}

# --- members -------------------------------------------------------------------------------------------------------------

# The hosts whose kubelet runs an API server, as their own disks say.
control_plane_hosts() {
  local host
  for host in "${LAB_HOSTS[@]}"; do [[ ! -f $(host_root "$host")$MANIFESTS/kube-apiserver.yaml ]] || echo "$host"; done
}
control_plane_addresses() { local host; for host in $(control_plane_hosts); do lab_address "$host"; done; }
workers() {
  local host
  for host in "${LAB_HOSTS[@]}"; do
    [[ ! -f $(host_root "$host")/etc/kubernetes/kubelet.conf || -f $(host_root "$host")$MANIFESTS/kube-apiserver.yaml ]] || echo "$host"
  done
}
# The hosts of the machines that the site has; the disk of a dead host still has its manifests.
member_hosts() { easel get machines -o json | jq -r --arg role "$1" '.items[] | select(.spec.role == $role) | .spec.nodeName' | sort; }
plane() { member_hosts control-plane | sed -n "$1p"; }
machine_on() { host_field "$1" .status.machine; }
free_host() { easel get hosts -o json | jq -r '[.items[] | select(.status.cluster == null) | .metadata.name] | first'; }

cluster_json() { easel get cluster "$CLUSTER" -o json; }
cluster_phase() { cluster_json | jq -r .status.phase; }
open_operation() { cluster_json | jq -er .status.operation; }
ready_nodes() { kubectl get nodes --no-headers | awk '$2 == "Ready"' | wc -l; }
nodes_at() { kubectl get nodes -o 'jsonpath={range .items[*]}{.status.nodeInfo.kubeletVersion}{"\n"}{end}' | grep -cxF "$1"; }
cordon_is() { equal "the cordon of $1" "$(kubectl get node "$1" -o json | jq '.spec.unschedulable // false')" "$2"; }
voting_members() {
  etcd_on "$(control_plane_hosts | head -n 1)" member list -w simple | awk -F', ' '$2 == "started" && $6 == "false"' | wc -l
}
# members_are CONTROL-PLANES WORKERS VERSION
members_are() {
  equal "the cluster's phase" "$(cluster_phase)" Running && save_kubeconfig &&
    equal "the number of control planes" "$(control_plane_hosts | wc -l)" "$1" &&
    equal "the number of workers" "$(workers | wc -l)" "$2" &&
    equal "the number of Ready nodes" "$(ready_nodes)" $(($1 + $2)) &&
    equal "the number of nodes at $3" "$(nodes_at "$3")" $(($1 + $2)) &&
    equal "the number of voting etcd members" "$(voting_members)" "$1"
}
# change JQ [OPTION...]: applies the cluster's definition, as the filter changes its spec.
change() { cluster_json | jq "del(.status) | .spec |= ($1)" >"$WORK/cluster.json" && easel apply -f "$WORK/cluster.json" "${@:2}" --yes --wait; }
deleted() {
  local host
  easel delete cluster "$CLUSTER" --yes --wait || return 1
  for host in "${LAB_HOSTS[@]}"; do host_is_clean "$host" || return 1; done
  equal "the number of free Ready hosts" \
    "$(easel get hosts -o json | jq '[.items[] | select(.status.phase == "Ready" and .status.cluster == null)] | length')" 4
}

# --- pods and data -------------------------------------------------------------------------------------------------------

images_of() { "$(dirname "${KUBECTL/$FIRST/$1}")/kubeadm" config images list --kubernetes-version "$1" 2>/dev/null; }
# pause_image [VERSION]: every host of the cluster has it.
pause_image() { images_of "${1:-$FIRST}" | grep /pause:; }
pod_runs() {
  kubectl delete pod probe --ignore-not-found --grace-period=1 --timeout=2m >/dev/null &&
    kubectl run probe --image "$(pause_image "$1")" --image-pull-policy IfNotPresent >/dev/null &&
    kubectl wait pod/probe '--for=jsonpath={.status.phase}=Running' --timeout 2m
}
pods_on() { kubectl get pods --field-selector "spec.nodeName=$1" -l "$2" -o name | wc -l; }
# kill_container HOST NAME: the kubelet starts it again, unless it is stopped. Fails if none of that name ran.
kill_container() {
  on "$1" "ctr -n k8s.io containers ls -q 'labels.\"io.kubernetes.container.name\"==$2' |
    while read -r id; do ctr -n k8s.io tasks kill -s KILL \$id 2>/dev/null && echo killed; done | grep -c killed" >/dev/null ||
    fail "no container $2 was running on $1"
}

# Retries, as an API server that is ready can still refuse the first write.
write_data() { eventually 60 "a write of '$1'" kubectl create configmap "$1" --from-literal "value=$1"; }
has_data() { equal "the ConfigMap $1" "$(kubectl get configmap "$1" -o 'jsonpath={.data.value}')" "$1"; }
lacks_data() { exits 1 kubectl get configmap "$1" | contains NotFound; }
# What was written first is there, and the cluster takes writes.
data_is_kept() { eventually 60 "the data from before" has_data before && write_data "after-$RANDOM$RANDOM"; }

newest_backup() { easel get backups -o json | jq -r '.items | max_by(.spec.takenAt) | .metadata.name'; }
backed_up() {
  [[ $(easel get backups -o json | jq "[.items[] | select(.spec.cluster == \"$CLUSTER\" and .status.sizeBytes > 0)] | length") -gt 0 ]] ||
    fail "the site has no backup of $CLUSTER: $(easel get backups)"
}

# drained_after_restore VERSION: the second drain has the name of the first, and must still evict a pod.
drained_after_restore() {
  local worker
  worker=$(workers)
  back_up_site undrained && easel drain "$worker" --yes --wait && easel uncordon "$worker" --yes --wait &&
    kubectl create deployment evicted --image "$(pause_image "$1")" && kubectl rollout status deployment/evicted --timeout=2m &&
    equal "the number of its pods on $worker" "$(pods_on "$worker" app=evicted)" 1 &&
    restore_site undrained && easel drain "$worker" --yes --wait && cordon_is "$worker" true &&
    equal "the number of its pods on $worker" "$(pods_on "$worker" app=evicted)" 0 &&
    kubectl delete deployment evicted && easel uncordon "$worker" --yes --wait
}

# --- saved states --------------------------------------------------------------------------------------------------------

# Without their former holders' leases, the controllers begin at once after a restore. The API stays up until the lab is saved.
suspend_lab() {
  local host
  [[ -n $(control_plane_hosts) ]] || return 0
  without_engine
  for host in $(control_plane_hosts); do on "$host" 'systemctl stop kubelet && pkill -KILL -f "^kube-(scheduler|controller-manager)"'; done
  on "$host" "PATH=\$PATH:/opt/easel/local/bin kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir /run/kubectl \
    -n kube-system delete lease kube-scheduler kube-controller-manager"
}
