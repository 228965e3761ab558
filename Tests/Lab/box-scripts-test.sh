#!/bin/bash
# box-scripts-test.sh [CASE...]: runs a box's scripts on loop devices, with a software TPM and the image's
# systemd, cryptsetup and util-linux. It needs root. BOX_SCRIPTS names another folder of scripts to test.
# shellcheck disable=SC2016 # the stand-ins expand their own arguments
set -euo pipefail
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"
# shellcheck source=requirements.sh
. "$LAB_DIR/requirements.sh"
# shellcheck source=build.sh
. "$LAB_DIR/build.sh"
# shellcheck source=box-sandbox.sh
. "$LAB_DIR/box-sandbox.sh"
# shellcheck source=box-scripts-cases.sh
. "$LAB_DIR/box-scripts-cases.sh"

CASES=(cleared_tpm_needs_the_key_once changed_secure_boot_needs_the_key_once absent_tpm_keeps_the_seal silent_tpm_keeps_the_seal
  only_sticks_are_mounted sticks_are_not_written stick_in_use_stays_writable answers_come_from_sticks answers_come_from_the_installer
  a_stick_is_written_on_request disks_have_serials_and_stable_names install_follows_a_stable_name install_refuses_an_unclear_name
  install_refuses_a_disk_that_could_not_boot another_installation_can_be_erased data_disk_is_mounted_at_each_boot
  data_disk_never_takes_what_is_in_use data_disk_is_erased_by_removal_and_reset answers_come_from_a_seed changed_files_are_not_hidden_unnoticed
  box_of_an_earlier_image_reports_its_changes packages_get_their_folders_and_an_identity data_partition_fills_a_larger_disk
  recovery_prompt_names_the_box_and_uses_no_boot updates_follow_their_table)
SCRIPTS=/usr/lib/easel

# expect WHAT EXPECTED ACTUAL
expect() { [[ $2 == "$3" ]] || die "$1: expected '$2', got '$3'"; }
checksum() { sync "$BOX/dev/$1" && cksum <"$WORK/$1.img"; }

# MARK: Unlocking

add_esp() {
  mkdir -p "$BOX/esp/EFI/Linux"
  stand_in /usr/sbin/mount.vfat 'mount --bind /esp "$2"'
}

# The test needs no device mapper and no FAT in the kernel. So the real programs test a key or unseal it, and another disk then stands in
# for the decrypted one.
install_box() {
  add_disk sda ata 64M $'size=1M,type=uefi,name=esp\nsize=1M,name=easel_1\nname=easel-new'
  add_disk sdz ata 32M
  echo /dev/sda2 >"$BOX/run/easel-box/root-device"
  add_esp
  stand_in /usr/sbin/cryptsetup '[[ $1 == open ]] || exec cryptsetup.real "$@"' \
    'cryptsetup.real "${@:1:$#-1}" --test-passphrase' 'ln -s ../sdz "/dev/mapper/${!#}"'
  stand_in /usr/bin/systemd-cryptsetup 'cryptsetup open --token-only --token-type systemd-tpm2 "$3" "$2" </dev/null'
  # A person at the screen, who types the key whenever the box asks for it.
  stand_in /usr/bin/technician 'while read -r -d : text; do' '  echo "$text" >>/run/screen' \
    '  if [[ $text == *"Recovery key" ]]; then echo >>/run/prompts; ls /esp/EFI/Linux >/run/entries; cat /run/recovery-key; fi' 'done'
  in_box socat pty,link=/dev/tty1,rawer exec:technician &
  await "$BOX/dev/tty1"
  start_tpm
  in_box unshare --mount --propagation unchanged bash -ec "$SCRIPTS/open-data; cp /var/lib/easel-box/recovery-key /run; echo kept >/var/proof"
  expect "the first boot" "asked 0 times, " "$(outcome)"
}

outcome() { echo "asked $(grep -cs '' "$BOX/run/prompts" || echo 0) times, $(cat "$BOX/run/easel-box/recovered" 2>/dev/null)"; }

power_off() {
  stop_tpm
  rm -f "$BOX"/{dev/mapper/easel-data,run/prompts,run/easel-box/{key,recovered}}
}
power_cycle() { power_off && start_tpm; }

# boots WHAT OUTCOME
boots() {
  expect "the data after $1" kept "$(in_box unshare --mount --propagation unchanged bash -ec "$SCRIPTS/open-data >&2; cat /var/proof")"
  expect "$1" "$2" "$(outcome)"
  [[ ! -e $BOX/run/easel-box/key ]] || die "$1 left the key in /run"
}

