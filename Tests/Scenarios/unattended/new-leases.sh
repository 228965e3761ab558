#!/bin/bash
# All hosts get new leases, one of them the address of another, and the cluster follows. The site is then lost, and restored from a copy with
# its recovery key.
# state: unattended
# deadline: 20

easel site set --backup-to control-planes
serve_leases 25 23 27 28
eventually 900 "the move of the cluster" has_followed "${LAB_HOSTS[@]}"
is_whole 3 1
pod_runs "$FIRST"
# Otherwise lab2 would be taken for lab3 at its old address.
exits 1 on lab1 ssh-keygen -F "$(lab_address lab2)" -f /var/lib/easel/known_hosts

copied 1
easel backup verify | has 'restores with [0-9]{3,} objects'
exits 1 on lab1 "grep -rqF '$(<"$WORK/recovery-key")' /var/lib/easel"
on lab1 'systemctl stop easel-engine && rm -rf /var/lib/easel && cat >/root/key' <"$WORK/recovery-key"
# shellcheck disable=SC2016 # expanded on the host
on lab3 'cat "$(ls /var/lib/easel-copies/* | tail -n 1)"' | on lab1 'cat >/root/copy'
easel site restore /root/copy --passphrase-file /root/key
keep_engine
easel backup verify --file /root/copy --passphrase-file /root/key
equal "the number of backups" "$(easel get backups -o name | wc -l)" 1
copied 1
is_whole 3 1
