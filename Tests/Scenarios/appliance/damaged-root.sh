#!/bin/bash
# A flipped bit in the running root makes a box fall back to its earlier image.
# state: box-cluster
# deadline: 60

# Both images have the same Kubernetes, so that the cluster also runs on the earlier one.
forge_update 2
rolled_out 2
ends_as Succeeded
is_blessed box1 shop-os@2

disk=$WORK/box1/disk.raw
on box1 sync
vm_power_cut box1
offset=$(sfdisk --json "$disk" | jq '[.partitiontable.partitions[] | select(.name == "easel_2")][0].start * 512 + 1100')
byte=$(od -An -tu1 -j "$offset" -N 1 "$disk")
printf '%b' "\\$(printf %03o $((byte ^ 1)))" | dd of="$disk" bs=1 seek="$offset" conv=notrunc status=none
vm_start box1
see box1 "fell back from version 2" $((3 * BOOT_LIMIT))
data_survived
