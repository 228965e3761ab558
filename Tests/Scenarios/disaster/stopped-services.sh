#!/bin/bash
# A stopped kubelet, a stopped containerd, lost routes and a CoreDNS without pods are each diagnosed, and the advised command repairs them.
# state: 3+0
# deadline: 12

on lab2 systemctl stop kubelet
diagnosed KubeletStopped lab2
repaired_by repair cluster "$CLUSTER"
is_whole 3 0

on lab3 systemctl stop containerd
diagnosed RuntimeStopped lab3
repaired_by repair cluster "$CLUSTER"
is_whole 3 0

on lab1 'systemctl stop easel-routes && ip route flush proto 73'
diagnosed RoutesMissing lab1
condition_is PodRoutes False
repaired_by repair cluster "$CLUSTER"
equal "the number of pod routes" "$(on lab1 'ip route show | grep -cE "^10\.244\..* via "')" 2
is_whole 3 0

kubectl -n kube-system scale deployment coredns --replicas 0
diagnosed DNSDown
condition_is DNSReady False
repaired
condition_is DNSReady True
