#!/bin/bash
# A box backs up its shop to a stick while rows are written, and is destroyed. A new box with its name and address gets all rows back from
# the stick and the recovery key. All that is done by keys.
# state: edge-box-lost
# deadline: 60

new_box
vm_plug box1 "$STICK" writable
log_in box1
eventually 60 "the stick appearing" on box1 test -e /dev/disk/by-label/EASEL
press box1 t
see box1 'From a backup on a stick'
press box1 s
see box1 'Take over from a site backup' 120
answer box1 "" "$(<"$WORK/recovery-key")"
see box1 'This box is the site now' $((2 * BOOT_LIMIT))
answer box1 ""
menu_of box1
press box1 s
see box1 '2 ?Clusters' 120
see box1 'was reinstalled' "$BOOT_LIMIT"
press box1 2
see box1 "> $CLUSTER "
press box1 Enter
see box1 Volumes
press box1 Tab Tab Tab Tab Tab
see box1 '\[Backups\]'
press box1 Enter
see box1 'Keep volumes'
press box1 C-n
see box1 "\(operation .*Type $CLUSTER to confirm" "$BOOT_LIMIT"
answer box1 "$CLUSTER"
see box1 '> (Restore) <'
answer box1 ""
succeeds "restore cluster $CLUSTER"
shop_is_open
sales_are_kept
