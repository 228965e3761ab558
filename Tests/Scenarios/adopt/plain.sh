#!/bin/bash
# A cluster with kubeadm's defaults is watched within 30 s: its pods, a stopped kubelet, the check and a verified backup. No change is accepted,
# and no automation acts. When it is forgotten, its hosts and its API are as they were. Certificates that kubeadm does not list are watched too.
# state: kubeadm-plain
# deadline: 15

record_contents
watched
easel get pods --cluster "$CLUSTER" | contains kube-apiserver-lab1
diagnosed DNSOnOneNode
easel backup cluster "$CLUSTER" --wait
equal "whether the backup is verified" "$(easel get backup "$(newest_backup)" -o json | jq .status.verified)" true
easel check cluster "$CLUSTER"
refused "only watches" upgrade cluster "$CLUSTER" --version "$SECOND"
refused "only watches" delete cluster "$CLUSTER"
refused "pod network" adopt cluster "$CLUSTER" --manage
forgotten_without_difference

easel adopt cluster "$CLUSTER" --via lab1 --ssh-config "$LAB_SSH_CONFIG" --yes --wait
dns_spread
healthy
automation_on
on lab2 systemctl stop kubelet
diagnosed KubeletStopped "does not run on lab2"
left_alone
equal "the state of the kubelet" "$(on lab2 systemctl show -P ActiveState kubelet)" inactive
on lab2 systemctl start kubelet
healthy

on lab1 cp "$MANIFESTS/kube-scheduler.yaml"{,.bak}
diagnosed StrayManifest "is a second manifest of a static pod"
on lab1 rm "$MANIFESTS/kube-scheduler.yaml.bak"
healthy

on lab1 kubeadm certs renew scheduler.conf
diagnosed CertificatesExpiring "kube-scheduler on lab1 still uses its old certificate"
refused "kube-scheduler has not been restarted" adopt cluster "$CLUSTER" --manage
on lab1 "pkill -f '^kube-scheduler'"
healthy
on lab1 "echo controlPlaneEndpoint: $(lab_address lab1):6443 | cat /root/kubeadm.yaml - | sed -n '1,3p; \$p' >/root/user.yaml"
on lab1 kubeadm kubeconfig user --config /root/user.yaml --client-name system:node:lab2 --org system:nodes --validity-period 5s |
  on lab2 'cat >/etc/kubernetes/kubelet.conf'
diagnosed CertificatesExpired "certificates have expired on lab2"
diagnosis_has "kubeadm kubeconfig user"
refused "a certificate that the kubelet does not renew" adopt cluster "$CLUSTER" --manage
