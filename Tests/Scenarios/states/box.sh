#!/bin/bash
# box1, installed by keys with Trusted Boot, runs a site.
# state: image
# deadline: 60

build() {
  vm_create box1
  vm_start box1 "$WORK/out-1/shop-os-1.raw"
  see box1 'Enter choose a disk' "$BOOT_LIMIT"
  answer box1 ""
  see box1 'Install on /dev/vda'
  answer box1 ""
  see box1 'Erase /dev/vda'
  answer box1 erase ""
  see box1 'Enter set up this box' $((2 * BOOT_LIMIT))
  see box1 'Secure Boot +on +Data +encrypted to the TPM'
  vm_remove_media box1

  answer box1 ""
  see box1 'Choose a password'
  answer box1 "$PASSWORD" "$PASSWORD"
  see box1 'Recovery key'
  screen_of box1 | grep -oE '([a-z]{8}-){7}[a-z]{8}' >"$WORK/recovery-key"
  answer box1 ""
  see box1 Interface
  answer box1 box1 "" "$(vm_address box1)/24" "" "" "" "" "" ""
  see box1 'Start a site here'
  press box1 s
  see box1 'Hosts 1, 1 ready' "$BOOT_LIMIT"
}
