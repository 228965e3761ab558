#!/bin/bash
# What an idle site that runs by itself costs, and how long a failure takes to reach Alertmanager. LAB_RUNS=3, LAB_SECONDS=300.
# state: unattended
# deadline: 60
# load: all
. "$STEPS/timing.sh"

# usage UNIT: the ticks of its processes on lab1 with their ended children, and their proportional memory in KiB.
usage() {
  on lab1 "for process in \$(grep -ls '/$1.service' /proc/[0-9]*/cgroup); do
    echo \$(cut -d ')' -f 2 \${process%/*}/stat) \$(awk '/^Pss:/ {print \$2}' \${process%/*}/smaps_rollup); done" |
    awk '{ticks += $12 + $13 + $14 + $15; memory += $NF} END {print ticks, memory}'
}
idle() { echo "$(usage easel-engine) $(usage kubelet) $(sleep "$seconds"; usage easel-engine) $(usage kubelet)" >"$WORK/usage"; }

# Each failure hits another host, as the alert of one that returns would be held open.
fires_for() { alerts | jq -e --arg name "$1" --arg host "$2" 'any(.labels | .alertname == $name and .hosts == $host)'; }
kubelet_stopped() {
  on "$1" systemctl stop kubelet && timed kubelet eventually 180 "the alert" fires_for EaselKubeletStopped "$1" && on "$1" systemctl start kubelet
}
host_dead() {
  power_cut "$1" && timed host eventually 180 "the alert" fires_for EaselHostDown "$1" && power_on "$1" && healthy
}

seconds=${LAB_SECONDS:-300} victims=(lab2 lab3 lab4)
idle
for host in "${victims[@]:0:${LAB_RUNS:-3}}"; do kubelet_stopped "$host"; done
for host in "${victims[@]:0:${LAB_RUNS:-3}}"; do host_dead "$host"; done
echo "  seconds to Alertmanager, goal 60: a stopped kubelet $(xargs <"$WORK/kubelet.seconds"); a dead host $(xargs <"$WORK/host.seconds")"
awk -v ticks=$((seconds * $(getconf CLK_TCK))) '{ own = ($5 - $1) * 100 / ticks; peer = ($7 - $3) * 100 / ticks
  printf "  idle engine with its ssh: %.2f %% of a core, goal 1; the kubelet beside it: %.2f %%; ratio %.2f\n", own, peer, own / peer
  printf "  its memory: %d MiB, goal 100; the kubelet: %d MiB; ratio %.2f\n", $6 / 1024, $8 / 1024, $6 / $8 }' "$WORK/usage"
