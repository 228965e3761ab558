#!/bin/bash
# A member with a damaged database gets the others' data, and then a new machine. The support bundle has no secrets.
# state: 3+0
# deadline: 15

# etcd-io/etcd#10518. It is the first control plane, and the others must be asked.
member_damaged() {
  on lab1 systemctl stop kubelet
  kill_container lab1 etcd
  on lab1 'dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4k count=4 conv=notrunc status=none && systemctl start kubelet'
  diagnosed MemberDamaged lab1
  condition_is APIServing True
  condition_is EtcdQuorum True
  easel kubeconfig "$CLUSTER" >"$WORK/current"
  in_lab "$KUBECTL" --kubeconfig "$WORK/current" get configmap before
  advised replace machine "$(machine_on lab1)"
}

member_damaged
easel diagnose "$CLUSTER" --bundle "$WORK/bundle.tar.gz"
tar -tzf "$WORK/bundle.tar.gz" | contains "easel-$CLUSTER/hosts/lab1/etcd.log"
key=$(awk '/client-key-data/ { print substr($2, 100, 40); exit }' "$WORK/kubeconfig")
tar -xOzf "$WORK/bundle.tar.gz" | not grep -E "PRIVATE KEY|[^a-z0-9.-][a-z0-9]{6}\.[a-z0-9]{16}[^a-z0-9]|$key"
easel repair cluster "$CLUSTER" --yes --wait
is_whole 3 0

member_damaged
easel replace machine "$(machine_on lab1)" --yes --wait
is_whole 3 0
