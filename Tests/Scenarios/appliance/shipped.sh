#!/bin/bash
# SSH opens that box's console whatever the command is. The box moves to a VLAN, and is reset from its menu.
# state: shipped-box
# deadline: 60

responds_on_vlan() { in_lab arping -q -i br0 -c 3 -C 1 -V "$1" "$(vm_address box3)"; }

eventually "$BOOT_LIMIT" "sshd starting" in_lab ssh-keyscan -T 30 -t ed25519 "$(vm_address box3)"
vm_tmux new-session -d -s remote -x 80 -y 24 ip netns exec "$LAB_NETNS" ssh -tt "${SSH_OPTIONS[@]}" "root@$(vm_address box3)" id
see remote 'Enter menu' 180
answer remote ""
see remote 'Log out'
not screen_has remote shell
press remote s
see remote 'Hosts 1, 1 ready' "$BOOT_LIMIT"
press remote 5
see remote edge-stack 120
vm_tmux kill-session -t remote

log_in box3
press box3 n
see box3 Interface
answer box3 "" "" "" "" 20 "" "" "" ""
eventually 120 "box3 responding on VLAN 20" responds_on_vlan 20
not responds_on_vlan 21

menu_of box3
press box3 Z
see box3 'Erase all data of box3'
answer box3 box3 ""
see box3 'encrypted to the TPM.*none yet.*Enter set up this box' $((2 * BOOT_LIMIT))
not screen_has box3 box3
