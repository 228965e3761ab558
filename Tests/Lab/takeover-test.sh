#!/bin/bash
# takeover-test.sh [PHASE...]: in virtual machines and by keys only, box1 runs the site, and box2 dials in and runs a cluster. Then box1
# is destroyed, and box2 takes over: from a site backup on a stick, and, from a copy of its earlier disk, by adoption. box3 is a free
# host that has dialled in too, and follows the site.
set -uo pipefail
# shellcheck source=appliance-test.sh
. "$(dirname "${BASH_SOURCE[0]}")/appliance-test.sh"
STICK=$WORK/stick.img PASSPHRASE="lab passphrase"

image_built() { define 1 "$FIRST" && forge 1; }

all_installed() { { box_installed box2 && box_installed box3; } & installed && wait $!; }
logged_out() { log_out box1; }
third_box_joined() { box_joined box3; }
site_opened() { open_site; }

created_on_box2() {
  press box1 c && see box1 'Step 1 of 5' && press box1 C-n && see box1 'Step 2 of 5' && type_in box1 "$CLUSTER" &&
    press box1 C-n C-n && see box1 'Step 4 of 5' && press box1 Tab Down Space && see box1 '\[x\] box2' && press box1 C-n &&
    see box1 'Step 5 of 5' && press box1 Tab C-u 0 C-n && confirm_plan Create &&
    see box1 "create cluster $CLUSTER (Succeeded|Stopped)" "$STEP_LIMIT" && see box1 'Press K to save its kubeconfig'
}

to_stick() { see box1 '> EASEL stick' 120 && press box1 Enter && see box1 '> Save here' 120 && press box1 Enter; }
can_be_pulled() { see box1 'Done. You can pull the stick now' "$BOOT_LIMIT"; }

stick_inserted() { echo "notes" >"$WORK/notes.txt" && stick_of "$STICK" "$WORK/notes.txt" && vm_plug box1 "$STICK" writable; }
kubeconfig_saved() { press box1 K && to_stick && can_be_pulled; }

bundle_saved() { press box1 2 && see box1 "> $CLUSTER " && press box1 a && choose box1 'Save a support bundle' && to_stick && can_be_pulled; }

pods_shown() { press "${1:-box1}" 1 && see "${1:-box1}" "$CLUSTER Running .* pods [0-9]+/[0-9]+" "$BOOT_LIMIT"; }

site_backed_up() {
  press box1 1 a && choose box1 'Back up the site' && to_stick && see box1 Passphrase && answer box1 "$PASSPHRASE" &&
    see box1 'Repeat it' && answer box1 "$PASSPHRASE" && can_be_pulled && vm_unplug box1
}

# As the operator's own machine would use them.
stick_is_usable() {
  rm -rf "$WORK/stick" && mkdir "$WORK/stick" && mcopy -i "$STICK" '::*' "$WORK/stick" && ls "$WORK/stick" &&
    tar -tzf "$WORK/stick/$CLUSTER"-support-*.tar.gz | grep -c . &&
    in_lab "$KUBECTL" --kubeconfig "$WORK/stick/$CLUSTER.kubeconfig" get nodes | grep 'box2 *Ready'
}

destroyed() {
  vm_power_cut box1 && rm -r "$WORK/box1" && see box2 'the site does not respond' "$BOOT_LIMIT" &&
    vm_monitor box2 stop && cp --sparse=always "$WORK/box2/disk.raw" "$WORK/box2-before.raw" && vm_monitor box2 cont
}

network_checked() { menu_of box2 && press box2 C && see box2 'FAILED site' 300 && screen_of box2 && answer box2 ""; }

is_the_site() {
  see box2 'This box is the site now' $((2 * BOOT_LIMIT)) && answer box2 "" && menu_of box2 && press box2 s && see box2 '2 ?Clusters' 120
}

box3_responds() { see box3 "connected to the site at $(vm_address box2)" $((2 * BOOT_LIMIT)) && press box2 3 && see box2 'box3 Ready' "$BOOT_LIMIT"; }
third_box_follows() { box3_responds; }

# As a box that does not know where the others are.
third_box_follows_a_code() {
  local code
  on box3 "systemctl stop easel-join && rm -f /var/lib/easel-join/peers && sed -i 's/$(vm_address box2)/$(vm_address box1)/' /etc/easel-join/site" &&
    see box2 'box3 Not ready' "$BOOT_LIMIT" && press box2 J && see box2 'for a code' && press box2 c && see box2 'type this code' 120 || return 1
  code=$(screen_of box2 | grep -oE '[0-9.]+/[0-9A-Z-]{34}')
  press box2 Escape && menu_of box3 && press box3 t f && see box3 Code && answer box3 "$code" && box3_responds
}

# The new site changes the cluster, which its hosts allow only to their owner.
cluster_managed() {
  pods_shown box2 && press box2 2 && see box2 "> $CLUSTER " &&
    press box2 Enter B && confirm_plan 'Back up' box2 && see box2 "$CLUSTER (Succeeded|Stopped)" "$STEP_LIMIT" && see box2 Succeeded 1
}

taken_over() {
  vm_plug box2 "$STICK" && menu_of box2 && press box2 t && see box2 'From a site backup' && sleep 20 && press box2 s &&
    see box2 'site-.*backup' 120 && answer box2 "" "wrong" && see box2 'passphrase' 300 && press box2 C-u && answer box2 "$PASSPHRASE" && is_the_site
}

adopted() {
  vm_power_cut box2 && mv "$WORK/box2-before.raw" "$WORK/box2/disk.raw" && vm_start box2 &&
    eventually $((2 * BOOT_LIMIT)) "the API responding" in_lab curl -fsk --max-time 20 "https://$(vm_address box2):6443/readyz" &&
    menu_of box2 && press box2 t && see box2 'adopt the cluster' && press box2 a && see box2 "Adopt this box's cluster" &&
    press box2 Tab Enter && is_the_site
}

(($# > 0)) || set -- image_built all_installed set_up logged_out joined third_box_joined site_opened created_on_box2 stick_inserted \
  kubeconfig_saved bundle_saved pods_shown site_backed_up stick_is_usable destroyed network_checked taken_over third_box_follows \
  third_box_follows_a_code cluster_managed adopted cluster_managed
begin_boxes
KUBECTL=$LAB_MIRROR/files/dl.k8s.io/release/$FIRST/bin/linux/amd64/kubectl
for name in "$@"; do phase "${name//_/ }" run "$name"; done
end_scenario
