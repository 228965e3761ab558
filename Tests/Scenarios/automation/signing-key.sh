#!/bin/bash
# A control plane with its own key for tokens is named, and a forced repair restores the key and the pods' tokens. Wrong entries in etcd's
# list of members get their commands.
# state: 3+1
# deadline: 12

token_works_on() { in_lab curl -skf -o /dev/null -H "Authorization: Bearer $(kubectl create token default)" "https://$(lab_address "$1"):6443/api"; }

automation_on
on lab3 "rm $PKI/sa.* && kubeadm init phase certs sa"
restart_api_server lab3
not token_works_on lab3
# The new kube-proxy gets a token that the wrong key has signed.
kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName=lab3 | contains deleted
kubectl -n kube-system rollout status daemonset/kube-proxy --timeout 2m
diagnosed "Mismatch KeysDiffer" lab3
refused "the same keys" accept changes "$CLUSTER"
easel repair cluster "$CLUSTER" --item sa.key --force --yes --wait
eventually 60 "a valid token" token_works_on lab3
healthy

unknown_member_removed
etcd_on lab1 member update "$(etcd_on lab1 member list | awk -F ', ' '$3 == "lab2" { print $1 }')" --peer-urls https://127.0.0.1:12380
diagnosed WrongPeerURL
on lab2 "$(advised_command)"
healthy
