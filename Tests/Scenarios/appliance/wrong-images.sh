#!/bin/bash
# A box refuses an image that another key has signed, and a root that does not match its signed hash.
# state: box-cluster
# deadline: 60

# The site trusts the content, and only the box can notice.
"$EASEL" appliance init "$WORK/other-os" --keys "$WORK/other-keys"
cp "$XDG_CONFIG_HOME"/easel/appliance/shop-os/content.key "$WORK/other-keys/"
forge_update 5 "keys: $WORK/other-keys"
rolled_out 5
stops_with "not signed with this box's key"

forge_update 99
copy_image_files box1 99 boot.efi verity.raw
on box1 'head -c 1M /dev/urandom >/var/tmp/root.raw; ! /usr/lib/easel/update stage 99 /var/tmp/{boot.efi,root.raw,verity.raw} 2>&1' |
  has 'does not match its signed hash'
on box1 test ! -e /var/lib/easel-box/staged
eventually 60 "the slot closing" on box1 test ! -e /dev/mapper/easel-staged
