#!/bin/bash
# A copy that is interrupted leaves restic's exclusive lock at the target. The next backup works, although it begins on another node.
# state: volumes
# deadline: 10

# While it is written, a lock has a longer name.
is_locked() { find "$TARGET" -path '*/locks/*' -type f | has '/[0-9a-f]{64}$'; }
# restic keeps a lock for at least 0.2 seconds, so it cannot also release it in that time.
locks_in_short_run() {
  on lab2 'pkill -CONT -f "^(restic|sudo .*easel-agent volumes)"; sleep 0.03; pkill -STOP -f "^restic.* repair index"' && is_locked
}

# A scheduled copy on lab2 would remove the lock.
easel site set --backup-every 0
local_volume another lab1
workload another 'while sleep 1; do :; done'

start_operation backup cluster "$CLUSTER"
on lab2 'timeout 120 sh -c "until pkill -STOP -f \"^restic.* repair index\"; do sleep 0.02; done"'
eventually 120 "restic's lock" locks_in_short_run
easel abort "$OPERATION" --yes --wait
restic_continues lab2 || true
eventually 30 "the end of restic" not on lab2 'pgrep -f "^restic"'
volume_is_listed another lab1
is_locked

easel backup cluster "$CLUSTER" --wait
not is_locked
