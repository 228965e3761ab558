#!/bin/bash
# The control planes lab1 to lab3, without a worker. The site has no network.
# state: free-hosts
# deadline: 15

build() {
  internet_off
  easel create cluster "$CLUSTER" --control-plane 3 --version "$FIRST" --yes --wait
  members_are 3 0 "$FIRST"
  write_data before
  kubectl create secret generic mine --from-literal a=b
  healthy
}
resume() {
  internet_off
  cluster_resumed
}
