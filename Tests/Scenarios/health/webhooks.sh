#!/bin/bash
# A webhook without a server, one that times out, and an APIService without a server are named.
# state: 3+1
# deadline: 20
. "$STEPS/health.sh"

webhook_dead

for host in lab1 lab2 lab3; do
  on "$host" 'nft add table ip lab && nft add chain ip lab calls "{ type filter hook output priority -300; }" &&
    nft add rule ip lab calls ip daddr 10.96.0.0/12 ip daddr != 10.96.0.1 tcp dport 443 drop'
done
webhook_dead

kubectl apply -f - <<END
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.metrics.k8s.io}
spec: {group: metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 100, versionPriority: 100, insecureSkipTLSVerify: true,
  service: {namespace: kube-system, name: metrics-server}}
END
diagnosed DeadExtension v1beta1.metrics.k8s.io
phase_is Running
kubectl delete apiservice v1beta1.metrics.k8s.io
healthy
