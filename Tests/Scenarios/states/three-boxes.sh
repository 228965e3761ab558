#!/bin/bash
# Three boxes are control planes. The worker was removed for that, as two cores cannot emulate a fourth node.
# state: two-boxes
# deadline: 120

build() {
  box_installed box6
  box_joined box6
  easel scale cluster "$CLUSTER" --workers 0 --yes
  ends_as Succeeded
  equal "the nodes" "$(kubectl get nodes -o name)" node/box1
  easel scale cluster "$CLUSTER" --control-plane 3 --yes
  ends_as Succeeded
  eventually "$BOOT_LIMIT" "three control planes being Ready" has_three_control_planes
}
