#!/bin/bash
# install disks: lines of path, bytes, "installed", "used" or "empty", and model, separated by tabs. The installer's own is left out.
# install write DISK [ANSWERS]: erases the disk and installs the running image.
# install boot DISK: makes the firmware boot that disk first.
# install answers: prints the path of box.yaml on any medium labelled EASEL, if there is one.
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
medium=$runtime/medium

disks() {
  local own path size type read_only model contents
  udevadm settle --timeout=30 || true
  own=$(lsblk -nslpo NAME "$(findmnt -no SOURCE $medium)" | tail -n 1)
  lsblk -dnbpo NAME,SIZE,TYPE,RO,MODEL | while read -r path size type read_only model; do
    [[ $type == disk && $read_only == 0 && $path != "$own" && $path != /dev/zram* && $size != 0 ]] || continue
    contents=empty
    [[ -z $(wipefs --noheadings "$path") ]] || contents=used
    [[ $(partitions "$path") != *" easel-"@(data|new)* ]] || contents=installed
    printf '%s\t%s\t%s\t%s\n' "$path" "$size" $contents "$model"
  done
}

# partition FILE TYPE LABEL SIZE [SETTING...]
partition() { printf '%s\n' '[Partition]' "Type=$2" "Label=$3" "SizeMinBytes=$4" "SizeMaxBytes=$4" "${@:5}" >"$work/definitions/$1.conf"; }

write() {
  local hash version other
  hash=$(root_hash /proc/cmdline) version=$(release_field IMAGE_VERSION) work=$(mktemp -d -p /run)
  trap 'rm -rf "$work"' EXIT
  for other in $(disks | awk -F '\t' '$3 == "installed" { print $1 }'); do
    [[ $other == "$1" ]] || die "$other has an installation too, and a box must have only one: erase or remove that disk"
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
  echo "writing $1"
  # The partition table is written last: after a power cut the disk is not taken for an installed one.
  wipefs --quiet --all "$1"
  systemd-repart --no-pager --dry-run=no --empty=force --seed=random --definitions="$work/definitions" "$1" >/dev/null 2>"$work/log" ||
    die "$(tr '\r' '\n' <"$work/log" | tail -n 1)"
  sync
  boot "$1"
}

boot() {
  local entry
  for entry in $(efibootmgr | sed -nE 's/^Boot([0-9A-F]{4})\*? Easel(\s.*)?$/\1/p'); do efibootmgr --quiet --delete-bootnum --bootnum "$entry"; done
  efibootmgr --quiet --create --disk "$1" --part 1 --label Easel --loader '\EFI\BOOT\BOOTX64.EFI'
  # Some firmware prefers a stick whatever the order says.
  efibootmgr --quiet --bootnext "$(efibootmgr | sed -nE 's/^BootOrder: ([0-9A-F]{4}).*/\1/p')"
}

answers() {
  local device file directory=$runtime/answers
  mkdir -p $directory
  exec 9>$runtime/answers.lock
  flock 9
  for device in $(blkid -c /dev/null -o device -t LABEL=EASEL); do
    mount -o ro,nosuid,nodev,noexec "$device" $directory 2>/dev/null || continue
    # Windows hides the ending that its editor adds.
    file=$(find $directory -maxdepth 1 -type f \( -iname box.yaml -o -iname box.yml -o -iname box.yaml.txt \) -print -quit)
    [[ -z $file ]] || install -m 0600 "$file" $runtime/box.yaml
    umount $directory
    if [[ -n $file ]]; then echo $runtime/box.yaml; return; fi
  done
}

case ${1:-} in
  disks | write | boot | answers) "$@" ;;
  *) die "usage: install disks | write DISK [ANSWERS] | boot DISK | answers" ;;
esac
