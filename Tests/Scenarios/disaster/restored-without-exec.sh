#!/bin/bash
# A backup is restored under kills on hosts whose /var allows no programs. The cluster then loses its quorum, is recovered, and leaves clean
# hosts.
# state: 3+1
# deadline: 15

for host in lab1 lab2 lab3; do on $host 'mkdir -p /var/lib/easel-backup && mount --bind -o noexec /var/lib/easel-backup /var/lib/easel-backup'; done
restored "$FIRST" 3 1
for host in lab1 lab2 lab3; do on $host umount /var/lib/easel-backup; done
recovered "$FIRST" 1
deleted
