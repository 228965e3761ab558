# shellcheck shell=bash disable=SC2034
# What the scripts of a box share; sourced.

state=/var/lib/easel-box
runtime=/run/easel-box
esp=$runtime/esp
root_type=4f68bce3-e8cd-4db1-96e7-fbcaf984b709
verity_type=2c7357ed-ebd2-46d9-aec1-23d437ec2bf5
esp_type=c12a7328-f81f-11d2-ba4b-00a0c93ec93b
# Boots that an image gets before the boot loader prefers the other one.
tries=3
export PATH=/usr/sbin:/usr/bin LC_ALL=C.UTF-8

die() { echo "$*" >&2; exit 1; }
release_field() { sed -n "s/^$1=//p" "${2:-/usr/lib/os-release}" | tr -d '"'; }
boot_id() { tr -d - </proc/sys/kernel/random/boot_id; }
root_hash() { grep -aoE 'roothash=[0-9a-f]{64}' "$1" | sed -n '1s/.*=//p'; }
# The initrd finds root and verity partition by the two halves of the root hash.
as_uuid() { echo "${1:0:8}-${1:8:4}-${1:12:4}-${1:16:4}-${1:20:12}"; }

# save FILE: replaces it with the standard input, atomically and durably.
save() { cat >"$1.new" && sync "$1.new" && mv "$1.new" "$1" && sync "$(dirname "$1")"; }

# The disk that the running root is on.
system_disk() { lsblk -dnpo PKNAME "$(<$runtime/root-device)"; }

# partitions DISK: lines of path, number, type and label, read from the disk rather than from udev.
partitions() {
  sfdisk --dump "$1" 2>/dev/null | sed -nE 's/^(\S*[^0-9]([0-9]+)) :.* type=([^,]+),.* name="([^"]*)".*/\1 \2 \L\3\E \4/p'
}

# relabel DISK NUMBER LABEL
relabel() { sfdisk --quiet --no-reread --no-tell-kernel --part-label "$@"; }

# with_esp COMMAND...: FAT has no journal, so it is mounted only while a command needs it.
with_esp() {
  mkdir -p "$esp"
  (
    flock 9
    mountpoint -q "$esp" || mount -t vfat -o umask=077 "$(partitions "$(system_disk)" | awk -v type=$esp_type '$3 == type { print $1 }')" "$esp"
    trap 'umount "$esp"' EXIT
    "$@"
  ) 9>"$runtime/esp.lock"
}

# disk_of DEVICE: the whole disk that it is on, or itself.
disk_of() { lsblk -nslpo NAME "$1" | tail -n 1; }

# property DISK COLUMN: lsblk escapes tabs and line ends.
property() { lsblk -dno "$2" "$1" 2>/dev/null | sed -E 's/^ +| +$//g'; }

# The names that the disk claims. The links themselves would hide that two disks claim the same one.
stable_names() {
  udevadm info --query=symlink --root "/sys/block/${1##*/}" | tr ' ' '\n' | grep -E '^/dev/disk/by-(id|path)/' | sort | paste -s -d ' '
}

