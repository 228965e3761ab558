#!/bin/bash
# A box backs up its shop to a stick while rows are written, and is destroyed. A new box with its name and address gets all rows back from
# the stick and the recovery key. All that is done by keys.
# state: edge-box
# deadline: 60

truncate -s 1G "$STICK"
mformat -i "$STICK" -F -v EASEL ::
vm_plug box1 "$STICK" writable
open_site
press box1 8 a
choose box1 'Choose where copies of the site go'
see box1 backup-to
type_in box1 stick:EASEL
press box1 C-n
see box1 'The recovery key is' 300
key=$(screen_of box1 | grep -oE '([0-9A-Z]{4}-){7}[0-9A-Z]{4}')

remember_sales
press box1 2
see box1 "> $CLUSTER "
press box1 Enter B
confirm_plan 'Back up'
succeeds "backup cluster $CLUSTER"
see box1 'The site is copied to its targets' "$BOOT_LIMIT"
vm_unplug box1
vm_power_cut box1
rm -r "$WORK/box1"

new_box
vm_plug box1 "$STICK" writable
log_in box1
eventually 60 "the stick appearing" on box1 test -e /dev/disk/by-label/EASEL
press box1 t
see box1 'From a backup on a stick'
press box1 s
see box1 'Take over from a site backup' 120
answer box1 "" "$key"
see box1 'This box is the site now' $((2 * BOOT_LIMIT))
answer box1 ""
menu_of box1
press box1 s
see box1 '2 ?Clusters' 120
press box1 2
see box1 "> $CLUSTER "
press box1 Enter Tab Tab Tab Tab Tab
see box1 '\[Backups\]'
press box1 Enter
see box1 "Type $CLUSTER to confirm" "$BOOT_LIMIT"
answer box1 "$CLUSTER"
see box1 '> (Restore) <'
answer box1 ""
succeeds "restore cluster $CLUSTER"
shop_is_open
sales_are_kept
