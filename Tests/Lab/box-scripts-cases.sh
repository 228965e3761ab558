# box-scripts-cases.sh: the cases of box-scripts-test.sh for a box that is installed: its data disks, its seed, its /etc and its boots; sourced.
# shellcheck shell=bash disable=SC2016 # the stand-ins expand their own arguments

# refused TEXT COMMAND...: the command fails in the box, and says that.
refused() {
  ! in_box "${@:2}" 2>"$WORK/refusal" || die "did not refuse: ${*:2}"
  grep -qF "$1" "$WORK/refusal" || die "${*:2}: $(<"$WORK/refusal")"
}

# A box that has started, with ext4 as its /var.
add_running_box() {
  add_disk sda ata 32M $'size=1M,type=uefi,name=esp\nsize=1M,name=easel_1\nname=easel-data'
  echo /dev/sda2 >"$BOX/run/easel-box/root-device"
  mkfs.ext4 -q "$BOX/dev/sda3"
  mount "$BOX/dev/sda3" "$BOX/var"
  mkdir -p "$BOX"/var/{lib/easel-box,etc}
}

# MARK: Data disks

# sdb has data and is free. sdz stands in for the decrypted disk, and cryptsetup's stand-in for udev.
add_data_disk() {
  add_running_box
  add_disk sdb ata 32M ,
  udev_record sdb E:ID_SERIAL_SHORT=S1 S:disk/by-id/ata-b
  mkswap --quiet "$BOX/dev/sdb1"
  add_disk sdz ata 16M
  rm "$BOX/sys/block/sdz/device"
  mkdir -p "$BOX/dev/disk/by-uuid"
  stand_in /usr/sbin/cryptsetup 'case $1 in' \
    'open) cryptsetup.real "${@:1:$#-1}" --test-passphrase; ln -s ../sdz "/dev/mapper/${!#}" ;;' \
    'close) rm "/dev/mapper/$2" ;;' \
    'luksFormat) cryptsetup.real "$@"; ln -s "${!#}" "/dev/disk/by-uuid/$(cryptsetup.real luksUUID "${!#}")" ;;' \
    '*) exec cryptsetup.real "$@" ;;' 'esac'
}
signature() { blkid -p -o value -s TYPE -s PTTYPE "$BOX/dev/$1" || true; }
unplug_data_disk() { umount "$BOX/var/mnt/data" && rm "$BOX"/dev/mapper/easel-*; }

data_disk_is_mounted_at_each_boot() {
  add_data_disk
  in_box "$SCRIPTS/data-disks" add /dev/disk/by-id/ata-b /var/mnt/data
  expect "the disk" crypto_LUKS "$(signature sdb)"
  expect "its record" "/var/mnt/data S1" "$(cat "$BOX"/var/lib/easel-box/data-disks/*.disk | xargs)"
  expect "its key's mode" 600 "$(stat -c %a "$BOX"/var/lib/easel-box/data-disks/*.key)"
  echo kept >"$BOX/var/mnt/data/proof"
  unplug_data_disk
  mv "$BOX/dev/disk/by-uuid" "$BOX/dev/disk/away"
  in_box "$SCRIPTS/data-disks" open 0 2>/dev/null
  expect "the missing disks" /var/mnt/data "$(<"$BOX/run/easel-box/missing-disks")"
  refused 'not permitted' touch /var/mnt/data/lost
  mv "$BOX/dev/disk/away" "$BOX/dev/disk/by-uuid"
  in_box "$SCRIPTS/data-disks" open 0
  expect "the file, and the missing disks" kept "$(cat "$BOX/var/mnt/data/proof" "$BOX/run/easel-box/missing-disks")"
}

data_disk_never_takes_what_is_in_use() {
  local name before
  add_data_disk
  add_disk sdc ata 16M ,
  mkfs.ext4 -q "$BOX/dev/sdc1"
  in_box mount /dev/sdc1 /mnt
  before=$(checksum sdb)
  expect "the free disks" /dev/sdb "$(in_box "$SCRIPTS/data-disks" free | cut -f 1)"
  for name in sda sdc sdb1 sdz; do refused 'does not name exactly one disk' "$SCRIPTS/data-disks" add /dev/$name /var/mnt/data; done
  mkdir "$BOX/var/lib/full" && touch "$BOX/var/lib/full/.file" && ln -s /tmp "$BOX/var/lib/link"
  for name in full link; do refused 'not an empty folder' "$SCRIPTS/data-disks" add /dev/sdb /var/lib/$name; done
  expect "the disk" "$before" "$(checksum sdb)"
}

