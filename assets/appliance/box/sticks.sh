#!/bin/bash
# sticks mount: mounts the file systems of removable disks read-only, and prints each folder on them that has a content.json.
# sticks unmount
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
media=/run/media

for directory in "$media"/*; do
  if mountpoint -q "$directory"; then unmount_stick "$directory"; fi
done
[[ $1 == mount ]] || exit 0
udevadm settle --timeout=10 || true
own=$(system_disk)
stick_file_systems | while read -r device type; do
  directory=$media/${device##*/}
  if [[ $(disk_of "$device") != "$own" ]] && mount_stick "$device" "$type" "$directory"; then
    # A folder that cannot be read, as on a stick that was pulled out too early, must not hide the others.
    find "$directory" -maxdepth 3 -type f -name content.json -printf '%h\n' 2>/dev/null || true
  fi
done
