# scenario.sh: what the tests that drive Easel on the lab's hosts share; sourced, never run.
# shellcheck shell=bash disable=SC2034 # the scenarios use the variables
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in common cgroups network mirror; do
  # shellcheck source=/dev/null
  . "$here/$part.sh"
done
EASEL=${EASEL:-$LAB_CHECKOUT/bin/easel}
CLUSTER=edge
FIRST=v${LAB_VERSIONS[0]} SECOND=v${LAB_VERSIONS[1]}
ENDPOINT=api.$CLUSTER.easel.internal
STEP_LIMIT=${LAB_STEP_LIMIT:-900}      # seconds that one command of Easel may take
phases=() passed=0 failed=0 failure=
brought_up=

# --- tools ---------------------------------------------------------------------------------------------------------------

easel() { in_lab timeout --foreground "$STEP_LIMIT" "$EASEL" --state "$WORK/site" "$@"; }
second_site() { in_lab timeout --foreground "$STEP_LIMIT" "$EASEL" --state "$WORK/site-2" "$@"; }
on() { local host=$1; shift; in_lab ssh -F "$LAB_SSH_CONFIG" -o BatchMode=yes -o ConnectTimeout=5 "$host" "$@"; }
host_root() { echo "$(lab_host_dir "$1")/root"; }
fail() { echo "    $*" >&2; return 1; }
equal() { [[ $2 == "$3" ]] || fail "$1 is '$2', not '$3'"; }

# eventually SECONDS WHAT COMMAND...: polls until the command succeeds.
eventually() {
  local limit=$((SECONDS + $1)) what=$2
  shift 2
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < limit)) || { fail "$what did not happen in time"; return 1; }
    sleep 0.5
  done
}

# The kubeconfig names the endpoint, which only members resolve: the client goes to whichever API server answers.
kubectl() {
  local address
  for address in $(control_plane_addresses); do
    in_lab curl -sk -o /dev/null --max-time 2 "https://$address:6443/readyz" || continue
    in_lab "$KUBECTL" --kubeconfig "$WORK/kubeconfig" --server "https://$address:6443" "$@"
    return
  done
  fail "no API server answers"
}
# The hosts whose kubelet runs an API server, as their own disks say.
control_plane_hosts() {
  local host
  for host in "${LAB_HOSTS[@]}"; do [[ ! -f $(host_root "$host")/etc/kubernetes/manifests/kube-apiserver.yaml ]] || echo "$host"; done
}
control_plane_addresses() { local host; for host in $(control_plane_hosts); do lab_address "$host"; done; }
workers() {
  local host
  for host in "${LAB_HOSTS[@]}"; do
    [[ ! -f $(host_root "$host")/etc/kubernetes/kubelet.conf || -f $(host_root "$host")/etc/kubernetes/manifests/kube-apiserver.yaml ]] || echo "$host"
  done
}
ready_nodes() { kubectl get nodes --no-headers | awk '$2 == "Ready"' | wc -l; }
nodes_at() { kubectl get nodes -o 'jsonpath={range .items[*]}{.status.nodeInfo.kubeletVersion}{"\n"}{end}' | grep -cxF "$1"; }
etcd_on() {
  local host=$1
  shift
  # shellcheck disable=SC2016 # expanded on the host, whose /usr can be read-only
  on "$host" 'PATH=$PATH:/opt/easel/local/bin' etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt \
    --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key "$@"
}
voting_members() {
  etcd_on "$(control_plane_hosts | head -n 1)" member list -w simple | awk -F', ' '$2 == "started" && $6 == "false"' | wc -l
}
cluster_phase() { easel get cluster "$CLUSTER" -o json | jq -r .status.phase; }
members_are() {                        # members_are CONTROL-PLANES WORKERS VERSION
  equal "the cluster's phase" "$(cluster_phase)" Running &&
    easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" &&
    equal "the number of control planes" "$(control_plane_hosts | wc -l)" "$1" &&
    equal "the number of workers" "$(workers | wc -l)" "$2" &&
    equal "the number of Ready nodes" "$(ready_nodes)" $(($1 + $2)) &&
    equal "the number of nodes at $3" "$(nodes_at "$3")" $(($1 + $2)) &&
    equal "the number of voting etcd members" "$(voting_members)" "$1"
}
images_of() { "$(dirname "${KUBECTL/$FIRST/$1}")/kubeadm" config images list --kubernetes-version "$1" 2>/dev/null; }
image_named() { images_of "$2" | grep "/$1:"; }
pod_runs() {                           # pod_runs VERSION: of the cluster, whose pause image is on every host
  kubectl delete pod probe --ignore-not-found --grace-period=1 --timeout=2m >/dev/null 2>&1
  kubectl apply -f - >/dev/null <<<'{"apiVersion":"v1","kind":"Pod","metadata":{"name":"probe"},"spec":{"containers":[{"name":"pause",
    "image":"'"$(image_named pause "$1")"'","imagePullPolicy":"IfNotPresent"}]}}' || return 1
  eventually 120 "the pod 'probe' running" pod_is_running
}
pod_is_running() { kubectl get pod probe -o 'jsonpath={.status.phase}' | grep -qx Running; }

