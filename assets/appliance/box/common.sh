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
