#!/bin/bash
# Each claim is copied as it says. A restored volume has its owners, modes, links and holes, and what it replaces is kept. restic alone
# reads the target with the recovery key. A mistyped annotation and a command that fails each fail the backup.
# state: volumes
# deadline: 12

eventually 60 "the size of a volume" volume_is_listed files lab2
untouched=$(pod_of files)
stopped=$(pod_of ledger)
easel backup cluster "$CLUSTER" --wait
equal "the modes" "$(volume_backup files .spec.mode) $(volume_backup ledger .spec.mode) $(volume_backup dump .spec.mode)" "running stopped command"
eventually 60 "the start of the stopped workload" is_writing
equal "the running pod" "$(pod_of files)" "$untouched"
not equal "the stopped pod" "$(pod_of ledger)" "$stopped"
cordon_is lab2 false
healthy

restic_alone "$TARGET" check --read-data
equal "the number of snapshots" "$(restic_alone "$TARGET" snapshots --json | jq length)" 3
equal "the dump" "$(restic_alone "$TARGET" dump latest --tag shop/dump "$VOLUMES/dump/dumped")" first

inside files 'cd /data && rm -r hard link "a folder" && echo newer >private && echo added >added && chmod 777 .'
says 'returns on lab2 to its backup of' easel restore volume "$CLUSTER/shop/files" --dry-run
easel restore volume "$CLUSTER/shop/files" --yes --wait
files_are_as_before lab2
equal "what was replaced" "$(on lab2 "cat $VOLUMES/files.easel/replaced-*/private")" newer
eventually 60 "the restored data in the pod" inside files 'grep -q secret /data/private'
is_writing
eventually 60 "a healthy cluster" healthy

kubectl -n shop annotate pvc files easel.dev/backup=stoped
kubectl -n shop annotate pvc dump --overwrite 'easel.dev/backup-command=echo no database >&2; exit 3'
backup_fails 'volume shop/dump was (not saved): its command failed: (no database; volume) shop/files was (not saved)'
diagnosed "VolumeNotSaved VolumeNotSaved"
kubectl -n shop annotate pvc files dump --overwrite easel.dev/backup=skip
easel backup cluster "$CLUSTER" --wait
equal "the number of backups" "$(easel get volumebackups -o name | wc -l)" 5
eventually 60 "a healthy cluster" healthy
says 'volume shop/ledger \(.*last backup .* ago\) is lost with lab2' easel delete cluster "$CLUSTER" --dry-run