cleared_tpm_needs_the_key_once() {
  install_box
  power_cycle
  boots "a usual boot" "asked 0 times, "
  ! in_box cryptsetup.real open --test-passphrase --token-only /dev/sda3 </dev/null || die "a running box can unseal its key"
  for _ in 1 2; do
    power_off
    rm -r "${BOX:?}/tpm"
    start_tpm
    boots "the boot with a cleared TPM" "asked 1 times, sealed"
    power_cycle
    boots "the next boot" "asked 0 times, "
  done
  expect "the key slots" "recovery tpm2" "$(in_box systemd-cryptenroll /dev/sda3 | awk 'NR > 1 { print $2 }' | sort | xargs)"
}

changed_secure_boot_needs_the_key_once() {
  install_box
  power_cycle
  measure 7 another-dbx
  boots "the boot with another PCR 7" "asked 1 times, sealed"
  power_cycle
  measure 7 another-dbx
  boots "the next boot" "asked 0 times, "
}

absent_tpm_keeps_the_seal() {
  install_box
  power_off
  boots "the boot without a TPM" "asked 1 times, unsealed"
  power_cycle
  boots "the boot with the TPM back" "asked 0 times, "
}

silent_tpm_keeps_the_seal() {
  install_box
  power_off
  touch "$BOX/dev/tpmrm0"
  ! in_box unshare --mount --propagation unchanged $SCRIPTS/open-data || die "the box started although PCR 15 was not extended"
  expect "the boot with a silent TPM" "asked 1 times, unsealed" "$(outcome)"
  power_cycle
  boots "the boot with the TPM back" "asked 0 times, "
}

# MARK: Sticks

# format NAME FILE: ext4 labelled EASEL with that file in it, unplugged while mounted: it has a journal to replay and an orphan to delete.
format() {
  local inode
  mkdir -p "$WORK/$1/$(dirname "$2")"
  echo "$1" >"$WORK/$1/$2"
  mkfs.ext4 -q -F -L EASEL -d "$WORK/$1" "$BOX/dev/$1"
  inode=$(debugfs -w -R "write $WORK/$1/$2 orphan" "$BOX/dev/$1" 2>/dev/null | sed -n 's/^Allocated inode: //p')
  printf '%s\n' 'unlink orphan' "sif <$inode> links_count 0" "ssv last_orphan $inode" 'feature needs_recovery' |
    debugfs -w -f - "$BOX/dev/$1" >/dev/null 2>&1
  udev_record "$1" E:ID_FS_TYPE=ext4 E:ID_FS_LABEL_ENC=EASEL
}

# The box runs from a USB disk.
add_system_disk() {
  add_disk sdy usb 32M $'size=1M\n,'
  format sdy2 content.json
  echo /dev/sdy1 >"$BOX/run/easel-box/root-device"
}

only_sticks_are_mounted() {
  local name before=
  add_system_disk
  add_disk sda ata 16M ,
  add_disk sdb iscsi 16M
  add_disk mmcblk0 MMC 16M
  add_disk sdc usb 16M ,
  add_disk sdd usb 16M
  add_disk mmcblk1 SD 16M
  add_disk sde ata 16M
  echo 1 >"$BOX/sys/block/sde/removable"
  for name in sda1 sdb mmcblk0 sdc1 sdd mmcblk1 sde; do format $name out/content.json; done
  for name in sda sdb mmcblk0; do before+=$(checksum $name); done
  expect "the folders" "$(echo /run/media/{mmcblk1,sdc1,sdd,sde}/out)" "$(in_box $SCRIPTS/sticks mount | sort | xargs)"
  expect "the mounts" 4 "$(grep -c "$BOX/run/media/" /proc/mounts)"
  in_box $SCRIPTS/sticks unmount
  expect "the mounts afterwards" 0 "$(grep -c "$BOX/run/media/" /proc/mounts)"
  expect "the internal disks" "$before" "$(checksum sda)$(checksum sdb)$(checksum mmcblk0)"
}

sticks_are_not_written() {
  local before
  add_system_disk
  add_disk sda usb 16M
  format sda content.json
  before=$(checksum sda)
  for _ in 1 2; do expect "the folders" /run/media/sda "$(in_box $SCRIPTS/sticks mount)"; done
  in_box $SCRIPTS/sticks unmount
  expect "the stick" "$before" "$(checksum sda)"
  expect "its read-only flag afterwards" 0 "$(blockdev --getro "$BOX/dev/sda")"
}

