#!/bin/bash
# A disk that is not mounted and a volume inside another each fail the backup, and a restore names what else it replaces. A new target is
# reported until it has the volumes. A move that is aborted lets the pods run again.
# state: volumes
# deadline: 15

has_restarted() { (($(kubectl -n shop get pods -l "app=$1" -o 'jsonpath={..restartCount}') > 0)); }

kubectl -n shop annotate pvc ledger dump --overwrite easel.dev/backup=skip
on lab2 "mkdir $VOLUMES/disk $VOLUMES/files/.easel && mount -t tmpfs -o size=5m disk $VOLUMES/disk && echo data >$VOLUMES/disk/file"
local_volume disk lab2
eventually 60 "the new volume" volume_is_listed disk lab2
easel backup cluster "$CLUSTER" --wait
restic_alone "$TARGET" ls latest --tag shop/files | contains /files/.easel

on lab2 "umount $VOLUMES/disk"
backup_fails "on the file system / instead of $VOLUMES/disk"
kubectl -n shop annotate pvc disk easel.dev/backup-mount-point=/
easel backup cluster "$CLUSTER" --wait

mkdir "$WORK/other-target"
copies_go_to "$WORK/other-target"
diagnosed VolumeNotSaved "present targets have no backup"
easel backup cluster "$CLUSTER" --wait
eventually 60 "a healthy cluster" healthy

local_volume inner lab2 '' files/inner
backup_fails 'its folder contains that of volume shop/inner'
exits 3 easel restore volume "$CLUSTER/shop/files" --yes --wait | has 'contains that of volume shop/inner'
kubectl -n shop delete pvc inner
kubectl delete pv inner

local_volume twin lab2 '' files
workload twin 'while sleep 1; do :; done'
eventually 60 "the new volume" volume_is_listed twin lab2
says 'volume shop/twin .* has the folder of shop/files' easel restore volume "$CLUSTER/shop/files" --dry-run
easel restore volume "$CLUSTER/shop/files" --yes --wait
eventually 90 "a restart of its container" has_restarted twin

start_operation replace machine "$(machine_on lab2)" --with lab3
eventually 300 "the drain" cordon_is lab2 true
easel abort "$OPERATION" --yes --wait
cordon_is lab2 false
eventually 120 "the workload" is_writing