# What a host's disk and kernel hold that a cluster could have left. Easel's own agent and what a running system writes are not it.
traces() {
  local root
  root=$(host_root "$1")
  (cd "$root" && find etc usr/local opt root var/lib var/log/pods var/log/containers usr/libexec -xdev \
    \( -path var/lib/easel -o -path 'var/lib/easel*' -o -path var/lib/systemd -o -path var/lib/containerd -o -path '*/easel-agent*' \
    -o -path var/lib/sudo -o -path var/lib/private \) -prune -o -type f -print 2>/dev/null | LC_ALL=C sort)
  find "$(lab_host_dir "$1")"/{kubelet,etcd} -mindepth 1 -maxdepth 1 2>/dev/null | LC_ALL=C sort
  on "$1" 'iptables-save 2>/dev/null | grep -oE "^:(KUBE|CNI)-[A-Z-]+" ; ip -br link | grep -oE "^(cni0|veth[^ ]*)"; ip route show | grep -E "^10\.244\."
    findmnt -rno TARGET | grep -E "^/var/lib/kubelet/|/sandboxes/|/run/netns/cni-"; ls -d /sys/fs/cgroup/*/kubepods* 2>/dev/null
    pgrep -a "kube|etcd" ; grep easel.internal /etc/hosts; sha256sum /etc/containerd/config.toml'
}

# The processes of this test's engine or ssh, inside the lab's namespace and with this test's own state directory or control path.
easel_processes() {
  local pid command
  for pid in $(ip netns pids "$LAB_NETNS"); do
    # A process may end between the listing and the look.
    command=$({ tr '\0' ' ' <"/proc/$pid/cmdline"; } 2>/dev/null) || continue
    case $1:$command in
      engine:*"$EASEL"*"$WORK/site "*engine* | engine:*engine*"$WORK/site "*) echo "$pid" ;;
      second:*"$EASEL"*"$WORK/site-2 "*engine*) echo "$pid" ;;
      ssh:ssh\ * | ssh:/usr/bin/ssh\ *) [[ $command != *"$LAB_SSH_CONFIG -o BatchMode=yes -o ConnectTimeout=5"* ]] && echo "$pid" ;;
    esac
  done
}
kill_easel() {
  local pid count=0
  for pid in $(easel_processes "$1"); do
    record_process "$pid" "$WORK/victim.pid" && end_recorded "$WORK/victim.pid" KILL && count=$((count + 1))
  done
  echo "    killed $count $1 process(es)"
  [[ $count -gt 0 ]]
}

# --- phases --------------------------------------------------------------------------------------------------------------

phase() {
  local title=$1 started=$EPOCHREALTIME result
  shift
  if [[ -n $failure ]]; then phases+=("$title|not run|"); failed=$((failed + 1)); return; fi
  echo "==> $title"
  if "$@" && ! cat "$WORK/crash" 2>/dev/null; then result=passed passed=$((passed + 1)); else result=FAILED failed=$((failed + 1)) failure=$title; fi
  phases+=("$title|$result|$(awk -v a="$started" -v b="$EPOCHREALTIME" 'BEGIN { printf "%.1f s", b - a }')")
}

# add_hosts [OPTION...]: as root, with sudo, and with a sudo password.
add_hosts() {
  local host user key options
  for host in "${LAB_HOSTS[@]}"; do
    options=()
    case $host in lab2) user="admin" ;; lab3) user=op options=(--sudo-password-stdin) ;; *) user=root ;; esac
    key=LAB_HOST_KEY_$host
    easel host add "$host" --address "$(lab_address "$host")" --user "$user" --ssh-config "$LAB_SSH_CONFIG_UNKNOWN" \
      --host-key "${!key}" "${options[@]}" "$@" --yes --wait <<<"$LAB_SUDO_PASSWORD" || return 1
  done
  equal "the number of Ready hosts" "$(easel get hosts -o json | jq '[.items[] | select(.status.phase == "Ready")] | length')" 4 || return 1
  for host in "${LAB_HOSTS[@]}"; do traces "$host" >"$WORK/before-$host"; done
}
# An upgrade begins with a backup of etcd, which the site keeps.
backed_up() {
  [[ $(easel get backups -o json | jq "[.items[] | select(.spec.cluster == \"$CLUSTER\" and .status.sizeBytes > 0)] | length") -gt 0 ]] ||
    fail "the site has no backup of $CLUSTER: $(easel get backups)"
}
two_nodes_upgraded() { easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait && members_are 1 1 "$SECOND" && backed_up; }
# A question that was asked before the cluster went may still wait for its answer.
host_is_clean() {
  local try
  for try in {1..10}; do ! diff "$WORK/before-$1" <(traces "$1") >"$WORK/traces" || return 0; sleep 2; done
  cat "$WORK/traces"
  fail "$1 is not as it was (< before, > now)"
}
deleted() {
  local host status=0
  easel delete cluster "$CLUSTER" --yes --wait || return 1
  for host in "${LAB_HOSTS[@]}"; do host_is_clean "$host" || status=1; done
  equal "the number of free Ready hosts" "$(easel get hosts -o json |
    jq '[.items[] | select(.status.phase == "Ready" and .status.cluster == null)] | length')" 4 && return "$status"
}

host_field() { easel get host "$1" -o json | jq -r "$2"; }
site_offline() { ip -n "$LAB_NETNS" address del "$LAB_GATEWAY/24" dev br0; }
site_online() { ip -n "$LAB_NETNS" address replace "$LAB_GATEWAY/24" dev br0; }

agent_build() { "$1" version | cut -d' ' -f2; }
install_agent() { on "$2" 'cat >/root/agent && chmod +x /root/agent && /root/agent install-unit --place && rm /root/agent' <"$1"; }
runs_agent() {
  # shellcheck disable=SC2016 # expanded on the host
  equal "the running agent of $2" "$(on "$2" '/proc/$(systemctl show -P MainPID easel-agent)/exe version' | cut -d' ' -f2)" "$1"
}
# agents_are BUILD HOST...: the running process has that build, and the site knows it.
agents_are() {
  local build=$1 host
  shift
  for host in "$@"; do
    runs_agent "$build" "$host" &&
      equal "the reported agent of $host" "$(host_field "$host" .status.agentVersion)" "$build" || return 1
  done
}

back_up_site() { echo 'a passphrase' >"$WORK/passphrase" && easel site backup "$WORK/$1.backup" --passphrase-file "$WORK/passphrase"; }
# Replaces the state directory by a backup. Content is not in a backup: it is moved over.
restore_site() {
  kill_easel engine
  mv "$WORK/site" "$WORK/lost" && easel site restore "$WORK/$1.backup" --passphrase-file "$WORK/passphrase" &&
    mv -T "$WORK/lost/content" "$WORK/site/content" && rm -rf "$WORK/lost"
}
# drained_after_restore VERSION: the second drain has the name of the first, and must still evict a pod.
drained_after_restore() {
  local worker
  worker=$(workers | head -n 1)
  back_up_site undrained && easel drain "$worker" --yes --wait && easel uncordon "$worker" --yes --wait || return 1
  kubectl create deployment evicted --image "$(image_named pause "$1")" && kubectl rollout status deployment/evicted --timeout=2m || return 1
  equal "the number of its pods on $worker" "$(pods_on "$worker" app=evicted)" 1 || return 1
  restore_site undrained && easel drain "$worker" --yes --wait || return 1
  equal "the worker's cordon" "$(kubectl get node "$worker" -o 'jsonpath={.spec.unschedulable}')" true &&
    equal "the number of its pods on $worker" "$(pods_on "$worker" app=evicted)" 0 &&
    kubectl delete deployment evicted && easel uncordon "$worker" --yes --wait
}
pods_on() { kubectl get pods --field-selector "spec.nodeName=$1" -l "$2" -o name | wc -l; }

# --- report --------------------------------------------------------------------------------------------------------------

show_logs() {
  local host
  echo "--- what Easel says"
  easel get operations 2>&1 | tail -n 20
  easel describe cluster "$CLUSTER" 2>&1 | tail -n 60
  easel events 2>&1 | tail -n 40
  find "$WORK/site" -name '*.log' -exec sh -c 'echo "--- $1"; tail -n 60 "$1"' sh {} \; 2>/dev/null
  for host in "${LAB_HOSTS[@]}"; do
    echo "--- $host"
    on "$host" 'systemctl --failed --no-legend; journalctl -q --no-pager -n 60 -u easel-agent; journalctl -q --no-pager -n 15 -p warning -u kubelet -u containerd | cut -c1-400' 2>&1
  done
}
finish() {
  [[ ! -f ${WORK:-/nonexistent}/poll.pid ]] || end_recorded "$WORK/poll.pid" TERM
  [[ ! -f ${WORK:-/nonexistent}/follow.pid ]] || end_recorded "$WORK/follow.pid" TERM
  kill_easel engine >/dev/null 2>&1
  kill_easel second >/dev/null 2>&1
  kill_easel ssh >/dev/null 2>&1
  if [[ -n $brought_up && -z ${LAB_KEEP:-} ]]; then "$here/lab.sh" down; rm -rf "$WORK"; fi
}

# With LAB_CONTINUE=1, the site of an earlier run is kept.
begin_scenario() {
  [[ $EUID == 0 ]] || die "not permitted here: the lab needs root (user id 0), this is user id $EUID"
  [[ -x $EASEL ]] || die "there is no $EASEL; run 'make build' first"
  if ! recorded_process "$(lab_host_dir "${LAB_HOSTS[-1]}")/supervisor.pid" >/dev/null; then brought_up=yes; fi
  "$here/lab.sh" up || exit 1
  # shellcheck source=/dev/null
  . "$LAB_STATE/lab-env"
  WORK=$LAB_STATE/test
  KUBECTL=$LAB_MIRROR/files/dl.k8s.io/release/$FIRST/bin/linux/$(dpkg --print-architecture)/kubectl
  [[ -n ${LAB_CONTINUE:-} ]] || rm -rf "$WORK"
  export XDG_CONFIG_HOME=$WORK/config    # where Easel looks for its sources
  install -D -m 0644 "$LAB_SOURCES" "$XDG_CONFIG_HOME/easel/sources.yaml"
  internet_on && site_online             # a test that was ended may have taken them away
  trap finish EXIT
}

end_scenario() {
  [[ -z $failure ]] || { echo; echo "==> logs, as this failed: $failure"; show_logs; }
  echo
  printf '%-48s %-8s %10s\n' PHASE RESULT TIME
  for line in "${phases[@]}"; do IFS='|' read -r title result time <<<"$line"; printf '%-48s %-8s %10s\n' "$title" "$result" "$time"; done
  [[ ! -f $WORK/outages ]] || cat "$WORK/outages"
  echo "$passed passed, $failed failed"
  [[ $failed == 0 ]]
}

# The gateway's sshd outlives the engine.
end_gateway() {
  local pid
  pid=$(cat "$WORK/site/gateway/sshd.pid" 2>/dev/null) && grep -qsaF "$WORK/site/gateway" "/proc/$pid/cmdline" && kill "$pid"
}
