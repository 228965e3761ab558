#!/bin/bash
# Schedulers, an API server and containerd that hang without exiting are noticed and repaired.
# state: 3+1
# deadline: 15

for host in lab1 lab2 lab3; do on "$host" pkill -STOP -x kube-scheduler; done
noticed kube-scheduler
diagnosed ComponentDown kube-scheduler
repaired

# The kubelet would restart it before a diagnosis has ended.
on lab2 pkill -STOP -x kube-apiserver
noticed "API server is not ready on lab2"
phase_is Failed
on lab2 pkill -CONT -x kube-apiserver
healthy

on lab4 pkill -STOP -x containerd
noticed "(containerd) does not respond on lab4"
phase_is Unknown
DIAGNOSIS_TIMEOUT=300 diagnosed NodeNotReady lab4
diagnosis_has "(containerd) runs, but does not respond"
repaired
