#!/bin/bash
# Three boxes are control planes. box2 first joined as a worker and was removed again.
# state: box-cluster
# deadline: 120

build() {
  vm_batch_timers box1
  box_installed box2
  vm_batch_timers box2
  box_joined box2
  scaled --workers 1
  equal "the Ready nodes" "$(kubectl get nodes --no-headers | grep -c ' Ready')" 2
  scaled --workers 0
  equal "the nodes" "$(kubectl get nodes -o name)" node/box1

  # A clock's speed is set when its box starts. Without a new epoch, the slower clocks would be behind the earlier ones.
  suspend_lab
  rm "$WORK/epoch"
  resumed_with_slower_clocks
  box_installed box6
  vm_batch_timers box6
  data_survived
  box_joined box6
  scaled --control-plane 3
  eventually "$BOOT_LIMIT" "three control planes being Ready" has_three_control_planes
}
resume() {
  resumed_with_slower_clocks
  data_survived
}

# With the usual clocks and timers, three control planes use up two slow cores, which leaves the third no time to join.
resumed_with_slower_clocks() {
  local box
  VM_DILATION=10
  boxes_resumed || return 1
  for box in $(running_boxes); do vm_batch_timers "$box" || return 1; done
}
# scaled OPTION...
scaled() { easel scale cluster "$CLUSTER" "$@" --yes && ends_as Succeeded; }
