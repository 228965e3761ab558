#!/bin/bash
# Erases the data disks now and the data partition at the next boot, and reboots. The image stays.
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
disk=$(system_disk)
read -r partition number _ < <(partitions "$disk" | grep -E ' easel-(data|new)$')
relabel "$disk" "$number" easel-new
/usr/lib/easel/data-disks reset || true
# Without its key slots the data is unreadable even if the box is never switched on again.
if cryptsetup isLuks "$partition"; then cryptsetup erase --batch-mode "$partition"; fi
systemctl reboot
