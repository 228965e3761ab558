# box-sandbox.sh: a box without a virtual machine, for its scripts; sourced in mount, PID and network namespaces of its own.
# The box is a chroot in $BOX. Its /dev has only the loop devices of the test's image files, and it cannot make other nodes. Its /sys and
# its udev database are files that describe those devices as SATA, USB or other disks.
# shellcheck shell=bash

# in_box COMMAND...
in_box() {
  env -i PATH=/usr/sbin:/usr/bin SYSTEMD_DEVICE_VERIFY_SYSFS=0 timeout 600 setpriv --bounding-set -mknod chroot "$BOX" "$@"
}

# stand_in PATH LINE...: replaces a program, which stays as PATH.real.
stand_in() {
  [[ ! -e $BOX$1 ]] || mv "$BOX$1" "$BOX$1.real"
  printf '%s\n' '#!/bin/bash' 'set -e' "${@:2}" >"$BOX$1"
  chmod +x "$BOX$1"
}

# make_box ROOT SCRIPTS: without disks.
make_box() {
  local name
  mkdir "$WORK"/{box,upper,work}
  BOX=$WORK/box
  mount -t overlay -o "lowerdir=$1,upperdir=$WORK/upper,workdir=$WORK/work" overlay "$BOX"
  for name in dev sys run; do mount -t tmpfs tmpfs "$BOX/$name"; done
  mount -t proc -o ro proc "$BOX/proc"
  mkdir -p "$BOX"/{dev/{pts,mapper},sys/{block,dev/block,class/block,bus/scsi/devices},run/{easel-box,udev/data,cryptsetup},usr/{lib,share}/easel}
  cp -a /dev/{null,zero,random,urandom} "$BOX/dev/"
  mount -t devpts -o newinstance devpts "$BOX/dev/pts"
  ln -s pts/ptmx "$BOX/dev/ptmx"
  ln -s /proc/self/fd "$BOX/dev/fd"
  install -m 644 "$2/common.sh" "$BOX/usr/lib/easel/"
  for name in "$2"/*.sh; do install "$name" "$BOX/usr/lib/easel/$(basename "$name" .sh)"; done
  echo IMAGE_VERSION=1 >>"$BOX/usr/lib/os-release"
  tar --create --file "$BOX/usr/share/easel/var.tar" --files-from /dev/null
  # shellcheck disable=SC2016
  stand_in /usr/bin/udevadm '[[ $1 == settle ]] || exec udevadm.real "$@"'
  stand_in /usr/sbin/modprobe
}

# add_node NAME DEVICE SYSFS: the box gets a loop device, or a partition of one, under that name.
add_node() {
  local real=/sys/class/block/${2##*/} sysfs=$BOX/sys/$3 number
  number=$(<"$real/dev")
  mknod "$BOX/dev/$1" b "${number%:*}" "${number#*:}"
  mkdir -p "$sysfs"
  cp "$real"/{dev,size,ro} "$sysfs/"
  [[ ! -e $real/partition ]] || cp "$real"/{partition,start} "$sysfs/"
  sed "s/^DEVNAME=.*/DEVNAME=$1/" "$real/uevent" >"$sysfs/uevent"
  ln -s /sys/class/block "$sysfs/subsystem"
  ln -s "../../$3" "$BOX/sys/dev/block/$number"
  ln -s "../../$3" "$BOX/sys/class/block/$1"
}

# udev_record NAME LINE...: adds to the device's entry in udev's database.
udev_record() { printf '%s\n' "${@:2}" >>"$BOX/run/udev/data/b$(<"$BOX/sys/class/block/$1/dev")"; }

# add_disk NAME BUS SIZE [SCRIPT]: an empty disk in $WORK/NAME.img, with the partitions of a script of sfdisk.
# BUS is usb, SD, MMC (soldered), or any other word for a fixed SCSI disk.
add_disk() {
  local name=$1 loop descriptor parent address partition
  address=$(find "$BOX/sys/block" -mindepth 1 | wc -l):0:0:0
  parent=devices/$2/$address
  truncate -s "$3" "$WORK/$name.img"
  [[ -z ${4:-} ]] || printf 'label: gpt\n%s\n' "$4" | sfdisk --quiet "$WORK/$name.img"
  loop=$(losetup --find --show --partscan "$WORK/$name.img")
  # The kernel removes a detached device with its last descriptor, also when the test is killed.
  # shellcheck disable=SC2034
  exec {descriptor}<"$loop"
  losetup --detach "$loop"
  add_node "$name" "$loop" "$parent/block/$name"
  echo 0 >"$BOX/sys/$parent/block/$name/removable"
  if [[ $2 == SD || $2 == MMC ]]; then echo "$2"; else echo 0; fi >"$BOX/sys/$parent/type"
  ln -s /sys/bus/scsi "$BOX/sys/$parent/subsystem"
  ln -s "../../../$address" "$BOX/sys/$parent/block/$name/device"
  ln -s "../$parent/block/$name" "$BOX/sys/block/$name"
  ln -s "../../../$parent" "$BOX/sys/bus/scsi/devices/$address"
  [[ -n ${4:-} ]] || return 0
  # The kernel may be unable to read partition tables.
  partx --update "$loop"
  for partition in "/sys/block/${loop##*/}/${loop##*/}"p*; do
    add_node "$name${partition##*p}" "$partition" "$parent/block/$name/$name${partition##*p}"
  done
}

# await PATH
await() { timeout 60 bash -c "until [[ -L \$0 ]]; do sleep 0.05; done" "$1"; }

# measure PCR TEXT
measure() { in_box env SYSTEMD_FORCE_MEASURE=1 SYSTEMD_LOG_LEVEL=warning /usr/lib/systemd/systemd-pcrextend --pcr="$1" "$2"; }

# start_tpm: a TPM after the firmware has run, with what it has stored in $BOX/tpm. Its device is a terminal, so the kernel needs no driver.
start_tpm() {
  mkdir -p "$BOX"/{tpm,sys/class/tpmrm/tpmrm0}
  rm -f "$BOX/dev/tpmrm0"
  in_box swtpm socket --tpm2 --tpmstate dir=/tpm --server type=unixio,path=/run/tpm --flags not-need-init,startup-clear \
    --pid file=/run/tpm.pid --daemon
  in_box socat -t 0 pty,link=/dev/tpmrm0,rawer unix-connect:/run/tpm &
  TPM_RELAY=$!
  await "$BOX/dev/tpmrm0"
  measure 7 secure-boot
}

stop_tpm() {
  [[ -n ${TPM_RELAY:-} ]] || return 0
  local pid
  pid=$(<"$BOX/run/tpm.pid")
  kill "$pid"
  timeout 60 tail --pid "$pid" --sleep-interval 0.05 --follow /dev/null
  wait "$TPM_RELAY" || true
  TPM_RELAY=
  rm -f "$BOX/dev/tpmrm0"
}
