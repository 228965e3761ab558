#!/bin/bash
# box1 runs a cluster that was created in the wizard, with a pod and some data. Nothing that its image has was sent to it.
# state: box
# deadline: 60

build() {
  open_site
  see box1 'Hosts 1, 1 ready' "$BOOT_LIMIT"
  press box1 c
  see box1 'Step 1 of 5'
  press box1 C-n
  see box1 'Step 2 of 5'
  type_in box1 "$CLUSTER"
  choose_kubeadm
  for number in 3 4 5; do
    press box1 C-n
    see box1 "Step $number of 5"
  done
  press box1 C-n
  confirm_plan Create
  see box1 "create cluster $CLUSTER (Succeeded|Stopped)" "$STEP_LIMIT"
  see box1 Succeeded 1

  on box1 'ls /usr/share/easel/sha256 | grep -q . && test -x /opt/cni/bin/bridge'
  equal "the files that were sent" "$(on box1 'ls /var/lib/easel-agent/content | grep -xFf <(ls /usr/share/easel/sha256)')" ""
  equal "the files that hide the image's" "$(on box1 '/usr/lib/easel/etc-changes check && cat /run/easel-box/hidden-files')" ""

  data_written
}
resume() {
  boxes_resumed
  data_survived
}
