#!/bin/bash
# box2 runs a cluster. Its kubeconfig, a support bundle and a backup of the site were saved to a stick by keys, and box1 was then destroyed.
# state: site-and-two-boxes
# deadline: 90
STICK=$WORK/stick.img
PASSPHRASE="lab passphrase"

build() {
  open_site
  see box1 'Hosts 3, 3 ready' $((2 * BOOT_LIMIT))
  press box1 c
  see box1 'Step 1 of 5'
  press box1 C-n
  see box1 'Step 2 of 5'
  type_in box1 "$CLUSTER"
  choose_kubeadm
  press box1 C-n C-n
  see box1 'Step 4 of 5'
  press box1 Tab Down Space
  see box1 '\[x\] box2'
  press box1 C-n
  see box1 'Step 5 of 5'
  press box1 Tab C-u 0 C-n
  confirm_plan Create
  see box1 "create cluster $CLUSTER (Succeeded|Stopped)" "$STEP_LIMIT"
  see box1 'Press (K) to save its kubeconfig'

  echo notes >"$WORK/notes.txt"
  stick_of "$STICK" "$WORK/notes.txt"
  vm_plug box1 "$STICK" writable
  press box1 K
  to_stick
  can_be_pulled
  press box1 2
  see box1 "> $CLUSTER "
  run_action box1 'Save a support bundle'
  to_stick
  can_be_pulled
  pods_shown box1
  press box1 1
  run_action box1 'Back up the site'
  to_stick
  see box1 Passphrase
  answer box1 "$PASSPHRASE"
  see box1 'Repeat it'
  answer box1 "$PASSPHRASE"
  can_be_pulled
  vm_unplug box1

  # As the operator's own machine would use them.
  mkdir "$WORK/stick"
  mcopy -i "$STICK" '::*' "$WORK/stick"
  tar -tzf "$WORK/stick/$CLUSTER"-support-*.tar.gz | grep -c .
  # The boxes' clocks are ahead, so their certificates are not yet valid on this machine. box3 is not in the cluster.
  on box3 'cat >/run/kubeconfig && kubectl --kubeconfig /run/kubeconfig get nodes' <"$WORK/stick/$CLUSTER.kubeconfig" | grep 'box2 *Ready'

  vm_power_cut box1
  rm -r "$WORK/box1"
}
resume() {
  boxes_resumed
  see box2 'the site does not respond' "$BOOT_LIMIT"
  eventually $((2 * BOOT_LIMIT)) "the API responding" in_lab curl -fsk --max-time 20 "https://$(vm_address box2):6443/readyz"
}

to_stick() { see box1 '> (EASEL) stick' 120 && press box1 Enter && see box1 '> Save here' 120 && press box1 Enter; }
can_be_pulled() { see box1 '(Done.) You can pull the stick now' "$BOOT_LIMIT"; }
pods_shown() { press "$1" 1 && see "$1" "$CLUSTER Running .* [0-9]+/[0-9]+ [0-9]+/[0-9]+" "$BOOT_LIMIT"; }
is_the_site() {
  see box2 'This box is the site now' $((2 * BOOT_LIMIT)) && answer box2 "" && menu_of box2 && press box2 s && see box2 '2 ?Clusters' 120
}
# The new site changes the cluster, which its hosts allow only to their owner.
cluster_managed() {
  pods_shown box2 && press box2 2 && see box2 "> $CLUSTER " &&
    press box2 Enter B && confirm_plan 'Back up' box2 && see box2 "$CLUSTER (Succeeded|Stopped)" "$STEP_LIMIT" && see box2 Succeeded 1
}
