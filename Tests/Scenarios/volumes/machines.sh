#!/bin/bash
# The volumes of a living machine move to its successor with the last row. Those of a dead one return from their backup.
# state: volumes
# deadline: 20

inside dump 'echo "never backed up" >/data/live'
rows=$(inside ledger 'wc -l </data/rows')
says 'is copied to lab3 with all its data' easel replace machine "$(machine_on lab2)" --with lab3 --dry-run
under_kills replace machine "$(machine_on lab2)" --with lab3
eventually 120 "the pod on the new node" runs_on ledger lab3
eventually 60 "the pod on the new node" runs_on dump lab3
files_are_as_before lab3
equal "the newest data" "$(inside dump 'cat /data/live')" "never backed up"
last=$(on lab2 "wc -l <$VOLUMES/ledger/rows")
((last > rows))
equal "the rows of the old node" "$(inside ledger "head -n $last /data/rows | sha256sum")" "$(on lab2 "sha256sum <$VOLUMES/ledger/rows")"

easel backup cluster "$CLUSTER" --wait
eventually 60 "the start of the stopped workload" is_writing
inside dump 'echo "after the backup" >/data/live'
power_cut lab3
eventually 120 "the diagnosis" causes_are HostDown
backup_fails 'volume shop/dump was (not saved)'
says 'volume shop/dump \(.*\) returns on lab4 to its backup of .* ago' easel replace machine "$(machine_on lab3)" --with lab4 --dry-run
easel replace machine "$(machine_on lab3)" --with lab4 --yes --wait
eventually 180 "the pod on the new node" runs_on dump lab4
files_are_as_before lab4
equal "the data of the backup" "$(inside dump 'cat /data/live')" "never backed up"
eventually 60 "the workload's start" is_writing
