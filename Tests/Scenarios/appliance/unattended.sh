#!/bin/bash
# With nobody logged in, a box shows a stopped kubelet and a missing file on its screen, repairs both, and copies its site to a stick. That
# copy is verified on another machine, with the recovery key.
# state: box-cluster
# deadline: 60

stick=$WORK/stick.img
file=/etc/sysctl.d/90-easel.conf

setting_applied() { press box1 C-n && see box1 'This will change' && press box1 Tab Enter; }
shows_a_sound_cluster() { screen_has box1 "$CLUSTER: Running, 1 of 1 nodes ready" && ! screen_has box1 "(repair-$CLUSTER)"; }
# has_copied VERSION: of the store.
has_copied() { easel site show -o json | jq -er ".status.copies[\"stick:EASEL\"] | select(.error == null and .storeVersion >= $1).file"; }

truncate -s 1G "$stick"
mformat -i "$stick" -F -v EASEL ::
insert_stick box1 "$stick" writable
open_site
press box1 8
see box1 'You are' 120
run_action box1 'Choose what the site does automatically'
see box1 'Wait before a repair'
press box1 Tab Tab C-u
type_in box1 2m
setting_applied
see box1 'From now on.*Wait before a repair 2m' 300
press box1 8
run_action box1 'Choose where copies of the site go'
see box1 'Send copies to'
type_in box1 stick:EASEL
setting_applied
see box1 'Your recovery key' 300
screen_of box1 | grep -oE '([0-9A-Z]{4}-){7}[0-9A-Z]{4}' >"$WORK/key-of-copies"
answer box1 "$(cut -d- -f8 "$WORK/key-of-copies")"
see box1 'From now on' 300
log_out box1
see box1 'Enter log in'
eventually "$BOOT_LIMIT" "a sound cluster on the screen" shows_a_sound_cluster

# A command that came by ssh would keep the repair away, so only the screen is read meanwhile. The box's two minutes are ten here.
digest=$(on box1 sha256sum $file)
on box1 "systemctl stop kubelet && rm $file"
see box1 "$CLUSTER: Degraded.*attention: log in, and open the site" "$BOOT_LIMIT"
see box1 "(repair-$CLUSTER)" $((3 * BOOT_LIMIT))
eventually "$STEP_LIMIT" "the end of the repair" shows_a_sound_cluster

on box1 systemctl is-active kubelet
equal "the file" "$(on box1 sha256sum $file)" "$digest"
easel get operations -o json | jq -e '[.items[] | select(.spec.verb == "repair-cluster")] |
  length > 0 and all(.status.phase == "Succeeded" and (.spec.actor | endswith("automation")))'
data_survived

# The repair has begun with a backup, which the site copies afterwards.
version=$(easel get backups -o json | jq -e '[.items[].metadata.resourceVersion] | max')
eventually "$BOOT_LIMIT" "the copy of that backup" has_copied "$version"
name=$(has_copied "$version")
pull_stick box1
read_stick "$stick" "$WORK/stick"
copy=$(find "$WORK/stick" -name "$name" | grep .)
"$EASEL" backup verify --file "$copy" --passphrase-file "$WORK/key-of-copies" --content "$WORK/$FIRST" | has 'restores with [0-9]{3,} objects'
