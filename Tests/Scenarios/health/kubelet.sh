#!/bin/bash
# A kubelet with a read-only directory or a damaged checkpoint fails the cluster, and the cause is named.
# state: 3+1
# deadline: 10

on lab4 mount -o remount,bind,ro /var/lib/kubelet
noticed /var/lib/kubelet
phase_is Failed
diagnosed ReadOnlyFilesystem lab4
on lab4 mount -o remount,bind,rw /var/lib/kubelet
healthy

on lab4 "printf '\0\0\0\0' >/var/lib/kubelet/cpu_manager_state; systemctl restart kubelet"
noticed "(kubelet) does not run"
# It stays so while the kubelet restarts again and again.
for _ in {1..20}; do
  phase_is Failed
  sleep 2
done
diagnosed KubeletStopped lab4
diagnosis_has /var/lib/kubelet/cpu_manager_state
repaired
