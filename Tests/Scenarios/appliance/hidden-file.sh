#!/bin/bash
# After an update, a box names its own file in `/etc` that hides the image's, and its menu replaces it. Its name as an iSCSI initiator stays.
# state: seeded-box
# deadline: 60

name=$(on box4 cat /etc/iscsi/initiatorname.iscsi)
on box4 'echo box >/etc/shop.conf'
echo later >"$WORK/shop-os/files/etc/shop.conf"
define 50 "$FIRST"
forge 50 --no-installer
copy_image_files box4 50 boot.efi root.raw verity.raw
on box4 '/usr/lib/easel/update stage 50 /var/tmp/{boot.efi,root.raw,verity.raw} && /usr/lib/easel/update activate 50 test'
restart box4
eventually $((2 * BOOT_LIMIT)) "the blessing" is_blessed box4 shop-os@50
see box4 'Files .* of the image: /etc/shop.conf Address'
equal "the initiator" "$(on box4 cat /etc/iscsi/initiatorname.iscsi)" "$name"
equal "the file on the data disk" "$(on box4 cat /var/lib/longhorn/proof)" a-secret-text

log_in box4
press box4 f
choose box4 "Use the image's"
see box4 Replace
press box4 Tab Enter
see box4 'Data disks /var/lib/longhorn Address' 180
equal "the file" "$(on box4 cat /etc/shop.conf)" later
