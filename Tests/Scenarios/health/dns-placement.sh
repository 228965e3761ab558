#!/bin/bash
# A new cluster has its DNS pods on two nodes, and resolves names without its control plane. If they come together, a notice says so and a
# repair spreads them.
# state: 1+1
# deadline: 10
. "$STEPS/health.sh"

dns_nodes() { kubectl -n kube-system get pods -l k8s-app=kube-dns -o json | jq -r '[.items[] | select(.metadata.deletionTimestamp == null).spec.nodeName] | sort | join(" ")'; }
equal "the nodes of CoreDNS" "$(dns_nodes)" "lab1 lab4"

easel drain lab4 --yes --wait
healthy
easel uncordon lab4 --yes --wait
diagnosed DNSOnOneNode "all DNS pods run on lab1"
phase_is Running
repaired
equal "the nodes of CoreDNS" "$(dns_nodes)" "lab1 lab4"

kubectl -n kube-system rollout status deployment/coredns --timeout 2m
power_cut lab1
eventually 60 "a connection to the DNS Service" on lab4 "timeout 2 bash -c ': </dev/tcp/10.96.0.10/53'"
