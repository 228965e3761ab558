#!/bin/bash
# 3 + 1, with lists of all files, settings, rules, images and objects before and after its creation, and a pod on each node.
# state: free-hosts
# deadline: 15
. "$STEPS/sweep.sh"

build() {
  internet_off
  recorded_before
  four_nodes_created
  recorded_after
  pod_on_each_node
}
resume() {
  internet_off
  cluster_resumed
  admin rollout status daemonset/sweep --timeout 2m
  items_found
}
