#!/bin/bash
# The survivor of a recovery loses its data while a former member is switched on. Only a restore is advised.
# state: 3+1
# deadline: 15
. "$STEPS/advice.sh"

# kubernetes-sigs/kubespray#13261
power_cut lab1 lab2
found QuorumLost "lab1, lab2 may still be running"
easel recover cluster "$CLUSTER" --yes --wait
equal "the members in the manifest" "$(on lab3 "sed -n 's/.*--initial-cluster=//p' $MANIFESTS/etcd.yaml")" "lab3=https://$(lab_address lab3):2380"
write_data recovered
easel backup cluster "$CLUSTER" --wait

# Without an engine, the former member is not stopped at once.
kill_easel engine
power_on lab1
lose_data lab3
data_loss_handled "its etcd cannot be backed up"
eventually 120 "the fencing of lab1" fenced_by_an_engine lab1
easel host reset lab1 --yes --wait
returned lab2
is_whole 1 1
has_data recovered
