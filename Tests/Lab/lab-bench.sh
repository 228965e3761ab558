#!/bin/bash
# lab-bench.sh BENCH [create|upgrade|content]...: creates 1 control plane + 2 workers, and upgrades 3 + 1, on the lab's hosts, by Easel and
# by the same kubeadm commands run by hand, and prints both. Each run starts on fresh hosts, and ends when all nodes are Ready, or for
# Easel after its check. Adding the hosts is not counted. The program BENCH copies content to them.
# shellcheck disable=SC2016 # what is in single quotes expands on the hosts
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# A lab of its own, so that one that is up is not touched.
EASEL_LAB_ID=${EASEL_LAB_ID:-$(printf 'bench %s' "$here" | sha256sum | cut -c1-8)}
export EASEL_LAB_ID
for part in common cgroups network; do
  # shellcheck source=/dev/null
  . "$here/$part.sh"
done
EASEL=${EASEL:-$LAB_CHECKOUT/bin/easel}
RUNS=${LAB_RUNS:-3}
VERSION=v${LAB_VERSIONS[0]}
NEXT=v${LAB_VERSIONS[1]}
HOSTS=(lab1 lab2 lab3)
ENDPOINT=api.edge.easel.internal

on() { local host=$1; shift; in_lab ssh -F "$LAB_SSH_CONFIG" -o BatchMode=yes "$host" "$@"; }
fresh_lab() {
  "$here/lab.sh" down >/dev/null
  "$here/lab.sh" up >/dev/null
  # shellcheck source=/dev/null
  . "$LAB_STATE/lab-env"
  WORK=$LAB_STATE/bench
  rm -rf "$WORK"
  mkdir -p "$WORK"
  in_lab "$EASEL" content pull "$VERSION" "$@" --sources "$LAB_SOURCES" --to "$WORK/content" 2>/dev/null
}
processor_seconds() { awk -v hz="$(getconf CLK_TCK)" 'NR == 1 { printf "%d\n", ($2 + $3 + $4 + $7 + $8) / hz }' /proc/stat; }
seconds_of() {                          # runs a command quietly, prints how long it took, and keeps the machine's processor time
  local started=$EPOCHREALTIME used
  used=$(processor_seconds)
  "$@" >"$WORK/output" 2>&1 || { tail -n 30 "$WORK/output" >&2; return 1; }
  echo $(($(processor_seconds) - used)) >"$WORK/processor"
  awk -v a="$started" -v b="$EPOCHREALTIME" 'BEGIN { printf "%.1f\n", b - a }'
}

# --- by Easel ------------------------------------------------------------------------------------------------------------

easel() { in_lab "$EASEL" --state "$WORK/site" "$@"; }
add_hosts() {
  easel site init --name bench --content "$WORK/content"
  local host key
  for host in "${HOSTS[@]}"; do
    key=LAB_HOST_KEY_$host
    easel host add "$host" --address "$(lab_address "$host")" --user root --ssh-config "$LAB_SSH_CONFIG" --host-key "${!key}" --yes --wait
  done
}
create_by_easel() { easel create cluster edge --control-plane 1 --workers 2 --version "$VERSION" --yes --wait; }
upgrade_by_easel() { easel upgrade cluster edge --version "$NEXT" --yes --wait; }

# --- by hand -------------------------------------------------------------------------------------------------------------

