#!/bin/bash
# box1 has backed up its shop to a stick by keys, while rows were written, and was then destroyed.
# state: edge-box
# deadline: 60

build() {
  truncate -s 1G "$STICK"
  mformat -i "$STICK" -F -v EASEL ::
  vm_plug box1 "$STICK" writable
  open_site
  press box1 8
  see box1 'You are' 120
  run_action box1 'Choose where copies of the site go'
  see box1 'Send copies to'
  type_in box1 stick:EASEL
  press box1 C-n
  see box1 'This will change'
  press box1 Tab Enter
  see box1 'Your recovery key' 300
  screen_of box1 | grep -oE '([0-9A-Z]{4}-){7}[0-9A-Z]{4}' >"$WORK/recovery-key"
  answer box1 "$(cut -d- -f8 "$WORK/recovery-key")"
  see box1 'From now on' 300

  remember_sales
  press box1 2
  see box1 "> $CLUSTER "
  press box1 Enter B
  confirm_plan 'Back up'
  succeeds "back up cluster $CLUSTER"
  see box1 'The site is copied to its targets' "$BOOT_LIMIT"
  vm_unplug box1
  vm_power_cut box1
  rm -r "$WORK/box1"
}
resume() { boxes_resumed; }
