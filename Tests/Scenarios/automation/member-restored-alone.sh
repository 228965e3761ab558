#!/bin/bash
# A member that was restored alone, with a higher revision, does not outweigh the majority.
# state: 3+1
# deadline: 15

automation_on
url=https://$(lab_address lab3):2380
etcd_on lab3 snapshot save /root/etcd.db
on lab3 "etcdctl snapshot restore /root/etcd.db --data-dir /root/restored --name lab3 --initial-cluster lab3=$url --initial-advertise-peer-urls $url \
  --bump-revision 1000000000 --mark-compacted"
with_etcd_stopped lab3 "rm -r /var/lib/etcd/member && mv /root/restored/member /var/lib/etcd/"
write_data majority
diagnosed MemberDamaged lab3
left_alone
easel repair cluster "$CLUSTER" --yes --wait
has_data majority
healthy
