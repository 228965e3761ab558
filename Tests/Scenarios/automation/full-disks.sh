#!/bin/bash
# A site whose own disk is full says so instead of showing an old status. A host without inodes names the directory that has them.
# state: one-node
# deadline: 10

automation_on
kill_easel engine
mkdir "$WORK/small"
mount -t tmpfs -o size=64m,mode=0700 none "$WORK/small"
tar -C "$WORK/site" -c --exclude ./content --exclude ./backups --exclude ./ssh . | tar -C "$WORK/small" -x
mount --bind "$WORK/small" "$WORK/site"
keep_engine
healthy
# The site could still write into the old pages of SQLite's log.
sqlite3 -cmd '.timeout 10000' "$WORK/site/state.db" 'PRAGMA wal_checkpoint(TRUNCATE)'
not dd if=/dev/zero of="$WORK/site/ballast" bs=4k
on lab1 systemctl stop kubelet
sleep 50
easel diagnose "$CLUSTER" -o json | jq -e '.findings[0].cause == "DiskFull" and .verified == []'

kill_easel engine
umount -l "$WORK/site"
cp -a "$WORK/small"/{state.db*,audit.head} "$WORK/site/"
keep_engine
on lab1 systemctl start kubelet
healthy

easel host maintenance lab1 on
on lab1 'mount -t tmpfs -o nr_inodes=2000 none /var/log && mkdir /var/log/app && cd /var/log/app && ! seq 2000 | xargs touch 2>/dev/null'
stopped "the most files.* /var/log/app" repair cluster "$CLUSTER"
on lab1 umount -l /var/log
easel host maintenance lab1 off
healthy
