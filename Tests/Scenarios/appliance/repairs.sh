#!/bin/bash
# On a box, a stopped kubelet is repaired and a backup is restored.
# state: box-cluster
# deadline: 60

is_diagnosed() { [[ $(easel diagnose "$CLUSTER" -o json | jq -r '.findings[0].cause') == KubeletStopped ]]; }

on box1 systemctl stop kubelet
eventually "$BOOT_LIMIT" "the diagnosis" is_diagnosed
easel repair cluster "$CLUSTER" --yes --wait
data_survived

easel backup cluster "$CLUSTER" --wait
kubectl delete configmap proof
easel restore cluster "$CLUSTER" --yes --wait
data_survived
