#!/bin/bash
# The disks of a box besides the system's. Each is one LUKS2 volume with ext4, whose key is on the data partition.
#   free             the disks that are not in use, as `install disks` prints them
#   add DISK FOLDER  erases the disk with that path or stable name, and mounts it there
#   remove FOLDER    unmounts and erases its disk
#   open SECONDS     at boot: mounts all, and writes the folders of those that do not appear in that time to missing-disks in $runtime
#   reset            erases all, also while they are in use
#
# Files in $records: UUID.key, and UUID.disk with a line for the folder and one for the serial number.
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
shopt -s nullglob
records=$state/data-disks

uuids() { local file; for file in "$records"/*.disk; do basename "$file" .disk; done; }
folder_of() { head -n 1 "$records/$1.disk"; }

# Volumes of pods appear as disks too: by iSCSI, or without a device.
is_free() {
  [[ -e /sys/block/${1##*/}/device && $(property "$1" TRAN) != iscsi && ! -e $records/$(property "$1" UUID).disk ]] &&
    ! lsblk -nro TYPE,MOUNTPOINTS "$1" | grep -vxE '(disk|part) ?' >/dev/null
}

free() {
  local line
  list_disks "$(system_disk)" | while IFS= read -r line; do
    if is_free "${line%%$'\t'*}"; then echo "$line"; fi
  done
}

# unlock UUID DEVICE
unlock() { cryptsetup open --allow-discards --key-file "$records/$1.key" "$2" "easel-$1"; }
mount_volume() { mount -t ext4 "/dev/mapper/easel-$1" "$(folder_of "$1")"; }

add() {
  local disk folder=$2 uuid
  disk=$(free | resolve_disk "$1")
  if [[ -L $folder || -e $folder && (! -d $folder || -n $(ls -A "$folder")) ]] || mountpoint -q "$folder"; then
    die "$folder is not an empty folder: a disk would hide what is in it"
  fi
  uuid=$(</proc/sys/kernel/random/uuid)
  mkdir -p "$folder"
  (umask 077 && mkdir -p $records && head -c 32 /dev/urandom | base64 | save "$records/$uuid.key")
  erase_disk "$disk"
  cryptsetup luksFormat --batch-mode --pbkdf pbkdf2 --pbkdf-force-iterations 1000 --uuid "$uuid" --label easel-data-disk \
    --key-file "$records/$uuid.key" "$disk"
  unlock "$uuid" "$disk"
  mkfs.ext4 -q -F -m 0 "/dev/mapper/easel-$uuid" || { cryptsetup close "easel-$uuid"; die "$disk could not be formatted"; }
  # While the disk is missing, pods must fail rather than fill the system's disk.
  chattr +i "$folder"
  printf '%s\n' "$folder" "$(property "$disk" SERIAL)" | save "$records/$uuid.disk"
  mount_volume "$uuid"
}

# Without its key a disk is unreadable, also one that is missing now.
destroy() {
  local device=/dev/disk/by-uuid/$1
  if [[ -e $device ]]; then
    device=$(realpath "$device")
    { cryptsetup erase --batch-mode "$device" && wipefs --quiet --all --force "$device" >/dev/null; } || true
  fi
  [[ ! -e $records/$1.key ]] || shred --iterations=1 --remove "$records/$1.key"
}

remove() {
  local uuid folder=$1
  for uuid in $(uuids) ""; do [[ -z $uuid || $(folder_of "$uuid") != "$folder" ]] || break; done
  [[ -n $uuid ]] || die "$folder has no data disk"
  ! mountpoint -q "$folder" || umount "$folder" 2>/dev/null || die "$folder is in use: stop the pods that use it"
  if [[ -e /dev/mapper/easel-$uuid ]] && ! cryptsetup close "easel-$uuid" 2>/dev/null; then
    mount_volume "$uuid"
    die "$folder is in use: stop the pods that use it"
  fi
  destroy "$uuid"
  chattr -i "$folder"
  rm "$records/$uuid.disk"
  sync $records
  [[ ! -e $runtime/missing-disks ]] || { grep -vxF -- "$folder" $runtime/missing-disks || true; } | save $runtime/missing-disks
}

open() {
  local uuid deadline=$((SECONDS + $1))
  for uuid in $(uuids); do
    until [[ -e /dev/disk/by-uuid/$uuid ]] || ((SECONDS >= deadline)); do sleep 1; done
    { unlock "$uuid" "/dev/disk/by-uuid/$uuid" && repair "/dev/mapper/easel-$uuid" && mount_volume "$uuid"; } >&2 || folder_of "$uuid"
  done | save $runtime/missing-disks
}

reset() { local uuid; for uuid in $(uuids); do destroy "$uuid"; done; }

case ${1:-} in
  free | add | remove | open | reset) "$@" ;;
  *) die "usage: see the start of $0" ;;
esac
