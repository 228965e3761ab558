#!/bin/bash
# A living machine is replaced under kills without etcd ever having fewer than three voters. A dead one is replaced, and stopped when it
# returns.
# state: 3+0
# deadline: 15

(while sleep 1; do etcd_on lab3 member list -w simple | grep -c 'started.*false$' || true; done >"$WORK/voters" 2>/dev/null) &
watcher=$!
under_kills replace machine "$(machine_on lab1)" --with lab4
kill "$watcher"
equal "the numbers of voters" "$(grep -vx 0 "$WORK/voters" | uniq | xargs)" "3 4 3"
equal "the free host" "$(free_host)" lab1
is_whole 3 0

power_cut lab2
diagnosed HostDown lab2
condition_is EtcdQuorum True
repaired_by replace machine "$(machine_on lab2)"
returned lab2
is_whole 3 0