data_disk_is_erased_by_removal_and_reset() {
  add_data_disk
  in_box "$SCRIPTS/data-disks" add /dev/sdb /var/mnt/data
  refused 'is in use' sh -c "cd /var/mnt/data && $SCRIPTS/data-disks remove /var/mnt/data"
  refused 'has no data disk' "$SCRIPTS/data-disks" remove /var/mnt/other
  in_box "$SCRIPTS/data-disks" remove /var/mnt/data
  expect "the disk and the records after a removal" "" "$(signature sdb)$(ls "$BOX/var/lib/easel-box/data-disks")"
  rm -r "$BOX/sys/block/sdb/sdb1"
  in_box "$SCRIPTS/data-disks" add /dev/sdb /var/mnt/data
  stand_in /usr/bin/systemctl
  in_box "$SCRIPTS/factory-reset"
  expect "the disk and the keys after a reset" "" "$(signature sdb)$(find "$BOX/var" -name '*.key')"
}

# MARK: Seeds

# add_seed NAME LABEL FILE...: each file has its own path as its text.
add_seed() {
  local file
  add_disk "$1" virtio 8M
  for file in "${@:3}"; do install -D /dev/stdin "$WORK/$1/$file" <<<"$file"; done
  mkfs.ext4 -q -d "$WORK/$1" "$BOX/dev/$1"
  udev_record "$1" E:ID_FS_TYPE=ext4 "E:ID_FS_LABEL_ENC=$2"
}
seeded() { in_box "$SCRIPTS/seed" 0 && cat "$BOX/var/lib/easel-box/answers.yaml" 2>/dev/null; }

answers_come_from_a_seed() {
  add_running_box
  add_seed vda data user-data
  expect "the answers without a seed" "" "$(seeded)"
  add_seed vdb config-2 openstack/latest/user_data
  expect "the answers of a config drive" openstack/latest/user_data "$(seeded)"
  udev_record vdb E:ID_FS_LABEL_ENC=other
  add_seed vdc CIDATA meta-data user-data
  expect "the answers of NoCloud" user-data "$(seeded)"
  expect "their mode" 600 "$(stat -c %a "$BOX/var/lib/easel-box/answers.yaml")"
  udev_record vdc E:ID_FS_LABEL_ENC=other
  add_seed vdd cidata box.yaml user-data
  expect "the answers beside other user data" box.yaml "$(seeded)"
  expect "the mounts afterwards" 0 "$(grep -c "$BOX/run/easel-box/seed" /proc/mounts)"
}

# MARK: /etc and /var

# Without a TPM, so that the data partition itself is mounted.
install_plain_box() {
  add_disk sda ata 32M $'size=1M,type=uefi,name=esp\nsize=1M,name=easel_1\nname=easel-new'
  echo /dev/sda2 >"$BOX/run/easel-box/root-device"
  add_esp
}

# after_boot COMMAND: boots, and runs it. Outside of such a boot, $BOX/etc is the image's.
after_boot() { in_box unshare --mount --propagation unchanged bash -ec "$SCRIPTS/open-data >&2; $1"; }
HIDDEN='xargs </run/easel-box/hidden-files'

changed_files_are_not_hidden_unnoticed() {
  local name
  mkdir "$BOX"/etc/{shop,opaque}
  for name in shop/{both,box,image,deleted,copied,'with space'} opaque/old; do echo 1 >"$BOX/etc/$name"; done
  ln -s one "$BOX/etc/shop/link"
  install_plain_box
  after_boot 'cd /etc/shop; echo box | tee both box added with\ space >/dev/null; rm deleted; touch copied; ln -sf box link
    rm -r ../opaque; mkdir ../opaque'
  expect "with the same image" "" "$(after_boot "$HIDDEN")"
  for name in shop/{both,image,deleted,copied,added,'with space'} opaque/new; do echo 2 >"$BOX/etc/$name"; done
  ln -sf two "$BOX/etc/shop/link"
  expect "with a later image" "/etc/opaque/new $(echo /etc/shop/{added,both,deleted,link,'with space'}) box 2 2" \
    "$(after_boot "$HIDDEN; cd /etc/shop; cat box image copied" | xargs)"
  after_boot "for name in opaque/new shop/{added,deleted,link,'with space'}; do $SCRIPTS/etc-changes use-image \"/etc/\$name\"; done
    $SCRIPTS/etc-changes keep /etc/shop/both; ! $SCRIPTS/etc-changes use-image /etc/shop/box 2>/dev/null"
  expect "after the choices" "box 2 2 2 two" "$(after_boot "$HIDDEN; cd /etc/shop; cat both added deleted ../opaque/new; readlink link" | xargs)"
  echo 3 | tee "$BOX"/etc/shop/{both,added} >/dev/null
  expect "with a third image" "/etc/shop/both 3" "$(after_boot "$HIDDEN; cat /etc/shop/added" | xargs)"
}

