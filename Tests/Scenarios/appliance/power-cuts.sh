#!/bin/bash
# An update succeeds although the power is cut during its copy, the writing of its slot, its first boot and its trial.
# state: box-cluster
# deadline: 60

cut_power_when() {
  eventually "$STEP_LIMIT" "$1" "${@:2}" && vm_power_cut box1 && vm_start box1 && eventually "$BOOT_LIMIT" "box1 coming back" on box1 true
}

forge_update 6
rolled_out 6
cut_power_when "the copy" on box1 'ls /var/lib/easel-agent/partial | grep -q .'
cut_power_when "the writing of the slot" on box1 pgrep -f 'easel/[u]pdate.stage'
cut_power_when "the first boot of the image" has_booted_since "$(boots_of box1)"
cut_power_when "the trial" on box1 'grep -qx blessed=no /run/easel-box/status'
ends_as Succeeded
is_blessed box1 shop-os@6
data_survived
