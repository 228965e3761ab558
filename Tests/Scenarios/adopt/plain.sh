#!/bin/bash
# A cluster with kubeadm's defaults is watched within 30 s: its pods, a stopped kubelet, the check and a verified backup. No change is accepted,
# and no automation acts. When it is forgotten, its hosts and its API are as they were.
# state: kubeadm-plain
# deadline: 10

record_contents
watched
easel get pods --cluster "$CLUSTER" | contains kube-apiserver-lab1
diagnosed DNSOnOneNode
easel backup cluster "$CLUSTER" --wait
equal "whether the backup is verified" "$(easel get backup "$(newest_backup)" -o json | jq .status.verified)" true
easel check cluster "$CLUSTER"
refused "only watches" upgrade cluster "$CLUSTER" --version "$SECOND"
refused "only watches" delete cluster "$CLUSTER"
refused "pod network" adopt cluster "$CLUSTER" --manage
forgotten_without_difference

easel adopt cluster "$CLUSTER" --via lab1 --ssh-config "$LAB_SSH_CONFIG" --yes --wait
dns_spread
healthy
automation_on
on lab2 systemctl stop kubelet
diagnosed KubeletStopped "does not run on lab2"
left_alone
equal "the state of the kubelet" "$(on lab2 systemctl show -P ActiveState kubelet)" inactive
on lab2 systemctl start kubelet
healthy
