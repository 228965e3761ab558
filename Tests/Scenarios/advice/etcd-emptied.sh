#!/bin/bash
# An etcd that starts empty is not backed up. A second restore takes the place of one that has stopped.
# state: 1+1
# deadline: 15
. "$STEPS/advice.sh"

easel backup cluster "$CLUSTER" --wait
lose_data lab1
eventually 300 "an empty etcd" etcd_on lab1 endpoint health
data_loss_handled "the cluster's data is gone there"
is_whole 1 1

easel backup cluster "$CLUSTER" --wait
backup=$(newest_backup)
power_cut lab1
found HostDown lab1
for host in lab2 lab3; do on $host mount -o remount,bind,ro /var/lib/etcd; done
stops restore cluster "$CLUSTER"
for host in lab2 lab3; do on $host mount -o remount,bind,rw /var/lib/etcd; done
easel restore cluster "$CLUSTER" --from "$backup" --yes --wait
returned lab1
is_whole 1 1
equal "the number of nodes" "$(kubectl get nodes -o name | wc -l)" 2
