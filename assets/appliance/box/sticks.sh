#!/bin/bash
# sticks mount: mounts the file systems of all other disks read-only, and prints each folder on them that has a content.json.
# sticks unmount
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
media=/run/media

for directory in "$media"/*; do
  if mountpoint -q "$directory"; then umount --lazy "$directory"; fi
done
[[ $1 == mount ]] || exit 0
udevadm settle --timeout=10 || true
own=$(system_disk)
lsblk -nlpo NAME,FSTYPE,PKNAME | while read -r device type disk; do
  [[ $type == @(vfat|exfat|ntfs|ext4|iso9660) && $disk != "$own" && $device != /dev/mapper/* ]] || continue
  directory=$media/${device##*/}
  mkdir -p "$directory"
  mount -t "${type/ntfs/ntfs3}" -o ro,nosuid,nodev,noexec "$device" "$directory" 2>/dev/null || continue
  find "$directory" -maxdepth 3 -type f -name content.json -printf '%h\n'
done
