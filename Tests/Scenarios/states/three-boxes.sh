#!/bin/bash
# Three boxes are control planes. box2 first joined as a worker and was removed again.
# state: box-cluster
# deadline: 120

build() {
  box_installed box2
  box_joined box2
  scaled --workers 1
  equal "the Ready nodes" "$(kubectl get nodes --no-headers | grep -c ' Ready')" 2
  scaled --workers 0
  equal "the nodes" "$(kubectl get nodes -o name)" node/box1

  box_installed box6
  box_joined box6
  scaled --control-plane 3
  eventually "$BOOT_LIMIT" "three control planes being Ready" has_three_control_planes
}

# scaled OPTION...
scaled() { easel scale cluster "$CLUSTER" "$@" --yes && ends_as Succeeded; }
