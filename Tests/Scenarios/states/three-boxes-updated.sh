#!/bin/bash
# Two more boxes have become control planes, and all three were then updated one after another. On two cores, the update of each takes about 14 minutes.
# state: box-cluster
# deadline: 180

build() {
  for box in box2 box6; do
    box_installed $box
    box_joined $box
  done
  easel scale cluster "$CLUSTER" --control-plane 3 --yes
  ends_as Succeeded
  eventually "$BOOT_LIMIT" "three control planes being Ready" has_three_control_planes

  forge_update 7
  rolled_out 7
  ends_as Succeeded
  all_are_updated
}

all_are_updated() {
  local box
  for box in box1 box2 box6; do is_blessed $box shop-os@7 || return 1; done
  eventually "$BOOT_LIMIT" "three control planes being Ready" has_three_control_planes && data_survived
}
