#!/bin/bash
# A full disk and an etcd above its quota are repaired in place.
# state: 3+0
# deadline: 15

# The folder is a running pod's, as the kubelet deletes the logs of unknown pods once a minute.
log=$(on lab1 "ls -d /var/log/pods/kube-system_etcd-lab1_*/etcd" | head -n 1)/99.log.20260101-000000
on lab1 "cp -a /var/log /root/log && mount -t tmpfs -o size=200m tmpfs /var/log && cp -a /root/log/. /var/log && rm -r /root/log &&
  ! cat /dev/zero >$log 2>/dev/null"
diagnosed DiskFull lab1
repaired
data_is_kept
on lab1 umount -l /var/log

has_quota() { on "$1" pgrep -f -- "'--quota-backend-byte[s]'" && etcd_on "$1" endpoint health; }
# The quota is a little above the database's size, and rewriting one key fills it with history.
quota=$(($(etcd_on lab1 endpoint status -w json | jq '.[0].Status.dbSize') + 12000000))
for host in lab1 lab2 lab3; do
  edit_on $host "$MANIFESTS/etcd.yaml" "s|^\( *- \)--data-dir=.*|&\n\1--quota-backend-bytes=$quota|"
  eventually 180 "etcd with a quota on $host" has_quota $host
done
hand_edits_accepted
for _ in {1..40}; do head -c 700000 /dev/urandom | base64 | etcd_on lab1 put filler >/dev/null || break; done
diagnosed EtcdNoSpace
condition_is EtcdWritable False
condition_is EtcdQuorum True
repaired
equal "the alarms" "$(etcd_on lab1 alarm list)" ""
data_is_kept
