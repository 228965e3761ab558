#!/bin/bash
# A patch waits for its approval, runs once on each host, and reboots those that need it, the site's own among them.
# state: unattended
# deadline: 20

boots() { easel get hosts -o json | jq -r '.items[] | "\(.metadata.name) \(.status.bootID)"'; }
operation_has() { easel get operation "$OPERATION" -o json | jq -e "$1"; }

on lab4 touch /run/reboot-required
eventually 60 "the hint" says 'reboot required' easel get host lab4
boots >"$WORK/boots"
# shellcheck disable=SC2016 # expanded on the host
easel set cluster "$CLUSTER" --patch-command 'echo >>/root/patched; test "$(uname -n)" != lab1 || touch /run/reboot-required'
start_operation patch cluster "$CLUSTER" --at approval
eventually 60 "the wait" operation_has '.status.reason == "WaitingForApproval"'
easel backup cluster "$CLUSTER" --wait
on lab1 test ! -e /root/patched
easel approve "$OPERATION"
eventually 900 "the end of the patch" operation_has '.status.phase | . == "Succeeded" or . == "Stopped"'
equal "its phase" "$(operation_phase "$OPERATION")" Succeeded
for host in "${LAB_HOSTS[@]}"; do equal "the number of patches on $host" "$(on "$host" 'wc -l </root/patched')" 1; done
equal "the rebooted hosts" "$(boots | grep -vxFf "$WORK/boots" | cut -d' ' -f1 | xargs)" "lab1 lab4"
is_whole 3 1
