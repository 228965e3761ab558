#!/bin/bash
# A viewer's remote console survives a lost link, and her role ends while it is open. A box has named users, whose keys open only the console
# and the site's API.
# state: roles
# deadline: 10
# stand-ins: a host with the programs and sshd's settings of a box

open_console "$EASEL" --site ssh://vera@lab1
see 'vera \(viewer\)'
see "$CLUSTER"
screen send-keys 2 +
see 'needs an operator'
on lab1 "systemd-run --on-active=30 --timer-property=AccuracySec=1 iptables -D INPUT -s $LAB_GATEWAY -j DROP &&
  systemd-run --on-active=1 --timer-property=AccuracySec=1 iptables -I INPUT -s $LAB_GATEWAY -j DROP"
see 'was lost|cannot connect'
eventually 60 "the link" on lab1 true
as otto easel host maintenance lab3 on
screen send-keys 3
see 'lab3.*[Mm]aint'
not shows 'was lost|cannot connect'

on lab1 gpasswd -d vera easel-viewer
see '(vera) has no role'

ssh-keygen -q -t ed25519 -N '' -C anna@laptop -f "$WORK/anna"
grep '^AuthorizedKeysFile' "$LAB_CHECKOUT/assets/appliance/files.txt" | on lab1 'cat >/etc/ssh/sshd_config.d/box.conf && systemctl reload ssh &&
  mkdir -p /var/lib/easel-box /run/easel-box && touch /usr/lib/easel/update /var/lib/easel-box/site'
open_console ssh -t lab1 easel box console
see 'set up this box'
answer "" "lab password" "lab password"
see Gateway
screen send-keys Escape
see 'Enter menu'
answer ""
see 'Log out'
screen send-keys U n
see 'Add a user'
answer anna "" "her password" "her password"
see 'Add an SSH key'
screen send-keys k
answer "$(<"$WORK/anna.pub")"
see anna@laptop
is_audited 'admin.* change.user .*(anna: viewer), 1 SSH'

open_console ssh -t lab1 easel box console
see 'log in'
answer "" anna "lab password"
see 'is wrong'
answer "her password"
see 'waiting 2 seconds'
see 'needs an administrator'
screen send-keys s
see Clusters
see 'anna \(viewer\)'
on lab1 'pgrep -u nobody -f "box site --user anna"'

use_ssh -F /dev/null -o "UserKnownHostsFile=$LAB_KNOWN_HOSTS" -o IdentitiesOnly=yes -i "$WORK/anna"
at_home root "$EASEL" --site "ssh://root@$(lab_address lab1)" get clusters
needs_role operator at_home root "$EASEL" --site "ssh://root@$(lab_address lab1)" backup cluster "$CLUSTER" --yes
is_audited 'anna.* refuse'
open_console ssh -t "root@$(lab_address lab1)" id
see 'anna \(viewer\)'
