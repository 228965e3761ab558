#!/bin/bash
# A lost key cannot be accepted. What a patch command does to Easel's files is undone, and an edit during it is still reported.
# state: one-node
# deadline: 10

automation_on
easel host maintenance lab1 on
add_stub_domain kept.test
on lab1 "rm $PKI/{ca,sa}.key"
refused "cannot start without it" accept changes "$CLUSTER" --item sa.key
easel accept changes "$CLUSTER" --yes --wait
diagnosed Missing ca.key
repaired
corefile | contains kept.test
easel backup cluster "$CLUSTER" --wait
easel host maintenance lab1 off

easel set cluster "$CLUSTER" --patch-command "echo 'disabled_plugins = [\"cri\"]' >/etc/containerd/config.toml
  systemctl restart containerd; touch /root/patching; while test -e /root/patching; do sleep 1; done"
on lab1 "timeout 300 sh -c 'until test -e /root/patching; do sleep 1; done'; echo '# meanwhile' >>$MANIFESTS/kube-scheduler.yaml; rm /root/patching" &
easel patch cluster "$CLUSTER" --yes --wait
host_has lab1 /etc/containerd/config.toml sandbox_image
diagnosed Changed kube-scheduler.yaml
diagnosis_has '\+ (# meanwhile)'
repaired
