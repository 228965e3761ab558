#!/bin/bash
# hosts-test.sh: a cluster on hosts as real sites have them: shells that print, disks with lost+found, no default route, cloned
# machine IDs, leftovers of kubeadm, links that flap. Also reads the logs of a crashed etcd.
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"

MEMBERS=(lab1 lab2 lab3)

contains() { grep -qF -e "$2" "$1" || fail "no '$2' in: $(tail -n 20 "$1")"; }
# Runs on a host, without what its shell prints.
quietly() { local host=$1; shift; on "$host" "echo; echo BEGIN; $*" 2>/dev/null | sed '1,/^BEGIN$/d'; }
routes_of() { quietly "$1" 'ip -4 route show proto 73; ip -4 route show proto 74' | sort; }
has_routes() { [[ $(routes_of "$1") == "$2" ]]; }
stopped_operation() { easel get operations -o json | jq -r '.items[] | select(.status.phase == "Stopped") | .metadata.name'; }

unusual_hosts_added() {
  local host
  easel site init --name lab || return 1
  for host in "${MEMBERS[@]}"; do
    on "$host" 'mkdir -p /var/lib/etcd/lost+found /var/lib/kubelet/lost+found /etc/rancher/node &&
      echo secret >/etc/rancher/node/password && ip route del default' || return 1
  done
  on lab4 'cat >/run/cloned-id && mount --bind /run/cloned-id /etc/machine-id' < <(on lab1 cat /etc/machine-id) || return 1
  on lab1 "sed -i '1i printf Welcome; printf \"motd: command not found\" >\\&2' /root/.bashrc" &&
    on lab2 "sed -i '1i echo Welcome; echo clock offset 3' ~admin/.bashrc" &&
    on lab3 "sed -i '1i printf \"error Loading modules\"' ~op/.bashrc" || return 1
  add_hosts --site-key 2>"$WORK/warnings" || { cat "$WORK/warnings"; return 1; }
  contains "$WORK/warnings" "host lab4 has the same machine ID as lab1" && easel content pull "$FIRST"
}
# The advice is followed word for word.
leftovers_reset() {
  on lab2 'mkdir /var/lib/etcd/member' || return 1
  ! easel create cluster "$CLUSTER" --control-plane 1 --control-plane-hosts lab2 --version "$FIRST" --yes --wait 2>"$WORK/stopped" ||
    fail "a host with etcd data was accepted" || return 1
  contains "$WORK/stopped" "failed on lab2" && contains "$WORK/stopped" " host reset lab2, and" &&
    easel abort "$(stopped_operation)" --yes --wait && easel host reset lab2 --yes --wait &&
    equal "the content of /var/lib/etcd" "$(quietly lab2 ls -A /var/lib/etcd)" lost+found
}
created() {
  local operation
  operation=$(easel create cluster "$CLUSTER" --control-plane 1 --control-plane-hosts lab1 --workers 1 --worker-hosts lab2 \
    --version "$FIRST" --yes -o name) && easel logs "${operation#*/}" -f >"$WORK/followed" || return 1
  contains "$WORK/followed" "[kubelet-start]" && easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" &&
    equal "the number of Ready nodes" "$(ready_nodes)" 2 && equal "the default route" "$(quietly lab2 ip route show default)" ""
}
# reaches_service HOST [COMMAND]: connects to the API's Service, under the command if there is one.
reaches_service() { on "$1" "${2:-} timeout 5 bash -c 'exec 3<>/dev/tcp/10.96.0.1/443'"; }
services_work() {
  local namespace
  pod_runs "$FIRST" || return 1
  namespace=$(quietly lab2 'ls /run/netns' | head -n 1)
  eventually 60 "a Service from the control plane" reaches_service lab1 &&
    eventually 60 "a Service from the worker" reaches_service lab2 &&
    eventually 60 "a Service from a pod" reaches_service lab2 "nsenter --net=/run/netns/$namespace"
}
backup_pulled() { easel backup cluster "$CLUSTER" --yes --wait && backed_up; }
routes_return() {
  local all fault
  all=$(routes_of lab2)
  equal "the number of routes" "$(wc -l <<<"$all")" 2 || return 1
  kill_easel engine
  for fault in 'ip link set eth0 down; ip link set eth0 up' 'ip route flush proto 73' 'ip route flush proto 74'; do
    equal "what is left after: $fault" "$(quietly lab2 "$fault; ip -4 route show | grep -c 'proto 7[34]'" | grep -cx 2)" 0 &&
      eventually 15 "the return of the routes after: $fault" has_routes lab2 "$all" || return 1
  done
  on lab2 'systemctl stop easel-routes && ip route flush proto 73 && systemctl restart easel-routes' &&
    equal "the routes after a restart of the unit" "$(routes_of lab2)" "$all" && reaches_service lab2
}
# The unit of earlier releases ran once, at boot.
old_unit_replaced() {
  local all
  on lab2 "printf '[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n[Install]\nWantedBy=multi-user.target\n' \
    >/etc/systemd/system/easel-routes.service && systemctl daemon-reload && systemctl restart easel-routes" || return 1
  easel content pull "$SECOND" && easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait || return 1
  all=$(routes_of lab2)
  on lab2 'ip route flush proto 73' && eventually 15 "the return of the routes" has_routes lab2 "$all"
}
# Three control planes: lab3 and lab4 join.
control_planes_joined() {
  easel scale cluster "$CLUSTER" --control-plane 3 --yes --wait &&
    equal "the number of Ready nodes" "$(ready_nodes)" 4 && on lab3 test -d /var/lib/etcd/lost+found
}
etcd_log_has() { easel logs lab1/etcd | grep -F -e "$1" >/dev/null; }
crash_is_logged() {
  on lab1 "sed -i 's/^    - etcd\$/&\n    - --no-such-flag/' /etc/kubernetes/manifests/etcd.yaml" &&
    eventually 120 "the cause in etcd's log" etcd_log_has "-- etcd was restarted --" &&
    eventually 120 "the cause in etcd's log" etcd_log_has "Usage" || return 1
  ! kubectl get nodes --request-timeout=3s >/dev/null 2>&1 || fail "the API still responds" || return 1
  [[ $(easel logs lab1/kube-apiserver --tail 5 | wc -l) == 5 ]] || fail "no log of the API server" || return 1
  ! easel logs lab2/etcd 2>"$WORK/none" && contains "$WORK/none" "lab2 has no log of etcd" &&
    on lab1 "sed -i '/--no-such-flag/d' /etc/kubernetes/manifests/etcd.yaml" &&
    eventually 300 "the API's return" kubectl get nodes --request-timeout=3s
}
nothing_left() {
  local host
  easel delete cluster "$CLUSTER" --yes --wait || return 1
  for host in "${MEMBERS[@]}"; do
    equal "the routes of $host" "$(routes_of "$host")" "" &&
      equal "the routes unit of $host" "$(quietly "$host" systemctl is-active easel-routes)" inactive &&
      equal "the content of /var/lib/etcd on $host" "$(quietly "$host" ls -A /var/lib/etcd)" lost+found || return 1
  done
}

begin_scenario
phase "add hosts whose shells print" unusual_hosts_added
phase "follow the advice about leftovers" leftovers_reset
phase "create without default routes" created
phase "reach a Service from hosts and a pod" services_work
phase "pull a backup through a printing shell" backup_pulled
phase "routes return without a site" routes_return
phase "read the logs of a crashed etcd" crash_is_logged
phase "an upgrade replaces the old routes unit" old_unit_replaced
phase "join control planes with lost+found" control_planes_joined
phase "delete" nothing_left
end_scenario