# The files that a host in this role needs, and the same settings that Easel makes.
prepare_by_hand() {
  local host=$1 number=${1#lab} images=(pause coredns kube-proxy) other
  [[ $host != lab1 ]] || images+=(etcd kube-{apiserver,controller-manager,scheduler})
  # shellcheck disable=SC2046
  tar -C "$WORK/content" -cf - $(cd "$WORK/content" && printf '%s\n' bin/*/{kube,crictl,etcdctl}* cni/*/* &&
    printf 'images/*/%s-*\n' "${images[@]}" | while read -r image; do compgen -G "$image"; done) |
    on "$host" 'mkdir -p /root/content && tar -C /root/content -xf -'
  on "$host" "NUMBER=$number VERSION=$VERSION ENDPOINT=$ENDPOINT bash -s" <"$here/by-hand.sh"
  for other in "${HOSTS[@]}"; do
    [[ $other == "$host" ]] || on "$host" "ip route replace 10.244.${other#lab}.0/24 via $(lab_address "$other")"
  done
}
create_by_hand() {
  local host pids=() pid join
  for host in "${HOSTS[@]}"; do prepare_by_hand "$host" & pids+=($!); done
  for pid in "${pids[@]}"; do wait "$pid"; done
  on lab1 'kubeadm init --config /root/kubeadm.yaml --ignore-preflight-errors=ImagePull'
  join=$(on lab1 'kubeadm token create --print-join-command --kubeconfig /etc/kubernetes/admin.conf' 2>/dev/null)
  pids=()
  for host in lab2 lab3; do on "$host" "$join" & pids+=($!); done
  for pid in "${pids[@]}"; do wait "$pid"; done
  until [[ $(on lab1 'kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes --no-headers' | awk '$2 == "Ready"' | wc -l) == 3 ]]; do
    sleep 1
  done
}

# The new programs and images go to all hosts at once; then one node follows the other, as in kubeadm's documentation.
stage_by_hand() {
  local names=(kube-proxy coredns pause)
  [[ $1 == lab4 ]] || names+=(etcd kube-{apiserver,controller-manager,scheduler})
  # shellcheck disable=SC2046
  tar -C "$WORK/next" -cf - $(cd "$WORK/next" && printf '%s\n' bin/*/kube* &&
    printf 'images/*/%s-*\n' "${names[@]}" | while read -r image; do compgen -G "$image"; done) |
    on "$1" 'mkdir -p /root/next && cd /root/next && tar -xf - && for image in images/*/*.tar; do ctr -n k8s.io images import $image; done'
}
# etcd's guide for 3.6 asks for this release first.
step_etcd_by_hand() {
  local tag
  tag=$(jq -r ".minors[] | select(.minor == $(cut -d . -f 2 <<<"$NEXT")) | .etcdStep" "$LAB_CHECKOUT/assets/kubernetes-versions.json")
  on "$1" "TAG=$tag" timeout 600 bash -e <<'END'
cd /etc/kubernetes
sed "s|/etcd:.*|/etcd:$TAG|" manifests/etcd.yaml >etcd.new && mv etcd.new manifests/etcd.yaml
until kubectl --kubeconfig admin.conf -n kube-system get pod "etcd-$HOSTNAME" -o 'jsonpath={.spec.containers[0].image}' | grep -q ":$TAG" &&
  kubectl --kubeconfig admin.conf get --raw /readyz; do sleep 1; done
END
}
upgrade_by_hand() {
  local host pids=() pid verb="apply $NEXT --yes" api='kubectl --kubeconfig /etc/kubernetes/admin.conf'
  for host in "${HOSTS[@]}"; do stage_by_hand "$host" & pids+=($!); done
  on lab1 'etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt \
    --key /etc/kubernetes/pki/etcd/server.key snapshot save /root/before.db' || return
  for pid in "${pids[@]}"; do wait "$pid" || return; done
  local started=$SECONDS
  for host in lab1 lab2 lab3; do step_etcd_by_hand "$host" || return; done
  echo "of that, etcd's release in between: $((SECONDS - started)) s"
  for host in "${HOSTS[@]}"; do
    on "$host" "install /root/next/bin/*/kubeadm-* /usr/local/bin/kubeadm && kubeadm upgrade $verb --ignore-preflight-errors=all" &&
      on lab1 "$api drain $host --ignore-daemonsets --delete-emptydir-data" &&
      on "$host" 'for name in kubelet kubectl; do install /root/next/bin/*/$name-* /usr/local/bin/$name; done; systemctl restart kubelet' &&
      on lab1 "$api wait node/$host --for=jsonpath={.status.nodeInfo.kubeletVersion}=$NEXT --timeout=5m &&
        $api wait node/$host --for=condition=Ready --timeout=5m && $api uncordon $host" || return
    verb=node
  done
}

# --- report --------------------------------------------------------------------------------------------------------------

median() { printf '%s\n' "$@" | sort -n | awk '{ v[NR] = $1 } END { print NR % 2 ? v[(NR + 1) / 2] : (v[NR / 2] + v[NR / 2 + 1]) / 2 }'; }
compare() {                             # compare VERB TITLE GOAL: runs before_VERB, and times VERB_by_easel and VERB_by_hand in turns
  local by_easel=() by_hand=() easel_used=() hand_used=() notes=() run
  for ((run = 1; run <= RUNS; run++)); do
    "before_$1"
    by_easel+=("$(seconds_of "$1_by_easel")")
    easel_used+=("$(<"$WORK/processor")")
    cp "$WORK/output" "${LAB_BENCH_LOG:-/dev/null}"     # for a look at where the time goes
    "before_$1" by-hand
    by_hand+=("$(seconds_of "$1_by_hand")")
    hand_used+=("$(<"$WORK/processor")")
    say "run $run: ${by_easel[-1]} s by Easel, ${by_hand[-1]} s by hand"
    notes+=("$(sed -n 's/.*of that,/of that,/p' "$WORK/output")")
  done
  echo
  echo "Lab: $2 (median of $RUNS runs on fresh hosts)"
  echo "  by Easel                     $(median "${by_easel[@]}") s  (${by_easel[*]})"
  echo "  the same commands by hand    $(median "${by_hand[@]}") s  (${by_hand[*]})"
  [[ -z ${notes[0]} ]] || printf '    %s\n' "${notes[@]}"
  echo "  processor time, on $(nproc) cores    $(median "${easel_used[@]}") s by Easel, $(median "${hand_used[@]}") s by hand"
  awk -v a="$(median "${by_easel[@]}")" -v b="$(median "${by_hand[@]}")" -v goal="$3" \
    'BEGIN { printf "  ratio                        %.2f    goal %s\n", a / b, goal }'
}
before_create() {
  fresh_lab
  [[ ${1-} ]] || seconds_of add_hosts >/dev/null
}
before_upgrade() {
  fresh_lab "$NEXT"
  in_lab "$EASEL" content pull "$NEXT" --sources "$LAB_SOURCES" --to "$WORK/next" 2>/dev/null
  seconds_of add_hosts >/dev/null
  seconds_of easel create cluster edge --control-plane 3 --workers 1 --version "$VERSION" --yes --wait >/dev/null
}

bench_create() { compare create "create 1 control plane + 2 workers, $VERSION" 0.85; }
bench_upgrade() {
  local HOSTS=(lab1 lab2 lab3 lab4)
  compare upgrade "upgrade 3 control planes + 1 worker, $VERSION to $NEXT" 0.8
}
bench_content() {
  before_create ""
  in_lab env EASEL_BENCH_CONTENT="$WORK/content" EASEL_BENCH_SSH_CONFIG="$LAB_SSH_CONFIG" EASEL_BENCH_HOSTS="${HOSTS[*]}" "$bench" content
}

[[ $EUID == 0 ]] || die "the lab needs root (user id 0), this is user id $EUID"
[[ -x $EASEL ]] || die "there is no $EASEL; run 'make build' first"
trap '"$here/lab.sh" down >/dev/null' EXIT
bench=$1
shift
(($#)) || set -- create content upgrade
for part; do "bench_$part"; done
