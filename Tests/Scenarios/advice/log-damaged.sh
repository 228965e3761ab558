#!/bin/bash
# While the former leader crashes again and again on its damaged log, the cause and the phase stay the same.
# state: 3+1
# deadline: 10
. "$STEPS/advice.sh"

# etcd-io/etcd#11220
host=$(leader)
on "$host" systemctl stop kubelet
kill_container "$host" etcd
# shellcheck disable=SC2016 # expanded on the host
on "$host" 'dd if=/dev/urandom of="$(ls /var/lib/etcd/member/wal/*.wal | tail -n 1)" bs=4k seek=8 count=2 conv=notrunc status=none'
on "$host" systemctl start kubelet
found MemberDamaged "its log: "
end=$((SECONDS + 60))
while ((SECONDS < end)); do
  has_finding MemberDamaged "$host"
  phase_is Failed
  sleep 1
done
easel repair cluster "$CLUSTER" --yes --wait
is_whole 3 1
