#!/bin/bash
# keyboard: at boot, loads the box's layout, or else the image's.
# keyboard NAME: loads that layout, and keeps it.
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
name=${1:-$(cat $state/keyboard 2>/dev/null || release_field EASEL_KEYBOARD)}
keymap=$(name=$name awk '$1 == ENVIRON["name"] { print $2 }' /usr/share/easel/keyboards)
[[ -n $keymap ]] || die "the image has no keyboard layout $name"
# The kernel starts with the US layout.
[[ $# == 0 && $name == us ]] || loadkeys --quiet --unicode --console /dev/tty1 "$keymap"
echo "$name" >$runtime/keyboard
[[ $# == 0 ]] || { mkdir -p $state && echo "$name" | save $state/keyboard; }
