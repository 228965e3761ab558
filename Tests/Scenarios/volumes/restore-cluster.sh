#!/bin/bash
# A cluster whose hosts live returns to a backup with its volumes, also one whose claim and folder were deleted. --keep-volumes
# restores only what is lost.
# state: volumes
# deadline: 15

easel backup cluster "$CLUSTER" --wait
inside dump 'echo second >/data/live'
kubectl -n shop delete deployment,pvc files
kubectl delete pv files
on lab2 "rm -r $VOLUMES/files"

says 'volume shop/dump keeps its present data' easel restore cluster "$CLUSTER" --keep-volumes --dry-run
easel restore cluster "$CLUSTER" --keep-volumes --yes --wait
files_are_as_before lab2
eventually 120 "the deleted workload" inside files 'grep -q secret /data/private'
equal "the data that was kept" "$(inside dump 'cat /data/live')" second

under_kills restore cluster "$CLUSTER"
eventually 120 "the restored data in the pod" inside dump 'grep -q first /data/live'
equal "what was replaced" "$(on lab2 "cat $VOLUMES/dump.easel/replaced-*/live")" second
eventually 60 "the workload's start" is_writing
is_whole 1 1
