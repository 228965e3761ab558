#!/bin/bash
# A workload that is stopped for its backup starts again without the site, after a kill of the engine, a kill of the agent and a power
# cut of its node. The earlier backup stays whole.
# state: volumes
# deadline: 20

is_paused() { cordon_is lab2 true && [[ -z $(pod_of ledger) ]] && on lab2 'pgrep -f "^restic.* backup .*ledger"'; }
# The copy cannot end before the fault.
paused_for_backup() {
  on lab2 "head -c 300M /dev/urandom >$VOLUMES/ledger/large" && start_operation backup cluster "$CLUSTER" &&
    on lab2 'timeout 120 sh -c "until pkill -STOP -f \"^restic.* backup .*ledger\"; do sleep 0.05; done"' && is_paused
}
runs_again() { eventually "$1" "the start of the stopped workload" is_writing && cordon_is lab2 false; }
# The copy that was held has lost its site, and ends.
backup_ends() {
  { restic_continues lab2 || true; } && eventually 30 "the end of restic" not on lab2 'pgrep -f "^restic"' &&
    backup_ends_as Succeeded && runs_again 60
}

easel backup cluster "$CLUSTER" --wait
first=$(volume_backup ledger .metadata.name)
runs_again 60

paused_for_backup
kill_easel engine
runs_again 90
backup_ends

paused_for_backup
# An engine that saw the agent's end would fail the backup.
easel_processes engine | xargs kill -STOP
on lab2 'pkill -KILL -f "easel-agent volumes$"'
kill_easel engine
runs_again 90
backup_ends

paused_for_backup
power_cut lab2
backup_ends_as Failed
without_engine
power_on lab2
runs_again 180
easel backup cluster "$CLUSTER" --wait
runs_again 60

restic_alone "$TARGET" unlock --remove-all
restic_alone "$TARGET" check --read-data
easel restore volume "$CLUSTER/shop/ledger" --from "$first" --yes --wait
not on lab2 "test -e $VOLUMES/ledger/large"
runs_again 60
