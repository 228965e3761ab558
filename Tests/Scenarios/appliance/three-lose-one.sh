#!/bin/bash
# The API takes writes while one of three control planes has no power, and that box returns.
# state: three-boxes
# deadline: 60

box6_serves_the_write() {
  [[ $(kubectl --server "https://$(vm_address box6):6443" get configmap --selector written=yes -o name) == configmap/proof ]]
}
# The API and the site may still have box6's status from before the power cut, so they must name its new boot.
node_has_boot() { [[ $(kubectl get node box6 -o json | jq -r .status.nodeInfo.bootID) == "$1" ]]; }
host_has_boot() { [[ $(easel get host box6 -o json | jq -r .status.bootID) == "$1" ]]; }
site_has_three_control_planes() { [[ $(easel get cluster "$CLUSTER" -o json | jq .status.controlPlaneReady) == 3 ]]; }

eventually "$BOOT_LIMIT" "three control planes being Ready" has_three_control_planes
vm_power_cut box6
eventually "$BOOT_LIMIT" "a write without box6" kubectl label --overwrite configmap proof written=yes
vm_start box6
vm_batch_timers box6
eventually $((2 * BOOT_LIMIT)) "box6 coming back" on box6 true
boot=$(on box6 cat /proc/sys/kernel/random/boot_id)
eventually $((2 * BOOT_LIMIT)) "box6's API server having that write" box6_serves_the_write
eventually $((2 * BOOT_LIMIT)) "box6's kubelet reporting" node_has_boot "$boot"
eventually $((2 * BOOT_LIMIT)) "three control planes being Ready" has_three_control_planes
eventually $((2 * BOOT_LIMIT)) "the site seeing box6 again" host_has_boot "$boot"
eventually $((2 * BOOT_LIMIT)) "the site counting three control planes" site_has_three_control_planes
