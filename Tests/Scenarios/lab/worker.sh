#!/bin/bash
# A worker is rebooted while its kubelet's log is followed, shut down and switched on, and removed and added again.
# state: 3+1
# deadline: 12

boot=$(on lab4 cat /proc/sys/kernel/random/boot_id)
serve kubelet "$EASEL" --state "$WORK/site" logs lab4/kubelet.service --follow
eventually 60 "the kubelet's log" test -s "$WORK/kubelet.log"
easel host reboot lab4 --yes --wait
[[ $(on lab4 cat /proc/sys/kernel/random/boot_id) != "$boot" ]]
last_line=$(on lab4 journalctl -q --no-pager -n 1 -o short-iso -u kubelet.service | cut -c1-60)
eventually 60 "the new boot in the followed log" grep -F -e "${last_line:?}" "$WORK/kubelet.log"
end_server kubelet
members_are 3 1 "$FIRST"
easel host units lab4 | has '^kubelet +active'
cordon_is lab4 false

# Off on request is no trouble of the cluster's. What comes back is cordoned, until the operator says otherwise.
easel host shutdown lab4 --yes --wait
not recorded_process "$(lab_host_dir lab4)/supervisor.pid"
equal "why lab4 is silent" "$(host_field lab4 '.status.conditions[] | select(.type == "Reachable") | .reason')" ShutDown
phase_is Running
power_on lab4
eventually 60 "the site reaching lab4" hosts_are_seen
cordon_is lab4 true
easel uncordon lab4 --yes --wait
cordon_is lab4 false
members_are 3 1 "$FIRST"

easel scale cluster "$CLUSTER" --workers 0 --yes --wait
members_are 3 0 "$FIRST"
host_is_clean lab4
easel scale cluster "$CLUSTER" --workers 1 --yes --wait
members_are 3 1 "$FIRST"
pod_runs "$FIRST"
