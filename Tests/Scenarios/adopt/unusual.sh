#!/bin/bash
# A cluster with etcd outside, another port and another folder for certificates is watched without test pods, and backed up. Easel says what it
# cannot see, refuses to manage it, and notices the loss of its etcd.
# state: kubeadm-unusual
# deadline: 10

record_contents
watched --check-pods off
healthy
diagnosis_has "etcd is outside the cluster"
easel get pods --cluster "$CLUSTER" | contains kube-apiserver-lab1
easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig"
in_lab "$KUBECTL" --kubeconfig "$WORK/kubeconfig" --cache-dir "$WORK/kubectl" --context edge-cp-1 get nodes
easel backup cluster "$CLUSTER" --wait
equal "whether the backup is verified" "$(easel get backup "$(newest_backup)" -o json | jq .status.verified)" true
exits 3 easel check cluster "$CLUSTER" | has "pods are turned off"
admin get events -A | lacks easel
refused "its etcd is outside the cluster" adopt cluster "$CLUSTER" --manage
forgotten_without_difference

easel adopt cluster "$CLUSTER" --via lab1 --ssh-config "$LAB_SSH_CONFIG" --yes --wait
on lab3 systemctl stop etcd
eventually 120 "the loss of etcd" condition_is Ready False
says etcd easel diagnose "$CLUSTER"
on lab3 systemctl start etcd
healthy
