#!/bin/bash
# A backup that lacks a volume still says so after that volume is deleted, and so does the plan of its restore. A volume that has
# outlived its claim returns to the backup.
# state: volumes
# deadline: 15

claims_are() { equal "the claims" "$(easel get volumes -o json | jq -r '[.items[].status.claim // empty] | join(" ")')" "$*"; }

easel backup cluster "$CLUSTER" --wait
kubectl -n shop annotate pvc files easel.dev/backup=stoped
backup_fails 'volume shop/files was (not saved)'

inside dump 'echo second >/data/live'
kubectl -n shop delete deployment,pvc files dump
kubectl delete pv files
on lab2 "rm -r $VOLUMES/files"
eventually 120 "the poll without the claims" claims_are shop/ledger
easel get backups | contains 2/3

says 'volume shop/files was deleted, and returns without its data' easel restore cluster "$CLUSTER" --dry-run
easel restore cluster "$CLUSTER" --yes --wait
eventually 120 "the restored data in the pod" inside dump 'grep -q first /data/live'
equal "what was replaced" "$(on lab2 "cat $VOLUMES/dump.easel/replaced-*/live")" second

easel restore volume "$CLUSTER/shop/files" --yes --wait
files_are_as_before lab2
eventually 180 "the deleted workload" inside files 'grep -q secret /data/private'
