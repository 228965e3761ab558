#!/bin/bash
# A missing image and a wrong clock get the commands that mend them, and a diagnosis continues no operation.
# state: 3+0
# deadline: 12
# stand-ins: a shifted time in the site's programs, as the hosts share one clock
install_missing faketime:faketime

kubectl run waiting --image "$BUSYBOX" --overrides '{"spec":{"tolerations":[{"operator":"Exists"}]}}' --command -- sleep 3600
diagnosed ImagePull busybox
advised content pull --image "$BUSYBOX"
internet_on
easel content pull --image "$BUSYBOX"
internet_off
change ".settings.images = [\"$BUSYBOX\"]"
kubectl wait pod waiting --for condition=Ready --timeout 5m
healthy

# faked WORD...
faked() { in_lab faketime -m --exclude-monotonic -f +30 "$EASEL" --state "$WORK/site" "$@"; }
kill_easel engine
faked diagnose lab4 -o json >"$WORK/diagnosis"
diagnosis_has "the clock of lab4 is (29|30|31)s (behind)"
command=$(advised_command)
[[ $command == "ssh "*" date -s @"* ]]
# This reads the time instead of setting it.
in_lab bash -c "${command/ date -s / date -d }"
without_engine
faked diagnose "$CLUSTER" | has "this machine's clock is (29|30|31)s (ahead)"
without_engine
healthy

operation_is_running() { [[ $(operation_phase "$OPERATION") == Running ]]; }
start_operation renew certificates "$CLUSTER"
eventually 60 "the start of $OPERATION" operation_is_running
kill_easel engine
says 'no engine is running' easel diagnose "$CLUSTER"
says 'no engine is running' easel restore cluster "$CLUSTER" --dry-run
no_engine_runs
easel abort "$OPERATION" --yes --wait
healthy
