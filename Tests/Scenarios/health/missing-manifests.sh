#!/bin/bash
# When no scheduler has a manifest, the status and the diagnosis name that, and a repair restores them.
# state: 3+1
# deadline: 8

for host in lab1 lab2 lab3; do on "$host" mv "$MANIFESTS/kube-scheduler.yaml" /root/; done
noticed kube-scheduler.yaml
phase_is Failed
eventually 60 "a stalled lease" condition_is Working False
diagnosed "Missing Missing Missing" kube-scheduler.yaml
diagnosis_has "no kube-scheduler renews its lease"
repaired
