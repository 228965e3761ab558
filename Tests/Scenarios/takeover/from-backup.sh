#!/bin/bash
# box2 takes over from the backup on the stick. box3 follows automatically, and also by a code when it does not know where the others are.
# state: site-on-stick
# deadline: 60

box3_responds() { see box3 "connected to the site at $(vm_address box2)" $((2 * BOOT_LIMIT)) && press box2 3 && see box2 'box3 Ready' "$BOOT_LIMIT"; }

menu_of box2
press box2 C
see box2 'FAILED +site' 300
answer box2 ""

insert_stick box2 "$STICK"
menu_of box2
press box2 t
see box2 'From a backup on a stick'
press box2 s
see box2 'site-.*backup' 120
answer box2 "" wrong
see box2 'the passphrase is wrong' 300
press box2 C-u
answer box2 "$PASSPHRASE"
is_the_site
box3_responds

on box3 "systemctl stop easel-join && rm /var/lib/easel-join/peers && sed -i 's/$(vm_address box2)/$(vm_address box1)/' /etc/easel-join/site"
see box2 'box3 Not ready' "$BOOT_LIMIT"
press box2 J
see box2 'for a code'
press box2 c
see box2 'type this code' 120
code=$(screen_of box2 | grep -oE '[0-9.]+/[0-9A-Z-]{34}')
press box2 Escape
menu_of box3
press box3 t f
see box3 Code
answer box3 "$code"
box3_responds
cluster_managed
