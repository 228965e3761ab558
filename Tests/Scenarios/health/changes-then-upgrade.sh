#!/bin/bash
# Certificates that were renewed by hand raise no alarm once their readers have restarted, edits can be accepted, and a second manifest refuses
# an upgrade, which then runs without a false alarm.
# state: 3+1
# deadline: 20

on lab2 kubeadm certs renew all
diagnosed "CertificatesExpiring CertificatesExpiring" "kube-controller-manager on lab2 still uses its old certificate"
diagnosis_has "kube-scheduler on lab2 still uses its old certificate"
on lab2 "pkill -f '^kube-scheduler|^kube-controller-manager'"
healthy

on lab2 "echo '# mine' >>$MANIFESTS/kube-scheduler.yaml"
kubectl -n kube-system patch configmap coredns -p '{"data":{"mine":"yes"}}'
diagnosed "Changed Changed" lab2
phase_is Running
easel accept changes "$CLUSTER" --yes --wait
healthy
host_has lab2 "$MANIFESTS/kube-scheduler.yaml" '# mine'

on lab2 cp "$MANIFESTS"/kube-scheduler.yaml{,.bak}
diagnosed StrayManifest kube-scheduler.yaml.bak
exits 3 easel check upgrade "$CLUSTER" --version "$SECOND" | has kube-scheduler.yaml.bak
refused kube-scheduler.yaml.bak upgrade cluster "$CLUSTER" --version "$SECOND"
repaired
on lab2 "ls /var/lib/easel-saved$MANIFESTS/kube-scheduler.yaml.bak.*"

easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait
members_are 3 1 "$SECOND"
healthy
