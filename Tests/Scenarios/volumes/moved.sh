#!/bin/bash
# Volumes have moved since a backup, and their earlier node is a member again, with its old folders. After a restore, the pods have the
# backup's data, on the node that Easel backs up.
# state: volumes
# deadline: 15

inside dump 'echo "in the backup" >/data/live'
easel backup cluster "$CLUSTER" --wait
backup=$(volume_backup dump .spec.backup)
inside dump 'echo "left behind" >/data/live'
easel replace machine "$(machine_on lab2)" --with lab3 --yes --wait
easel scale cluster "$CLUSTER" --workers 2 --yes --wait
machine_on lab2

easel restore cluster "$CLUSTER" --from "$backup" --yes --wait
for name in files ledger dump; do eventually 90 "the pod of $name beside its data" runs_on "$name" lab3; done
equal "the data" "$(inside dump 'cat /data/live')" "in the backup"
easel get backups | grep -E "^$backup .* 3/3"
