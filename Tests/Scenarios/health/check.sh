#!/bin/bash
# The check passes and leaves nothing behind, also where FORWARD drops by default. Load balancers avoid the control planes.
# state: 3+1
# deadline: 8

easel check cluster "$CLUSTER"
condition_is Working True
equal "what the check has left" "$(kubectl get pods,services -A -l easel.internal/check -o name)" ""
easel diagnose "$CLUSTER" | has "pods resolve its name"
equal "the members that etcd's gateway lists" "$(on lab1 /run/easel-agent/program member inspect "$(lab_address lab1)" | grep -c ^etcd-member)" 3
equal "the number of nodes that load balancers avoid" "$(kubectl get nodes -l node.kubernetes.io/exclude-from-external-load-balancers -o name | wc -l)" 3

on lab4 iptables -P FORWARD DROP
easel check cluster "$CLUSTER"
