#!/bin/bash
# The prompt for the recovery key uses up no boot. A factory reset erases the data disk, and the seed sets the box up again.
# state: seeded-box
# deadline: 60

boot_entries() { mdir -b -i "$WORK/box4/disk.raw@@1M" ::EFI/Linux | grep -oE 'easel_[0-9]+\+[0-9]+' | sort | xargs; }
has_all_boots() { equal "the boots left" "$(boot_entries)" easel_1+3; }
is_blank() { [[ -z $(wipefs --noheadings "$1") ]]; }

key=$(on box4 cat /var/lib/easel-box/recovery-key)
# Each boot uses one up, and gets it back only some time after the console has appeared.
eventually "$BOOT_LIMIT" "the blessing" has_all_boots
touch "$WORK/box4/plain"
restart box4
see box4 'the data of box4.*Recovery key:' "$BOOT_LIMIT"
has_all_boots
answer box4 "$key"
see box4 'needed the recovery key.*Data disks /var/lib/longhorn.*Enter log in' "$BOOT_LIMIT"

name=$(on box4 cat /etc/iscsi/initiatorname.iscsi)
log_in box4
press box4 Z
see box4 'Erase all data of box4'
answer box4 box4 ""
eventually 180 "the data disk being erased" is_blank "$WORK/box4/data.raw"
see box4 'Data +encrypted to the TPM +Data disks /var/lib/longhorn .*Enter log in' $((2 * BOOT_LIMIT))
equal "the files on the data disk" "$(on box4 ls /var/lib/longhorn)" lost+found
new_name=$(on box4 grep ^InitiatorName= /etc/iscsi/initiatorname.iscsi)
[[ $new_name != "$name" ]]
