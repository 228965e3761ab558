#!/bin/bash
# install disks: the lines of list_disks, without the installer's own disk.
# install write DISK [ANSWERS]: erases the disk with that path or stable name, and installs the running image.
# install erase DISK: erases it, and installs nothing.
# install boot DISK: makes the firmware boot that disk first.
# install answers: prints the path of box.yaml on the installer's medium or a stick labelled EASEL, if there is one.
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
medium=$runtime/medium

disks() { list_disks "$(disk_of "$(findmnt -no SOURCE $medium)")"; }

write() {
  local disk hash version other driver
  disk=$(disks | resolve_disk "$1")
  driver=$(missing_driver "$disk")
  [[ -z $driver ]] || die "$disk could not boot, as the initrd lacks its driver $driver; nothing was erased: choose another disk"
  hash=$(root_hash /proc/cmdline) version=$(release_field IMAGE_VERSION) work=$(mktemp -d -p /run)
  trap 'rm -rf "$work"' EXIT
  for other in $(disks | awk -F '\t' '$3 == "installed" { print $1 }'); do
    [[ $other == "$disk" ]] || die "$other has an installation too, and a box must have only one: erase or remove that disk"
  done
  echo "checking the stick"
  sbverify --cert /usr/share/easel/secure-boot.crt $medium/easel/boot.efi >/dev/null 2>&1 || die "the stick is damaged: write it again"
  veritysetup verify /dev/loop100 /dev/loop101 "$hash" || die "the stick is damaged: write it again"
  define_system "$work" $medium/easel "$version" /dev/loop100 /dev/loop101
  [[ -z ${2:-} ]] || cp "$2" "$work/esp/box.yaml"
  echo "writing $disk"
  # The partition table is written last: after a power cut the disk is not taken for an installed one.
  wipefs --quiet --all "$disk" >/dev/null
  systemd-repart --no-pager --dry-run=no --empty=force --seed=random --definitions="$work/definitions" "$disk" >/dev/null 2>"$work/log" ||
    die "$(tr '\r' '\n' <"$work/log" | tail -n 1)"
  sync
  boot "$disk"
}

erase() {
  local disk
  disk=$(disks | resolve_disk "$1")
  erase_disk "$disk"
}

boot() {
  local entry
  for entry in $(efibootmgr | sed -nE 's/^Boot([0-9A-F]{4})\*? Easel(\s.*)?$/\1/p'); do efibootmgr --quiet --delete-bootnum --bootnum "$entry"; done
  efibootmgr --quiet --create --disk "$1" --part 1 --label Easel --loader '\EFI\BOOT\BOOTX64.EFI'
  # Some firmware prefers a stick whatever the order says.
  efibootmgr --quiet --bootnext "$(efibootmgr | sed -nE 's/^BootOrder: ([0-9A-F]{4}).*/\1/p')"
}

# copy_answers DIRECTORY: sets `found` to the file, if there is one.
copy_answers() {
  # Windows hides the ending that its editor adds.
  found=$(find "$1" -maxdepth 1 -type f \( -iname box.yaml -o -iname box.yml -o -iname box.yaml.txt \) -print -quit)
  [[ -z $found ]] || install -m 0600 "$found" $runtime/box.yaml
}

answers() {
  local device type found directory=$runtime/answers
  exec 9>$runtime/answers.lock
  flock 9
  udevadm settle --timeout=30 || true
  copy_answers $medium
  while [[ -z $found ]] && read -r device type; do
    if [[ $(property "$device" LABEL) == EASEL ]] && mount_stick "$device" "$type" $directory; then
      copy_answers $directory
      unmount_stick $directory
    fi
  done < <(stick_file_systems)
  [[ -z $found ]] || echo $runtime/box.yaml
}

case ${1:-} in
  disks | write | erase | boot | answers) "$@" ;;
  *) die "usage: install disks | write DISK [ANSWERS] | erase DISK | boot DISK | answers" ;;
esac
