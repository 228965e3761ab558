#!/bin/bash
# The API takes writes while one of three control planes has no power, and that box returns.
# state: three-boxes
# deadline: 60

# The API may still have a node's status from before the power cut, so the site is asked too.
site_has_three_control_planes() { [[ $(easel get cluster "$CLUSTER" -o json | jq .status.controlPlaneReady) == 3 ]]; }

eventually "$BOOT_LIMIT" "three control planes being Ready" has_three_control_planes
vm_power_cut box6
eventually "$BOOT_LIMIT" "a write without box6" kubectl label --overwrite configmap proof written=yes
vm_start box6
vm_batch_timers box6
eventually $((2 * BOOT_LIMIT)) "box6 coming back" on box6 true
eventually $((2 * BOOT_LIMIT)) "three control planes being Ready" has_three_control_planes
eventually $((2 * BOOT_LIMIT)) "the site seeing box6 again" site_has_three_control_planes