a_stick_is_written_on_request() {
  add_system_disk
  add_disk sda ata 16M
  add_disk sdb usb 16M
  format sda notes.txt
  format sdb notes.txt
  expect "the sticks" "/run/media/sdb $((16 << 20))" "$(in_box $SCRIPTS/sticks list | cut -f 1,2 | xargs)"
  expect "an internal disk" refused "$(in_box $SCRIPTS/sticks open /run/media/sda rw 2>/dev/null || echo refused)"
  in_box $SCRIPTS/sticks open /run/media/sdb rw
  in_box sh -c 'echo saved >/run/media/sdb/file'
  in_box $SCRIPTS/sticks close /run/media/sdb
  expect "the mounts afterwards" 0 "$(grep -c "$BOX/run/media/" /proc/mounts)"
  in_box $SCRIPTS/sticks open /run/media/sdb ro
  expect "the file" saved "$(in_box cat /run/media/sdb/file)"
  in_box $SCRIPTS/sticks close /run/media/sdb
}

stick_in_use_stays_writable() {
  add_system_disk
  add_disk sda usb 16M
  format sda content.json
  in_box mount /dev/sda /mnt
  expect "the folders" "" "$(in_box $SCRIPTS/sticks mount)"
  expect "its read-only flag" 0 "$(blockdev --getro "$BOX/dev/sda")"
}

# MARK: The installer

# add_medium FILE: the installer runs from a fixed disk, as in a virtual machine.
add_medium() {
  add_disk sdx virtio 32M ,
  mkdir -p "$WORK"/medium/easel/esp "$BOX/run/easel-box/medium"
  touch "$WORK/medium/easel/boot.efi"
  echo "roothash=$(printf '1%.0s' {1..32})$(printf '2%.0s' {1..32})" >"$WORK/medium/easel/roothash"
  echo sdx1 >"$WORK/medium/$1"
  mkfs.ext4 -q -L EASEL -d "$WORK/medium" "$BOX/dev/sdx1"
  udev_record sdx1 E:ID_FS_TYPE=ext4 E:ID_FS_LABEL_ENC=EASEL
  in_box mount -o ro /dev/sdx1 /run/easel-box/medium
}

answers_come_from_sticks() {
  local before
  add_medium box.example.yaml
  add_disk sda ata 16M
  format sda box.yaml
  before=$(checksum sda)
  expect "the answers without a stick" "" "$(in_box $SCRIPTS/install answers)"
  add_disk sdb usb 16M
  format sdb BOX.yaml.txt
  before+=$(checksum sdb)
  expect "the answers" sdb "$(cat "$BOX$(in_box $SCRIPTS/install answers)")"
  expect "the disks" "$before" "$(checksum sda)$(checksum sdb)"
  expect "the stick's read-only flag afterwards" 0 "$(blockdev --getro "$BOX/dev/sdb")"
}

answers_come_from_the_installer() {
  add_medium box.yaml
  expect "the answers" sdx1 "$(cat "$BOX$(in_box $SCRIPTS/install answers)")"
}

# Two disks of one model, which share a name by mistake of their maker; the first has data.
add_targets() {
  local name
  add_medium box.example.yaml
  for name in a b; do
    add_disk sd$name ata 18G
    udev_record sd$name "E:ID_MODEL=Some SSD" "E:ID_SERIAL_SHORT=S $name" S:disk/by-path/pci-$name S:disk/by-diskseq/1$name \
      S:disk/by-id/ata-$name S:disk/by-id/wwn-0
  done
  mkswap --quiet "$BOX/dev/sda"
}
contents() { in_box $SCRIPTS/install disks | cut -f 1,3 | sort | xargs; }

disks_have_serials_and_stable_names() {
  add_targets
  add_disk vda virtio 16M name=easel-data
  expect "the disks" "$(printf '%s\n' \
    "/dev/sda|$((18 << 30))|used|Some SSD|S a|/dev/disk/by-id/ata-a /dev/disk/by-id/wwn-0 /dev/disk/by-path/pci-a|scsi|" \
    "/dev/sdb|$((18 << 30))|empty|Some SSD|S b|/dev/disk/by-id/ata-b /dev/disk/by-id/wwn-0 /dev/disk/by-path/pci-b|scsi|" \
    "/dev/vda|$((16 << 20))|installed||||virtio|")" "$(in_box $SCRIPTS/install disks | sort | tr '\t' '|')"
  rm "$BOX/dev/sdb"
  expect "a disk that cannot be read" "/dev/sda used /dev/sdb used /dev/vda installed" "$(contents)"
}

# There is no firmware and no signed image. The target is a file: systemd-repart would wait for udev to announce a device's partitions.
prepare_to_write() {
  add_targets
  rm "$BOX/dev/sdb"
  touch "$BOX/dev/sdb"
  mount --bind "$WORK/sdb.img" "$BOX/dev/sdb"
  head -c 1M /dev/urandom | tee "$BOX/dev/loop100" >"$BOX/dev/loop101"
  mount --bind "$WORK/medium/easel/roothash" "$BOX/proc/cmdline"
  stand_in /usr/bin/sbverify
  stand_in /usr/sbin/veritysetup
  stand_in /usr/bin/efibootmgr 'echo "$*" >>/run/efibootmgr'
}

