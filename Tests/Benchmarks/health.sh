#!/bin/bash
# How long a missing manifest takes to reach the console, how long the check takes, and what polling costs a control plane, also with
# changed programs. LAB_RUNS=3, LAB_SECONDS=330, so that each period has a check.
# state: 3+1
# deadline: 90
# load: all
. "$STEPS/screen.sh"
. "$STEPS/timing.sh"

cause_shown() { on lab2 rm "$MANIFESTS/kube-scheduler.yaml" && see "kube-scheduler.yaml is missing"; }
# ticks HOST NAME...: the processor time of those programs and of the children that they have waited for.
ticks() { on "$1" "for pid in \$(pgrep -x '$2'); do cut -d ')' -f 2 /proc/\$pid/stat; done" | awk '{sum += $12 + $13 + $14 + $15} END {print sum}'; }
all_ticks() { local host; for host in $(control_plane_hosts); do echo "$host $(ticks "$host" easel-agent) $(ticks "$host" 'kube-apiserver|etcd')"; done; }
# cost_measured LABEL COMMAND...
cost_measured() { all_ticks >"$WORK/ticks" && "${@:2}" && all_ticks | join "$WORK/ticks" - | sed "s/\$/ $1/" >>"$WORK/costs"; }
programs_changed() {
  local host program
  for host in $(control_plane_hosts); do
    for program in kubeadm kubectl kubelet; do install_program "$host" $program || return 1; done
  done
  eventually 60 "the report of all changes" changes_are_reported
}
changes_are_reported() { cluster_json | jq -e '[.status.observed.defects[] | select(.mismatch.kind == "HigherVersion")] | length == 9'; }

seconds=${LAB_SECONDS:-330}
open_console "$EASEL" --state "$WORK/site"
for ((run = 1; run <= ${LAB_RUNS:-3}; run++)); do
  see "Nothing needs your attention"
  timed cause cause_shown
  screen capture-pane -p
  easel repair cluster "$CLUSTER" --yes --wait >/dev/null
  timed check easel check cluster "$CLUSTER"
done
screen kill-server
cost_measured intact sleep "$seconds"
cost_measured once programs_changed
cost_measured changed sleep "$seconds"
echo
echo "Lab: 3 + 1, $FIRST (median of ${LAB_RUNS:-3} runs)"
echo "  from a deleted manifest to its cause on the screen: $(median_of cause) s, goal 30"
echo "  easel check cluster, with its poll: $(median_of check) s, goal 10"
awk -v seconds="$seconds" -v hz="$(getconf CLK_TCK)" '
  $6 == "once" { printf "  polls on %s until the changed programs are hashed and reported: %.2f s of processor time\n", $1, ($4 - $2) / hz; next }
  { own = ($4 - $2) * 100 / hz / seconds; peer = ($5 - $3) * 100 / hz / seconds
  printf "  polls and checks on %s, %s: %.2f %% of a core, goal 1; its API server and etcd: %.2f %%; ratio %.2f\n", $1, $6, own, peer, own / peer }' "$WORK/costs"
