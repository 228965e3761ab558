#!/bin/bash
# A volume's folder is moved aside, deleted, and replaced by a copy while its pod runs. After each restore that pod has the restored folder. A
# backup fails as long as the pod writes to another folder than the one that would be copied.
# state: volumes
# deadline: 10

reaches_pod() {
  easel restore volume "$CLUSTER/shop/files" --yes --wait && files_are_as_before lab2 &&
    eventually 90 "the restored data in the pod" inside files 'grep -q secret /data/private && touch /data/written' &&
    on lab2 "test -e $VOLUMES/files/written" && equal "the pod" "$(pod_of files)" "$pod"
}

kubectl -n shop annotate pvc ledger dump --overwrite easel.dev/backup=skip
easel backup cluster "$CLUSTER" --wait
pod=$(pod_of files)

inside files 'echo newer >/data/private'
on lab2 "mv $VOLUMES/files $VOLUMES/aside"
reaches_pod
equal "the folder that was moved aside" "$(on lab2 "cat $VOLUMES/aside/private")" newer

on lab2 "rm -r $VOLUMES/files"
reaches_pod

on lab2 "mv $VOLUMES/files $VOLUMES/old && cp -a $VOLUMES/old $VOLUMES/files"
backup_fails 'still uses the folder that was at'
reaches_pod
easel backup cluster "$CLUSTER" --wait
eventually 60 "a healthy cluster" healthy
