#!/bin/bash
# A recovery warns that a majority which is cut off may still run. When it returns, it is named as a second cluster and not stopped.
# state: 3+1
# deadline: 15
. "$STEPS/advice.sh"

are_left_running() { [[ $(host_field lab2 .status.fence.isServing) == true && $(host_field lab3 .status.fence.isServing) == true ]]; }

for host in lab2 lab3 lab4; do drop $host "$(lab_address lab1)" "$LAB_GATEWAY"; done
found QuorumLost "lab2, lab3 may still be running"
found HostDown lab4
easel recover cluster "$CLUSTER" --dry-run | tr -s ' \n' ' ' >"$WORK/plan"
has "may still be running" <"$WORK/plan"
has "second cluster" <"$WORK/plan"
easel recover cluster "$CLUSTER" --yes --wait
reconnect lab2 lab3 lab4
eventually 180 "the news of both hosts" are_left_running
found SecondCluster "lab2, lab3"
etcd_on lab2 put still-serving yes
easel host reset lab2 --yes --wait
easel host reset lab3 --yes --wait
# The worker has missed the change of members.
causes_are "" || easel repair cluster "$CLUSTER" --yes --wait
is_whole 1 1
scaled 3 1
