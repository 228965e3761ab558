#!/bin/bash
# A check that a policy refuses, and an inspection that does not finish, are unknown and not healthy. Load balancers can use a cluster's only
# node.
# state: one-node
# deadline: 12

automation_on
equal "the nodes that load balancers avoid" "$(kubectl get nodes -l node.kubernetes.io/exclude-from-external-load-balancers -o name)" ""

kubectl label namespace kube-system pod-security.kubernetes.io/enforce=baseline
diagnosed CheckRefused
phase_is Running
condition_is Working Unknown
exits 1 easel check cluster "$CLUSTER"
kubectl label namespace kube-system pod-security.kubernetes.io/enforce-
healthy

unknown_member_removed

on lab1 systemd-run -q --unit slow flock /var/lib/easel-baseline sleep 900
noticed "did not finish"
phase_is Unknown
diagnosed NotObserved
left_alone
on lab1 systemctl stop slow
healthy
