#!/bin/bash
# Services work without a default route, and routes return without a site after a link flap. A backup passes a printing shell, and the log of
# a crashed etcd can be read.
# state: unusual-hosts
# deadline: 10

# reaches_service HOST [COMMAND]: connects to the API's Service, under the command if there is one.
reaches_service() { on "$1" "${2:-} timeout 5 bash -c 'exec 3<>/dev/tcp/10.96.0.1/443'"; }
# The namespace with the probe's address. The pods of a cluster check come and go beside it.
probe_network() {
  local address
  address=$(kubectl get pod probe -o 'jsonpath={.status.podIP}') &&
    quietly lab2 "for path in /run/netns/*; do nsenter --net=\$path ip -4 -o address | grep -qF ' $address/' && echo \$path && exit; done; false"
}

pod_runs "$FIRST"
eventually 60 "a Service from the control plane" reaches_service lab1
eventually 60 "a Service from the worker" reaches_service lab2
network=$(probe_network)
eventually 60 "a Service from a pod" reaches_service lab2 "nsenter --net=$network"
easel backup cluster "$CLUSTER" --yes --wait
backed_up

all=$(routes_of lab2)
equal "the number of routes" "$(wc -l <<<"$all")" 2
kill_easel engine
for fault in 'ip link set eth0 down; ip link set eth0 up' 'ip route flush proto 73' 'ip route flush proto 74'; do
  [[ $(quietly lab2 "$fault; ip -4 route show | grep -c 'proto 7[34]'") == [01] ]]
  eventually 15 "the return of the routes after: $fault" has_routes lab2 "$all"
done
on lab2 'systemctl stop easel-routes && ip route flush proto 73 && systemctl restart easel-routes'
has_routes lab2 "$all"
reaches_service lab2

edit_on lab1 "$MANIFESTS/etcd.yaml" 's/^    - etcd$/&\n    - --no-such-flag/'
eventually 120 "the restart in etcd's log" says "-- (etcd) was restarted --" easel logs lab1/etcd
eventually 120 "the cause in etcd's log" says "(Usage)" easel logs lab1/etcd
not kubectl get nodes --request-timeout=3s
equal "the number of lines of the API server's log" "$(easel logs lab1/kube-apiserver --tail 5 | wc -l)" 5
not easel logs lab2/etcd 2>&1 | has "lab2 has no log of (etcd)"
edit_on lab1 "$MANIFESTS/etcd.yaml" /--no-such-flag/d
eventually 300 "the API's return" kubectl get nodes --request-timeout=3s
