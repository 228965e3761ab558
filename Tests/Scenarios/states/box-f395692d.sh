#!/bin/bash
# box1 was installed from that release's image. It runs a site and a cluster, with a pod and some data.
# state: image-f395692d
# deadline: 90

build() {
  printf '%s\n' "disk: auto" "password: $PASSWORD" "hostname: box1" "address: $(vm_address box1)/24" "site: true" >"$WORK/box.yaml"
  stick_of "$WORK/answers.img" "$WORK/box.yaml"
  vm_create box1
  vm_start box1 "$WORK/out-1/shop-os-1.raw" "$WORK/answers.img"
  see box1 'Secure Boot +on +Data +encrypted to the TPM.*Site +on this box.*Enter log in' $((3 * BOOT_LIMIT))
  vm_remove_media box1

  open_site
  see box1 'Hosts 1, 1 ready' "$BOOT_LIMIT"
  press box1 c
  see box1 'Step 1 of 5'
  press box1 C-n
  see box1 'Step 2 of 5'
  type_in box1 "$CLUSTER"
  for number in 3 4 5; do
    press box1 C-n
    see box1 "Step $number of 5"
  done
  press box1 C-n
  confirm_plan Create
  see box1 "create cluster $CLUSTER (Succeeded|Stopped)" "$STEP_LIMIT"
  see box1 Succeeded 1
  data_written
}
resume() {
  boxes_resumed
  data_survived
}
