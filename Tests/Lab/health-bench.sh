#!/bin/bash
# health-bench.sh: on 3 + 1 of the lab's hosts, how long a missing manifest takes to reach the console, how long the check takes, and
# what polling costs a control plane, also with changed programs.
# LAB_RUNS=3, LAB_SECONDS=330, so that each period has a check. With LAB_CONTINUE=1, it uses the cluster that LAB_KEEP=1 has left.
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=disasters.sh
. "$here/disasters.sh"
# shellcheck source=health.sh
. "$here/health.sh"
# shellcheck source=timing.sh
. "$here/timing.sh"
# shellcheck source=hand-work.sh
. "$here/hand-work.sh"

cause_shown() {
  on lab2 rm /etc/kubernetes/manifests/kube-scheduler.yaml && eventually 120 "the cause on the screen" screen_shows "kube-scheduler.yaml is missing"
}
cause_and_check() {
  eventually 120 "the overview" screen_shows "Nothing needs your attention" && timed cause cause_shown && console capture-pane -p &&
    easel repair cluster "$CLUSTER" --yes --wait >/dev/null && timed check easel check cluster "$CLUSTER"
}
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
begin_scenario
if [[ -d $WORK/site ]]; then keep_engine; else phase "3 + 1 created" four_nodes_created; fi
rm -f "$WORK"/{cause,check}.seconds "$WORK/costs"
console new-session -d -x 80 -y 24 "$EASEL --state $WORK/site"
for ((run = 1; run <= ${LAB_RUNS:-3}; run++)); do phase "cause and check $run" cause_and_check; done
console kill-server
phase "idle for $seconds s" cost_measured intact sleep "$seconds"
phase "three programs changed" cost_measured once programs_changed
phase "idle for $seconds s" cost_measured changed sleep "$seconds"
end_scenario || exit
echo
echo "Lab: 3 + 1, $FIRST (median of ${LAB_RUNS:-3} runs)"
echo "  from a deleted manifest to its cause on the screen: $(median_of cause) s, goal 30"
echo "  easel check cluster, with its poll: $(median_of check) s, goal 10"
awk -v seconds="$seconds" -v hz="$(getconf CLK_TCK)" '
  $6 == "once" { printf "  polls on %s until the changed programs are hashed and reported: %.2f s of processor time\n", $1, ($4 - $2) / hz; next }
  { own = ($4 - $2) * 100 / hz / seconds; peer = ($5 - $3) * 100 / hz / seconds
  printf "  polls and checks on %s, %s: %.2f %% of a core, goal 1; its API server and etcd: %.2f %%; ratio %.2f\n", $1, $6, own, peer, own / peer }' "$WORK/costs"
