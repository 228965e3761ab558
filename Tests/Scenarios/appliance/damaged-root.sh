#!/bin/bash
# A flipped bit in the running root makes a box fall back to its earlier image.
# state: box-updated
# deadline: 60

disk=$WORK/box1/disk.raw
on box1 sync
vm_power_cut box1
offset=$(sfdisk --json "$disk" | jq '[.partitiontable.partitions[] | select(.name == "easel_2")][0].start * 512 + 1100')
byte=$(od -An -tu1 -j "$offset" -N 1 "$disk")
printf '%b' "\\$(printf %03o $((byte ^ 1)))" | dd of="$disk" bs=1 seek="$offset" conv=notrunc status=none
vm_start box1
see box1 "fell back from version 2" $((3 * BOOT_LIMIT))
equal "the file on the data partition" "$(on box1 cat /var/lib/proof)" "$(<"$WORK/proof")"