box_of_an_earlier_image_reports_its_changes() {
  echo 1 | tee "$BOX"/etc/{hosts,shop.conf} >/dev/null
  install_plain_box
  after_boot 'echo box | tee /etc/hosts /etc/shop.conf >/dev/null; rm /var/etc/baseline'
  expect "the files" /etc/shop.conf "$(after_boot "$HIDDEN")"
}

packages_get_their_folders_and_an_identity() {
  local first identity='cat /etc/iscsi/initiatorname.iscsi /etc/nvme/host{nqn,id}'
  mkdir -p "$BOX"/etc/{iscsi,nvme} "$WORK/var/lib/iscsi"
  echo image >"$WORK/var/lib/iscsi/file"
  tar --create --file "$BOX/usr/share/easel/var.tar" --owner daemon --directory "$WORK/var" lib/iscsi
  install_plain_box
  expect "the folder" "daemon image" "$(after_boot 'cd /var/lib/iscsi; stat -c %U .; cat file; echo box >file' | xargs)"
  first=$(after_boot "$identity")
  [[ $first == InitiatorName=iqn.*$'\n'nqn.*$'\n'????????-* ]] || die "the identity is '$first'"
  expect "the next boot" "$first"$'\nbox' "$(after_boot "$identity /var/lib/iscsi/file")"
  sfdisk --quiet --no-reread --no-tell-kernel --part-label "$BOX/dev/sda" 3 easel-new
  expect "what a reset box shares with it" "" "$(after_boot "$identity" | grep -xFf <(echo "$first"))"
}

# MARK: Boots

data_partition_fills_a_larger_disk() {
  install_plain_box
  after_boot 'echo kept >/var/proof'
  truncate -s 256M "$WORK/sda.img"
  losetup --set-capacity "$BOX/dev/sda"
  expect "the data" kept "$(after_boot 'cat /var/proof')"
  expect "the partition" "252 easel-data" \
    "$(($(blockdev --getsize64 "$BOX/dev/sda3") >> 20)) $(sfdisk --part-label "$BOX/dev/sda" 3)"
}

entries() { find "$BOX/esp/EFI/Linux" -type f -printf '%f\n' | sort | xargs; }

recovery_prompt_names_the_box_and_uses_no_boot() {
  install_box
  touch "$BOX/esp/EFI/Linux/easel_1+2-1.efi"
  power_off
  boots "a boot on trial" "asked 1 times, unsealed"
  expect "the entry at its prompt" easel_1+2-1.efi "$(<"$BOX/run/entries")"
  echo 1 >"$BOX/esp/blessed"
  printf 'shop-1\e\n' >"$BOX/esp/hostname"
  power_off
  boots "a boot that is blessed" "asked 1 times, unsealed"
  expect "the entry at its prompt, and afterwards" "easel_1+3-1.efi easel_1+2-1.efi" "$(<"$BOX/run/entries") $(entries)"
  grep -q 'the data of shop-1$' "$BOX/run/screen" || die "the prompt does not name the box: $(<"$BOX/run/screen")"
}

# Each row has the running version, the commands, and then the entries, the blessed version and the status.
updates_follow_their_table() {
  local version commands expected command
  add_running_box
  add_esp
  echo box >"$BOX/etc/hostname"
  touch "$BOX/esp/EFI/Linux/easel_1+2-1.efi" "$BOX/var/lib/easel-box/staged.efi"
  echo "2 digest" >"$BOX/var/lib/easel-box/staged"
  while IFS='|' read -r version commands expected; do
    sed -i "s/^IMAGE_VERSION=.*/IMAGE_VERSION=$version/" "$BOX/usr/lib/os-release"
    for command in $commands; do in_box sh -c "echo why | $SCRIPTS/update ${command//,/ }"; done
    expect "after $commands in version $version" "$expected" \
      "$(entries) $(<"$BOX/esp/blessed") $(grep -E '^(blessed|staged|failed)=' "$BOX/run/easel-box/status" | xargs)"
  done <<'END'
1|start bless|easel_1+3-0.efi 1 blessed=yes staged=2 failed=
1|activate,2,a|easel_1+3-0.efi easel_2+3-0.efi 1 blessed=yes staged=2 failed=
2|start reject|easel_1+3-0.efi easel_2+0-3.efi 1 blessed=no staged=2 failed=
1|start bless|easel_1+3-0.efi 1 blessed=yes staged=2 failed=2
1|activate,2,b|easel_1+3-0.efi easel_2+3-0.efi 1 blessed=yes staged=2 failed=
2|start bless|easel_1+3-0.efi easel_2+3-0.efi 2 blessed=yes staged= failed=
1|start bless|easel_1+3-0.efi 1 blessed=yes staged= failed=2
END
}
