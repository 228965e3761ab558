#!/bin/bash
# The console shows a crashing pod and its log, and pods are listed as kubectl prints them. The agents and the cluster are upgraded from a
# stick, with the settings kept and a hand edit saved.
# state: air-gap
# deadline: 20
# groups: short
. "$STEPS/dashboard.sh"

crash_shown
pods_as_kubectl_prints_them

# Every host gets this agent under another build ID. The group `upgrade` does the same with the released agents.
printf '\4\0\0\0\24\0\0\0\3\0\0\0GNU\0%020d' 0 >"$WORK/build-id"
objcopy --update-section .note.gnu.build-id="$WORK/build-id" "$EASEL-agent" "$WORK/other-agent"
for host in "${LAB_HOSTS[@]}"; do install_agent "$WORK/other-agent" "$host"; done
eventually 60 "the other build on all hosts" agents_are "$(agent_build "$WORK/other-agent")" "${LAB_HOSTS[@]}"
easel host upgrade --all --yes --wait
agents_are "$(agent_build "$EASEL-agent")" "${LAB_HOSTS[@]}"

difference_carried
edited_by_hand lab4 /etc/containerd/config.toml upgrade cluster "$CLUSTER" --version "$SECOND"
easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait
members_are 1 1 "$SECOND"
backed_up
settings_hold
edit_is_saved lab4 /etc/containerd/config.toml
