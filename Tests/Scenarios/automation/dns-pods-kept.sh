#!/bin/bash
# An automatic repair takes a backup first and keeps an edit of the Corefile. No repair removes a DNS pod whose successor cannot start.
# state: one-node
# deadline: 12

automation_on
pods=$(running_dns_pods)
add_stub_domain shop.test
kubectl cordon lab1
on lab1 systemctl stop kubelet
kubectl -n kube-system delete daemonset kube-proxy
repaired_unasked
diagnosed Changed coredns
# If the site notices the two faults at different times, each gets a repair of its own.
eventually 300 "the end of the last repair" has_repaired 0
backed_up_first
diagnosis_has '\+ shop.test:53 \{'
easel repair cluster "$CLUSTER" --item coredns --yes --wait
equal "the pods of CoreDNS" "$(running_dns_pods)" "$pods"
kubectl uncordon lab1
kubectl -n kube-system rollout status deployment/coredns --timeout 3m
healthy
