#!/bin/bash
# The control plane lab1 and the worker lab4. The site has no network.
# state: free-hosts
# deadline: 15

build() {
  internet_off
  easel create cluster "$CLUSTER" --control-plane-hosts lab1 --workers 1 --worker-hosts lab4 --version "$FIRST" --yes --wait
  members_are 1 1 "$FIRST"
  write_data before
  kubectl create secret generic mine --from-literal a=b
  healthy
}
resume() {
  internet_off
  cluster_resumed
}
