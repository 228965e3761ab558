#!/bin/bash
# sticks mount: mounts the file systems of removable disks read-only, and prints each folder on them that has a content.json.
# sticks unmount
# sticks list: lines of the folder that a stick gets, its bytes and its label, separated by tabs.
# sticks open FOLDER ro|rw: mounts one.
# sticks close FOLDER: fails unless all is written and the stick can be pulled.
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
media=/run/media

# Lines of device, type and folder.
sticks() {
  local device type own
  udevadm settle --timeout=10 || true
  own=$(system_disk)
  stick_file_systems | while read -r device type; do
    [[ $(disk_of "$device") == "$own" ]] || echo "$device $type $media/${device##*/}"
  done
}

unmount() {
  local directory
  for directory in "$media"/*; do
    if mountpoint -q "$directory"; then unmount_stick "$directory"; fi
  done
}

mount_all() {
  unmount
  sticks | while read -r device type directory; do
    mount_stick "$device" "$type" "$directory" || continue
    # A folder that cannot be read, as on a stick that was pulled out too early, must not hide the others.
    find "$directory" -maxdepth 3 -type f -name content.json -printf '%h\n' 2>/dev/null || true
  done
}

list() {
  local found
  found=$(sticks)
  [[ -z $found ]] || while read -r device _ directory; do
    # mformat writes a file system over the whole disk, with a partition table that names it again.
    [[ $(disk_of "$device") == "$device" ]] || ! grep -q "^$(disk_of "$device") " <<<"$found" || continue
    printf '%s\t%s\t%s\n' "$directory" "$(blockdev --getsize64 "$device")" "$(lsblk -dno LABEL "$device")"
  done <<<"$found"
}

open() {
  local device type directory options=rw,nosuid,nodev,noexec
  read -r device type directory < <(sticks | folder=$1 awk '$3 == ENVIRON["folder"]') || die "the stick is no longer there"
  # A process that was killed has left it mounted.
  if mountpoint -q "$directory"; then unmount_stick "$directory"; fi
  if [[ $2 == ro ]]; then
    mount_stick "$device" "$type" "$directory" || die "the stick cannot be read"
    return
  fi
  # FAT has no permissions, and would fail each attempt to set them.
  [[ $type != vfat ]] || options+=,quiet
  mkdir -p "$directory"
  mount --read-write -t "${type/ntfs/ntfs3}" -o $options "$device" "$directory" &>/dev/null ||
    die "the stick cannot be written: it is write-protected, or was not removed safely"
}

close() {
  sync -f "$1" || { unmount_stick "$1"; die "the stick was pulled or has failed: what was written to it is incomplete"; }
  unmount_stick "$1"
  rmdir "$1"
}

case ${1:-} in
  mount) mount_all ;;
  unmount | list | open | close) "$@" ;;
  *) die "usage: see the start of $0" ;;
esac
