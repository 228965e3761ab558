#!/bin/bash
# One node, lab1, which also runs the workloads. The site has no network.
# state: free-hosts
# deadline: 15

build() {
  internet_off
  easel create cluster "$CLUSTER" --control-plane-hosts lab1 --version "$FIRST" --yes --wait
  members_are 1 0 "$FIRST"
  write_data before
  kubectl create secret generic mine --from-literal a=b
  healthy
}
resume() {
  internet_off
  cluster_resumed
}
