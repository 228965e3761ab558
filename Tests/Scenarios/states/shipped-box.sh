#!/bin/bash
# box3 was installed without a question from an image as users build it: with the default kernel options and firmware, a profile, and no
# shell.
# state: no-boxes
# deadline: 90

build() {
  stack=$LAB_CHECKOUT/examples/edge-stack
  in_lab "$EASEL" content pull "$FIRST" --profile "$stack" --to "$WORK/stack"
  "$EASEL" appliance init "$WORK/plain-os"
  sed -i "s/^kubernetes:.*/kubernetes: $FIRST/" "$WORK/plain-os/appliance.yaml"
  printf '%s\n' "content: [../stack]" "profile: $stack" "sshKeys: [$(<"$LAB_KEY.pub")]" >>"$WORK/plain-os/appliance.yaml"
  "$EASEL" appliance build "$WORK/plain-os" --to "$WORK/out-plain" --cache "$FORGE_CACHE"
  grep -q '^firmware-realtek ' "$WORK/out-plain/plain-os-1.packages.txt"

  printf '%s\n' "disk: auto" "password: $PASSWORD" "hostname: box3" "address: $(vm_address box3)/24" "site: true" >"$WORK/box.yaml"
  stick_of "$WORK/answers-3.img" "$WORK/box.yaml"
  vm_create box3
  vm_start box3 "$WORK/out-plain/plain-os-1.raw" "$WORK/answers-3.img"
  see box3 'Secure Boot +on +Data +encrypted to the TPM.*Site +on this box.*Enter log in' $((3 * BOOT_LIMIT))
}

# Its kernel writes within 35 of its own seconds.
flush() { sleep $((35 * VM_DILATION)); }
