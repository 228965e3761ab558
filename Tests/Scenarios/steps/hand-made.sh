# hand-made.sh: clusters that kubeadm makes by hand, and what their hosts and their API hold; sourced.
# shellcheck shell=bash disable=SC2016,SC2034 # hosts expand what is in single quotes, and the states use the variables
ENDPOINT=api.shop.example

# by_hand HOST STEP [ARGUMENT...]
by_hand() { on "$1" "VERSION=${HAND_VERSION:-$FIRST} INTERNET=$LAB_INTERNET bash -s ${*:2}" <"$LAB_DIR/hand-made.sh"; }
# admin ARGUMENT...: kubectl as the administrator uses it, on ADMIN_HOST or lab1.
admin() { on "${ADMIN_HOST:-lab1}" kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir /run/kubectl "${@@Q}"; }

# kubeadm_init [OPTION...]: on lab1. The standard input has the first documents of its configuration.
kubeadm_init() {
  {
    cat
    printf -- '---\napiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\ncgroupDriver: cgroupfs\nfailSwapOn: false\nmaxPods: 90\n'
    printf -- '---\napiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nconntrack: {maxPerCore: 0}\n'
  } | on lab1 "cat >/root/kubeadm.yaml && kubeadm init --config /root/kubeadm.yaml $*"
}
# kubeadm_join HOST [OPTION...]
kubeadm_join() { on "$1" "$(on lab1 kubeadm token create --print-join-command 2>/dev/null) ${*:2}"; }
nodes_are_ready() { equal "the number of Ready nodes" "$(admin get nodes --no-headers | awk '$2 == "Ready"' | wc -l)" "$1"; }
pods_are_ready() {
  admin get pods -A -o json | jq -e '[.items[] | select(all(.status.conditions[]?; .type != "Ready" or .status != "True"))] | length == 0'
}
# The pods have started since the hosts did: after a restore, the API first has those of before.
pods_are_new() {
  admin get pods -A -o json | jq -e --argjson boot "$(on lab1 stat -c %Y /run/lab-sysctl)" \
    'all(.items[].status.containerStatuses[]?; .state.running.startedAt // "1970-01-01T00:00:00Z" | fromdate >= $boot - 5)'
}
# kubeadm starts both DNS pods on the first node.
dns_spread() { admin -n kube-system delete "$(admin -n kube-system get pods -l k8s-app=kube-dns -o name | head -n 1)" --wait=false; }
# settled NODES
settled() {
  eventually 240 "the nodes" nodes_are_ready "$1" && eventually 240 "new pods" pods_are_new && eventually 240 "the pods" pods_are_ready
}
suspend_lab() {
  local host
  [[ -n $(control_plane_hosts) ]] || return 0
  for host in $(control_plane_hosts); do on "$host" 'systemctl stop kubelet && pkill -KILL -f "^kube-(scheduler|controller-manager)"'; done
  admin -n kube-system delete lease kube-scheduler kube-controller-manager
}

# --- watching ------------------------------------------------------------------------------------------------------------

# watched [OPTION...]: within 30 seconds, by a site that did not exist before.
watched() {
  local start=$SECONDS
  easel site init --name lab && easel adopt cluster "$CLUSTER" --via lab1 --ssh-config "$LAB_SSH_CONFIG" --yes --wait "$@" || return 1
  echo "    watching began after $((SECONDS - start)) s"
  ((SECONDS - start <= 30)) || fail "that is more than 30 s" || return 1
  keep_engine
}

# Each file that the host has written, but for logs and what its programs keep while they run; its units, users and containers.
host_contents() {
  (
    cd "$(lab_host_dir "$1")" || exit 1
    find upper kubelet -mindepth 1 \( -path upper/var/log -o -path upper/var/lib/systemd -o -path upper/var/lib/cni -o -path upper/var/lib/sudo \
      -o -path 'upper/tmp/systemd-*' -o -path 'upper/var/tmp/systemd-*' -o -path kubelet/pods -o -name '*_checkpoint' -o -name '*_state' \
      -o -path upper/var/lib/wtmpdb -o -path upper/var/lib/lastlog \) -prune -o -printf '%p %y %m %U %l\n' -type f -exec cksum {} + |
      grep -vxFf <(cd "$(<base)/root" && find etc usr/local opt var root -type d -printf 'upper/%p %y %m %U \n') | LC_ALL=C sort
  )
  on "$1" 'systemctl list-unit-files --no-legend; systemctl show -P MainPID kubelet containerd; ctr -n k8s.io tasks ls | sort
    ctr -n k8s.io images ls -q; ip route show | grep -v cni0; ss -Hltn | awk "{ print \$4 }" | sort'
}
# Each object without its status, but for events, leases, and what follows from them.
api_contents() {
  admin get -A -o json "$(admin api-resources --verbs list -o name | grep -vE '^(events|leases|componentstatuses)' | paste -sd ,)" 2>/dev/null |
    jq -cS '.items[] | select(.kind != "CertificateSigningRequest") | del(.status, .metadata.resourceVersion)' | LC_ALL=C sort
}
contents() { local host; for host in "${LAB_HOSTS[@]}"; do host_contents "$host" | sed "s/^/$host: /"; done; api_contents; }
record_contents() { contents >"$WORK/contents" && grep -c '"kind":"Pod"' "$WORK/contents" && grep -c admin.conf "$WORK/contents"; }
has_contents() { diff "$WORK/contents" <(contents); }
forgotten_without_difference() {
  easel forget cluster "$CLUSTER" --yes --wait && equal "the number of hosts" "$(easel get hosts -o json | jq '.items | length')" 0 &&
    eventually 40 "the return to how it was (< before, > now)" has_contents
}

# --- the application -----------------------------------------------------------------------------------------------------

shop_deployed() {
  admin apply -f - <<END && admin rollout status deployment/shop --timeout 3m
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      terminationGracePeriodSeconds: 8
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: shop}}}]
      containers:
        - name: shop
          image: $BUSYBOX
          command: [sh, -c, "mkdir /www && echo open >/www/index.html && exec httpd -f -h /www"]
          readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 2, timeoutSeconds: 10}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {type: NodePort, selector: {app: shop}, ports: [{port: 80, nodePort: 30080}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: shop}
spec: {minAvailable: 1, selector: {matchLabels: {app: shop}}}
END
}
# As a load balancer does, a request goes on to the next node.
shop_answers() {
  local host
  for host in lab2 lab3 lab1; do [[ $(in_lab curl -s --max-time 3 "http://$(lab_address $host):30080") != open ]] || return 0; done
  return 1
}
ask_shop_from_now() {
  while [[ ! -e $WORK/enough ]]; do
    if shop_answers; then echo answered; else date; fi >>"$WORK/answers"
    sleep 1
  done >/dev/null 2>&1 &
  disown
}
shop_has_always_answered() { touch "$WORK/enough" && grep -c answered "$WORK/answers" && not grep -v answered "$WORK/answers"; }
