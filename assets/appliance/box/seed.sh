#!/bin/bash
# Runs at each boot of a disk image until the box has a password. Takes box.yaml from a disk or disc that is labelled as a seed of cloud-init:
# NoCloud's, or OpenStack's config drive. It asks no metadata service. The argument is how many seconds it waits for one.
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
directory=$runtime/seed

find_seed() { lsblk -nrpo NAME,FSTYPE,LABEL | grep -m 1 -E '^\S+ (vfat|iso9660|ext4) (cidata|CIDATA|config-2|CONFIG-2)$'; }

udevadm settle --timeout=30 || true
deadline=$((SECONDS + $1))
until read -r device type _ < <(find_seed); do
  ((SECONDS < deadline)) || exit 0
  sleep 1
done
mount_stick "$device" "$type" $directory || die "the seed $device cannot be read"
trap 'unmount_stick $directory' EXIT
for file in $directory/{box.yaml,user-data,openstack/latest/user_data}; do
  if [[ -f $file && -s $file && $(realpath "$file") == "$file" ]]; then
    (umask 077 && save $state/answers.yaml <"$file")
    break
  fi
done
