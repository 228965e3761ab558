#!/bin/bash
# A cluster whose endpoint is its virtual IP is created and deleted, although kubeadm needs the address before kube-vip runs.
# state: settings
# deadline: 10

deleted
easel create cluster "$CLUSTER" --version "$SECOND" --workers 1 --virtual-ip "$VIRTUAL_IP" --endpoint "$VIRTUAL_IP:6443" \
  --registry-ca "$REGISTRY=$WORK/registry.crt" --proxy "http://$LAB_INTERNET:5000" --yes --wait
members_are 1 1 "$SECOND"
server_is "$VIRTUAL_IP"
responds
deleted
equal "the virtual IP on lab1" "$(on lab1 ip -o -4 address show to "$VIRTUAL_IP/32")" ""
