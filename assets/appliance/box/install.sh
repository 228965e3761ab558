#!/bin/bash
# install disks: lines of path, bytes, "installed", "used" or "empty", model, serial number, and stable names between blanks, separated by
#   tabs. The installer's own is left out.
# install write DISK [ANSWERS]: erases the disk with that path or stable name, and installs the running image.
# install boot DISK: makes the firmware boot that disk first.
# install answers: prints the path of box.yaml on the installer's medium or a stick labelled EASEL, if there is one.
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
medium=$runtime/medium

disks() {
  local own path size type read_only contents signatures
  udevadm settle --timeout=30 || true
  own=$(disk_of "$(findmnt -no SOURCE $medium)")
  lsblk -dnbpo NAME,SIZE,TYPE,RO | while read -r path size type read_only; do
    [[ $type == disk && $read_only == 0 && $path != "$own" && $path != /dev/zram* && $size != 0 ]] || continue
    contents=used
    if signatures=$(wipefs --noheadings "$path" 2>/dev/null) && [[ -z $signatures ]]; then contents=empty; fi
    [[ $(partitions "$path") != *" easel-"@(data|new)* ]] || contents=installed
    printf '%s\t%s\t%s\t%s\t%s\t%s\n' "$path" "$size" $contents "$(property "$path" MODEL)" "$(property "$path" SERIAL)" "$(stable_names "$path")"
  done
}

# property DISK COLUMN: lsblk escapes tabs and line ends.
property() { lsblk -dno "$2" "$1" 2>/dev/null | sed -E 's/^ +| +$//g'; }

# The names that the disk claims. The links themselves would hide that two disks claim the same one.
stable_names() {
  udevadm info --query=symlink --root "/sys/block/${1##*/}" | tr ' ' '\n' | grep -E '^/dev/disk/by-(id|path)/' | sort | paste -s -d ' '
}

# resolve NAME: prints the path of the one disk that has that path or stable name.
resolve() {
  local found
  found=$(disks | name=$1 awk -F '\t' '{ count = split($1 " " $6, names, " "); while (count) if (names[count--] == ENVIRON["name"]) print $1 }')
  [[ -n $found && $found != *$'\n'* ]] || die "$1 does not name exactly one disk of this box"
  echo "$found"
}

# partition FILE TYPE LABEL SIZE [SETTING...]
partition() { printf '%s\n' '[Partition]' "Type=$2" "Label=$3" "SizeMinBytes=$4" "SizeMaxBytes=$4" "${@:5}" >"$work/definitions/$1.conf"; }

write() {
  local disk hash version other
  disk=$(resolve "$1")
  hash=$(root_hash /proc/cmdline) version=$(release_field IMAGE_VERSION) work=$(mktemp -d -p /run)
  trap 'rm -rf "$work"' EXIT
  for other in $(disks | awk -F '\t' '$3 == "installed" { print $1 }'); do
    [[ $other == "$disk" ]] || die "$other has an installation too, and a box must have only one: erase or remove that disk"
  done
  echo "checking the stick"
  sbverify --cert /usr/share/easel/secure-boot.crt $medium/easel/boot.efi >/dev/null 2>&1 || die "the stick is damaged: write it again"
  veritysetup verify /dev/loop100 /dev/loop101 "$hash" || die "the stick is damaged: write it again"
  mkdir -p "$work"/{definitions,esp/EFI/Linux}
  cp -r $medium/easel/esp/. "$work/esp/"
  cp $medium/easel/boot.efi "$work/esp/EFI/Linux/easel_$version+$tries-0.efi"
  [[ -z ${2:-} ]] || cp "$2" "$work/esp/box.yaml"
  # The files of a disc are read-only, and the boot loader cannot count the boots of such an entry.
  chmod -R u+w "$work/esp"
  partition 00-esp esp esp 1G Format=vfat "CopyFiles=$work/esp:/"
  partition 10-root root "easel_$version" 4G CopyBlocks=/dev/loop100 "UUID=${hash:0:32}"
  partition 11-verity root-verity "easel_$version" 64M CopyBlocks=/dev/loop101 "UUID=${hash:32}"
  partition 12-root root _empty 4G
  partition 13-verity root-verity _empty 64M
  printf '[Partition]\nType=linux-generic\nLabel=easel-new\nSizeMinBytes=8G\n' >"$work/definitions/20-data.conf"
  echo "writing $disk"
  # The partition table is written last: after a power cut the disk is not taken for an installed one.
  wipefs --quiet --all "$disk"
  systemd-repart --no-pager --dry-run=no --empty=force --seed=random --definitions="$work/definitions" "$disk" >/dev/null 2>"$work/log" ||
    die "$(tr '\r' '\n' <"$work/log" | tail -n 1)"
  sync
  boot "$disk"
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
  disks | write | boot | answers) "$@" ;;
  *) die "usage: install disks | write DISK [ANSWERS] | boot DISK | answers" ;;
esac