install_follows_a_stable_name() {
  prepare_to_write
  echo "hostname: box" >"$BOX/run/box.yaml"
  expect "the progress" "checking the stick writing /dev/sdb" "$(in_box $SCRIPTS/install write /dev/disk/by-id/ata-b /run/box.yaml 2>&1 | xargs)"
  expect "the answers on the ESP" "hostname: box" "$(in_box mtype -i /dev/sdb@@1M ::box.yaml)"
  expect "the disks" "/dev/sda used /dev/sdb installed" "$(contents)"
  expect "the other disk" swap "$(blkid -p -o value -s TYPE "$BOX/dev/sda")"
  grep -q -- '--disk /dev/sdb ' "$BOX/run/efibootmgr" || die "the firmware does not boot the disk"
}

install_refuses_an_unclear_name() {
  local name
  prepare_to_write
  for name in /dev/disk/by-id/{wwn-0,ata,ata-c} /dev/sdx /dev/sdx1 ''; do
    ! in_box $SCRIPTS/install write "$name" 2>"$WORK/refusal" || die "installed on '$name'"
    grep -q 'does not name exactly one disk' "$WORK/refusal" || die "'$name': $(<"$WORK/refusal")"
  done
  expect "the disks" "/dev/sda used /dev/sdb empty" "$(contents)"
}

# drive DEVICE MODULE: a device of the box's /sys is driven by a loaded module.
drive() {
  mkdir -p "$BOX/sys/module/$2" "$BOX/sys/$1/driver"
  echo live >"$BOX/sys/module/$2/initstate"
  ln -s "/sys/module/$2" "$BOX/sys/$1/driver/module"
}

install_refuses_a_disk_that_could_not_boot() {
  prepare_to_write
  drive devices/ata ufshcd_pci
  drive "$(realpath --relative-to "$BOX/sys" "$BOX/sys/block/sda/device")" sd_mod
  echo sd_mod.ko.xz >"$BOX/run/easel-box/initrd-modules"
  refused 'lacks its driver ufshcd_pci' $SCRIPTS/install write /dev/sda
  expect "the disk" swap "$(signature sda)"
  expect "the missing drivers" "ufshcd_pci ufshcd_pci" "$(in_box $SCRIPTS/install disks | cut -f 8 | xargs)"
  echo ufshcd-pci.ko.xz >>"$BOX/run/easel-box/initrd-modules"
  expect "those of an initrd that has it" "" "$(in_box $SCRIPTS/install disks | cut -f 8 | xargs)"
}

another_installation_can_be_erased() {
  prepare_to_write
  add_disk vda virtio 32M name=easel-data
  echo key | in_box cryptsetup luksFormat --batch-mode --pbkdf pbkdf2 --pbkdf-force-iterations 1000 /dev/vda1
  refused 'has an installation too' $SCRIPTS/install write /dev/sdb
  refused 'does not name exactly one disk' $SCRIPTS/install erase /dev/sdx
  expect "what the erasing prints" "" "$(in_box $SCRIPTS/install erase /dev/vda 2>&1)"
  expect "the disks" "/dev/sda used /dev/sdb empty /dev/vda empty" "$(contents)"
  expect "its data partition" "" "$(blkid -p -O 1048576 "$WORK/vda.img")"
}

# MARK: Running

# Each case has namespaces of its own, with which its mounts, loop devices and processes end.
if [[ ${1:-} == --case ]]; then
  [[ $$ == 1 ]] || die "--case needs namespaces of its own"
  WORK=$3
  mount -t tmpfs tmpfs "$WORK"
  make_box "$4" "${BOX_SCRIPTS:-$LAB_CHECKOUT/assets/appliance/box}"
  "$2"
  exit
fi

[[ $EUID == 0 ]] || die "needs root, for loop devices and mounts"
install_missing mmdebstrap:mmdebstrap sfdisk:fdisk debugfs:e2fsprogs
build_part box "$(part_key box "$LAB_DIR/build-box-root.sh")" build-box-root.sh
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
mkdir "$scratch/work"
[[ $# == 0 ]] || CASES=("$@")
failures=0
for name in "${CASES[@]}"; do
  start=$SECONDS
  if unshare --mount --pid --net --fork --kill-child --mount-proc bash "$0" --case "$name" "$scratch/work" "$LAB_BOX/root" \
    >"$scratch/log" 2>&1 </dev/null; then
    echo "ok      $name ($((SECONDS - start)) s)"
  else
    echo "FAILED  $name"
    sed 's/^/        /' "$scratch/log"
    failures=$((failures + 1))
  fi
done
((failures == 0)) || die "$failures of ${#CASES[@]} cases failed"
