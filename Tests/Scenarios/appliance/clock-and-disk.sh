#!/bin/bash
# A box whose clock is unset says so and takes the time from its menu. Its data partition grows with an enlarged disk.
# state: seeded-box
# deadline: 45

VM_CLOCK=2015-01-01T00:00:00 restart box4
see box4 'Data disks /var/lib/longhorn Clock +not set.*Enter log in' "$BOOT_LIMIT"
equal "the file on the data disk" "$(on box4 cat /var/lib/longhorn/proof)" a-secret-text
log_in box4
press box4 n
see box4 Interface
answer box4 "" "" "" "" "" "" "" "$(vm_now | tr T ' ')" ""
see box4 'Data disks /var/lib/longhorn Address .*Enter menu' 180

on box4 sync
vm_power_cut box4
truncate -s 40G "$WORK/box4/disk.raw"
vm_start box4
see box4 'Enter log in' "$BOOT_LIMIT"
has_data_partition 31
