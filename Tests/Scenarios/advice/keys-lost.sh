#!/bin/bash
# A backup comes from a control plane whose keys are whole, and fails if there is none.
# state: 3+1
# deadline: 10
. "$STEPS/advice.sh"

for host in lab1 lab2 lab3; do on $host cp -a "$PKI" /root/pki; done
on lab1 "cd $PKI && rm ca.key sa.key sa.pub etcd/ca.key"
on lab2 cp "$PKI/ca.key" "$PKI/front-proxy-ca.key"
easel backup cluster "$CLUSTER" --wait
# A backup's name is that of its copy on the host that took it.
on lab3 test -d "/var/lib/easel-backup/$(newest_backup)"
equal "the rejected copies" "$(on lab2 ls /var/lib/easel-backup)" ""
easel backup export "$(newest_backup)" --to "$WORK/export"
tar -xOf "$WORK/export/pki.tar" pki/ca.key | cmp - "$(host_root lab1)/root/pki/ca.key"

on lab3 truncate -s 800 "$PKI/etcd/ca.key"
backup_fails "pki/etcd/ca.key is damaged"
for host in lab1 lab2 lab3; do on $host cp -a /root/pki/. "$PKI"; done
is_whole 3 1
