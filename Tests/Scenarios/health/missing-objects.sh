#!/bin/bash
# kube-proxy, the DNS Service, and the definition and image of the cluster's agent are deleted, named and restored.
# state: 3+1
# deadline: 12

kubectl -n kube-system delete daemonset kube-proxy
noticed kube-proxy
diagnosed Missing kube-proxy
repaired

kubectl -n kube-system delete service kube-dns
noticed kube-dns
diagnosed DNSDown kube-dns
repaired

kubectl delete crd easelclusters.easel.dev
diagnosed AgentDown
repaired_by upgrade agent "$CLUSTER"
healthy

for host in lab1 lab2 lab3; do on "$host" 'ctr -n k8s.io images ls -q | grep ^easel.dev/ | xargs ctr -n k8s.io images rm'; done
kubectl -n easel-system delete pods --all
diagnosed "Missing Missing Missing AgentDown" "is missing on lab1"
repaired