# A disk behind a RAID controller has no transport.
bus_of() { property "$1" TRAN | grep . || basename "$(readlink "/sys/block/${1##*/}/device/subsystem")"; }

# missing_driver DISK: prints a module that drives the disk or a device on the way to it, and that the initrd does not have.
missing_driver() {
  local device module
  device=$(realpath "/sys/block/${1##*/}")
  while [[ $device == /sys/devices/* ]]; do
    module=$(basename "$(readlink "$device/driver/module")")
    # A driver that is built into the kernel has no initstate.
    if [[ -e /sys/module/$module/initstate ]] && ! grep -qs "^${module//_/[_-]}\.ko" $runtime/initrd-modules; then
      echo "$module"
      return
    fi
    device=${device%/*}
  done
}

# list_disks OWN: a line for each other disk, with tabs between its path, bytes, "installed", "used" or "empty", model, serial number, stable
# names between blanks, bus, and missing driver.
list_disks() {
  local path size type read_only contents signatures
  udevadm settle --timeout=30 || true
  lsblk -dnbpo NAME,SIZE,TYPE,RO | while read -r path size type read_only; do
    [[ $type == disk && $read_only == 0 && $path != "$1" && $path != /dev/zram* && $size != 0 ]] || continue
    contents=used
    if signatures=$(wipefs --noheadings "$path" 2>/dev/null) && [[ -z $signatures ]]; then contents=empty; fi
    [[ $(partitions "$path") != *" easel-"@(data|new)* ]] || contents=installed
    printf '%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n' "$path" "$size" $contents "$(property "$path" MODEL)" "$(property "$path" SERIAL)" \
      "$(stable_names "$path")" "$(bus_of "$path")" "$(missing_driver "$path")"
  done
}

# resolve_disk NAME: prints the path of the one disk among such lines that has that path or stable name.
resolve_disk() {
  local found
  found=$(name=$1 awk -F '\t' '{ count = split($1 " " $6, names, " "); while (count) if (names[count--] == ENVIRON["name"]) print $1 }')
  [[ -n $found && $found != *$'\n'* ]] || die "$1 does not name exactly one disk of this box"
  echo "$found"
}

# erase_disk DISK: destroys the keys and signatures of its partitions, and then its own.
erase_disk() {
  local device
  for device in $(lsblk -nlpo NAME "$1" | tac); do
    if cryptsetup isLuks "$device"; then cryptsetup erase --batch-mode "$device"; fi
    wipefs --quiet --all "$device" >/dev/null
  done
}

# repair DEVICE: its ext4, without a question.
repair() { e2fsck -p "$1" >/dev/null || (($? < 4)) || e2fsck -y "$1" || (($? < 4)); }

# define_system WORK SOURCE VERSION ROOT VERITY: writes the partitions of an installed disk to WORK/definitions, for systemd-repart, and the
# files of its ESP to WORK/esp. SOURCE is the folder easel of the installer's medium.
define_system() {
  local work=$1 hash
  hash=$(root_hash "$2/roothash")
  mkdir -p "$work"/{definitions,esp/EFI/Linux}
  cp -r "$2/esp/." "$work/esp/"
  cp "$2/boot.efi" "$work/esp/EFI/Linux/easel_$3+$tries-0.efi"
  # The files of a disc are read-only, and the boot loader cannot count the boots of such an entry.
  chmod -R u+w "$work/esp"
  define_partition esp esp 1G Format=vfat "CopyFiles=$work/esp:/" >"$work/definitions/00-esp.conf"
  define_partition root "easel_$3" 4G "CopyBlocks=$4" "UUID=${hash:0:32}" >"$work/definitions/10-root.conf"
  define_partition root-verity "easel_$3" 64M "CopyBlocks=$5" "UUID=${hash:32}" >"$work/definitions/11-verity.conf"
  define_partition root _empty 4G >"$work/definitions/12-root.conf"
  define_partition root-verity _empty 64M >"$work/definitions/13-verity.conf"
  printf '[Partition]\nType=linux-generic\nLabel=easel-new\nSizeMinBytes=8G\n' >"$work/definitions/20-data.conf"
}

# define_partition TYPE LABEL SIZE [SETTING...]
define_partition() { printf '%s\n' '[Partition]' "Type=$1" "Label=$2" "SizeMinBytes=$3" "SizeMaxBytes=$3" "${@:4}"; }

# is_removable DISK: on USB, an SD card, or a drive with a removable medium.
is_removable() {
  [[ $(lsblk -dno TRAN "$1") == usb ]] || grep -qsx 1 "/sys/block/${1##*/}/removable" || grep -qsx SD "/sys/block/${1##*/}/device/type"
}

# Lines of device and type, for each file system on a removable disk. They come from udev: nothing is mounted to find them.
stick_file_systems() {
  local device type
  lsblk -nlpo NAME,FSTYPE | while read -r device type; do
    if [[ $type == @(vfat|exfat|ntfs|ext4|iso9660) && $device != /dev/mapper/* ]] && is_removable "$(disk_of "$device")"; then
      echo "$device $type"
    fi
  done
}

# mount_stick DEVICE TYPE DIRECTORY: fails for one that is mounted for writing. Even with "ro", ext4 would replay its journal unless told
# not to, and delete its orphans unless the device itself is read-only.
mount_stick() {
  local options=ro,nosuid,nodev,noexec
  [[ $2 != ext4 ]] || options+=,noload
  ! findmnt --source "$1" --options rw >/dev/null && mkdir -p "$3" && blockdev --setro "$1" || return 1
  mount -t "${2/ntfs/ntfs3}" -o $options "$1" "$3" &>/dev/null || { blockdev --setrw "$1"; return 1; }
}

# unmount_stick DIRECTORY: the stick may be gone.
unmount_stick() {
  local device
  device=$(findmnt -no SOURCE "$1")
  umount --lazy "$1"
  blockdev --setrw "$device" 2>/dev/null || true
}

has_secure_boot() {
  [[ $(od -An -tu1 -j4 -N1 /sys/firmware/efi/efivars/SecureBoot-8be4df61-93ca-11d2-aa0d-00e098032b8c 2>/dev/null) == *1 ]]
}
