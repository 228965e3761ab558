#!/bin/bash
# A setting of a managed cluster never silently loses against a patch, the kubelet's variables, or an older file that someone uploads with
# kubeadm. A flag that only Easel's drop-in still has survives when the cluster is forgotten and managed again.
# state: kubeadm-packaged
# deadline: 15

# is_overridden FILTER FLAG: the change stops before it has succeeded.
is_overridden() { exits 1 change "$1" | contains "$2" && easel abort "$(open_operation)" --yes --wait; }

watched
repairs_off
easel adopt cluster "$CLUSTER" --manage --yes --wait

is_overridden '.settings.etcd.extraArgs["quota-backend-bytes"] = "6442450944"' "--quota-backend-bytes of etcd"
on lab1 cat "$MANIFESTS/etcd.yaml" | lacks 6442450944
is_overridden '.settings.kubelet.extraArgs["image-gc-high-threshold"] = "98"' "retry: --image-gc-high-threshold"

easel content pull "$SECOND"
easel host add lab5 --ssh-config "$LAB_SSH_CONFIG" --yes --wait
on lab1 kubeadm init phase upload-config kubeadm --config /root/kubeadm.yaml
exits 3 easel check upgrade "$CLUSTER" --version "$SECOND" | contains "--profiling of kube-scheduler"
stopped "kubeadm would drop settings" replace machine "$(machine_on lab3)" --with lab5
easel repair cluster "$CLUSTER" --item kubeadm-config --yes --wait
easel check upgrade "$CLUSTER" --version "$SECOND"

on lab3 systemctl restart kubelet
on lab4 "rm /etc/default/kubelet && systemctl restart kubelet"
healthy
easel forget cluster "$CLUSTER" --yes --wait
easel adopt cluster "$CLUSTER" --via lab1 --ssh-config "$LAB_SSH_CONFIG" --yes --wait
easel adopt cluster "$CLUSTER" --manage --yes --wait
on lab4 systemctl restart kubelet
settings_survive lab1 lab2 lab3 lab4
