# shipped-box.sh: the phases of appliance-test.sh for box3, whose image has the default kernel options and firmware, a profile, and no
# shell; sourced.
# shellcheck shell=bash

shipped_built() {
  local stack=$LAB_CHECKOUT/examples/edge-stack
  in_lab "$EASEL" content pull "$FIRST" --profile "$stack" --to "$WORK/stack" --sources "$LAB_STATE/sources.yaml" >/dev/null 2>&1 &&
    "$EASEL" appliance init "$WORK/plain-os" >/dev/null && sed -i "s/^kubernetes:.*/kubernetes: $FIRST/" "$WORK/plain-os/appliance.yaml" &&
    printf '%s\n' "content: [../stack]" "profile: $stack" "sshKeys: [$(<"$WORK/key.pub")]" >>"$WORK/plain-os/appliance.yaml" &&
    "$EASEL" appliance build "$WORK/plain-os" --to "$WORK/out-plain" --cache "$FORGE_CACHE" >/dev/null &&
    grep -q '^firmware-realtek ' "$WORK/out-plain/plain-os-1.packages.txt"
}

shipped_installed() {
  printf '%s\n' "disk: auto" "password: $PASSWORD" "hostname: box3" "address: $(vm_address box3)/24" "site: true" >"$WORK/box.yaml"
  stick_of "$WORK/answers-3.img" "$WORK/box.yaml" && vm_create box3 && vm_start box3 "$WORK/out-plain/plain-os-1.raw" "$WORK/answers-3.img" &&
    see box3 'Secure Boot on Data encrypted to the TPM.*Site on this box.*Enter log in' $((3 * BOOT_LIMIT)) && vm_remove_media box3
}

# SSH runs the console whatever the command is.
shipped_over_ssh() {
  local session=box3-ssh
  vm_tmux new-session -d -s $session -x 80 -y 24 ip netns exec "$LAB_NETNS" ssh -tt "${SSH_OPTIONS[@]}" "root@$(vm_address box3)" id 7>&-
  see $session 'Enter menu' 180 && answer $session "" && see $session 'Log out' && ! screen_has $session shell && press $session s &&
    see $session 'Hosts 1, 1 ready' "$BOOT_LIMIT" && press $session 5 && see $session edge-stack 120 && vm_tmux kill-session -t $session
}

responds_on_vlan() { in_lab arping -q -i br0 -c 3 -C 1 -V "$2" "$(vm_address "$1")"; }

shipped_on_vlan() {
  log_in box3 && press box3 n && see box3 Interface && answer box3 "" "" "" "" 20 "" "" "" "" &&
    eventually 120 "box3 responding on VLAN 20" responds_on_vlan box3 20 && ! responds_on_vlan box3 21
}

shipped_reset() {
  menu_of box3 && press box3 Z && see box3 'Erase all data of box3' && answer box3 box3 "" &&
    see box3 'encrypted to the TPM.*none yet.*Enter set up this box' $((2 * BOOT_LIMIT)) && ! screen_has box3 box3 && vm_power_cut box3
}
