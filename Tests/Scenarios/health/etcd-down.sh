#!/bin/bash
# A worker stays Ready, and starts a pod, while the API server that it has used runs without its etcd.
# state: 3+1
# deadline: 8
. "$STEPS/health.sh"

uses_lab1() { on lab4 ss -Htnp state established dst "$(lab_address lab1):6443" | contains kubelet; }
ready_since() { kubectl get node lab4 -o 'jsonpath={.status.conditions[?(@.type=="Ready")].lastTransitionTime}'; }
connects() { on lab4 "timeout 5 bash -c ': </dev/tcp/$(lab_address lab1)/6443'"; }
is_refused() { exits 1 connects | contains refused; }

on lab4 systemctl restart kubelet
eventually 30 "the kubelet's connection to lab1" uses_lab1
healthy
since=$(ready_since)

on lab1 mv "$MANIFESTS/etcd.yaml" /root/
# Kubernetes gives a node 50 seconds.
sleep 70
on lab1 pgrep -x kube-apiserver
is_refused
equal "the time since which lab4 is Ready" "$(ready_since)" "$since"
waiting_pod
waiting_pod_runs

# Nothing would take the rule back without the unit.
on lab1 systemctl stop easel-routes
connects
on lab1 systemctl start easel-routes
eventually 30 "the rule's return" is_refused

on lab1 mv /root/etcd.yaml "$MANIFESTS/"
eventually 240 "the API server on lab1" api_is_ready lab1
healthy
