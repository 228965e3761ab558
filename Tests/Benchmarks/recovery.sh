#!/bin/bash
# How long it takes, with three control planes, until the console names a dead host, until that is replaced, and until a backup is
# restored. LAB_RUNS=3.
# state: 3+0
# deadline: 90
# load: all
# shellcheck disable=SC2153 # the state sets CLUSTER
. "$STEPS/screen.sh"
. "$STEPS/timing.sh"

cause_shown() { power_cut "$1" && see "$1 does not respond"; }
replacement() {
  local dead
  dead=$(plane 1)
  open_console "$EASEL" --state "$WORK/site" && see "Nothing needs your attention" &&
    timed cause cause_shown "$dead" && screen capture-pane -p && timed replace easel replace machine "$(machine_on "$dead")" --yes --wait &&
    returned "$dead" && easel remove machine "$(machine_on "$(plane 1)")" --yes --wait >/dev/null &&
    timed join easel scale cluster "$CLUSTER" --control-plane 3 --yes --wait && screen kill-server
}

stop_by_hand() {
  local pod
  on "$1" systemctl stop kubelet || return 1
  for pod in kube-apiserver kube-controller-manager kube-scheduler etcd; do kill_container "$1" "$pod" || return 1; done
}
all_nodes_are_ready() { [[ $(ready_nodes) == 3 ]]; }
# The commands of Easel's plan: one member starts from the snapshot, and the others join it as learners.
restore_by_hand() {
  local hosts host pids=() url cluster id
  mapfile -t hosts < <(member_hosts control-plane)
  url=https://$(lab_address "${hosts[0]}"):2380 cluster=${hosts[0]}=$url
  rm -rf "$WORK/export" && easel backup export "$(newest_backup)" --to "$WORK/export" &&
    on "${hosts[0]}" 'cat >/root/etcdutl && chmod +x /root/etcdutl' <"$(find "$WORK/site/content/bin" -name 'etcdutl*' -print -quit)" &&
    on "${hosts[0]}" "cat >/root/etcd.db && rm -rf /root/data && /root/etcdutl snapshot restore /root/etcd.db --data-dir /root/data --name ${hosts[0]} \
      --initial-cluster $cluster --initial-advertise-peer-urls $url --initial-cluster-token $RANDOM --mark-compacted --bump-revision 2000000000" \
      <"$WORK/export/etcd.db" || return 1
  for host in "${hosts[@]}"; do stop_by_hand "$host" && on "$host" "mv /var/lib/etcd/member /var/lib/etcd/old-$RANDOM" & pids+=($!); done
  for id in "${pids[@]}"; do wait "$id" || return 1; done
  on "${hosts[0]}" 'cp -a /root/data/member /var/lib/etcd/ && systemctl start kubelet' && eventually 300 "the first API server" api_is_ready "${hosts[0]}" || return 1
  for host in "${hosts[@]:1}"; do
    url=https://$(lab_address "$host"):2380 cluster+=,$host=$url
    eventually 60 "the learner $host" etcd_on "${hosts[0]}" member add "$host" --learner --peer-urls "$url" &&
      id=$(etcd_on "${hosts[0]}" member list | awk -F', ' -v url="$url" '$4 == url { print $1 }') &&
      on "$host" "sed -i -e '/--initial-cluster-state=/d' \
        -e 's|^\( *- \)--initial-cluster=.*|\1--initial-cluster=$cluster\n\1--initial-cluster-state=existing|' /etc/kubernetes/manifests/etcd.yaml &&
        systemctl start kubelet" && eventually 300 "the promotion of $host" etcd_on "${hosts[0]}" member promote "$id" &&
      eventually 300 "the API server of $host" api_is_ready "$host" || return 1
  done
  eventually 300 "three Ready nodes" all_nodes_are_ready
}
restoration() {
  easel backup cluster "$CLUSTER" --wait >/dev/null && timed restore easel restore cluster "$CLUSTER" --yes --wait && healthy &&
    timed hand restore_by_hand && hand_edits_accepted && healthy
}

for ((run = 1; run <= ${LAB_RUNS:-3}; run++)); do
  replacement
  restoration
done
echo
echo "Lab: three control planes, $FIRST (median of ${LAB_RUNS:-3} runs)"
echo "  from a power cut to its cause on the screen: $(median_of cause) s, goal 30"
compare "replace a dead control plane" replace "join one" join 1.5
compare "restore" restore "the same commands by hand" hand 1.2
