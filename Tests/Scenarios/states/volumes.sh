#!/bin/bash
# One control plane and the worker lab2, with three volumes there that were made by hand, one for each way to copy. The site has a
# folder as its target, and no network.
# state: free-hosts
# deadline: 15
# real: restic from conda-forge; OpenSSH's SFTP server
. "$STEPS/volumes.sh"

build() {
  easel content pull --image "$BUSYBOX"
  internet_off
  easel create cluster "$CLUSTER" --control-plane-hosts lab1 --workers 1 --worker-hosts lab2 --version "$FIRST" --image "$BUSYBOX" --yes --wait
  members_are 1 1 "$FIRST"
  write_data before
  kubectl create namespace shop
  local_volume files lab2
  local_volume ledger lab2 'easel.dev/backup: stopped'
  local_volume dump lab2 'easel.dev/backup-command: "cp /data/live /data/dumped"'
  fill_with_odd_files lab2
  listing lab2 files >"$WORK/files-before"
  workload files 'while sleep 1; do :; done'
  workload ledger 'while sleep 0.1; do date >>/data/rows; done'
  workload dump 'while sleep 1; do :; done'
  inside dump 'echo first >/data/live'
  mkdir "$TARGET"
  copies_go_to "$TARGET"
}
resume() {
  internet_off
  cluster_resumed
  # The labs of one state share the inodes of its links and pipes. Whenever another lab came or went, the volume would seem written.
  on lab2 "cd $VOLUMES/files && for name in link dangling pipe; do cp -a \$name own && mv -T own \$name; done"
  eventually 120 "the workload's start" is_writing
}
