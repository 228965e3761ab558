#!/bin/sh
# The initrd's /init. It opens the root whose hash is on the signed command line; all else runs from there.
# If it fails, the kernel panics and reboots, which uses up one of the image's boots. There is no shell.
set -eu
export PATH=/usr/sbin:/usr/bin DM_DISABLE_UDEV=1
runtime=/run/easel-box
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t devtmpfs -o nosuid,mode=755 devtmpfs /dev
mount -t tmpfs -o nosuid,nodev,mode=755,size=20% tmpfs /run
mkdir -p $runtime /run/cryptsetup
ln -s /proc/self/fd /dev/fd

# The kernel's messages reach both the screen and the serial line.
say() { echo "<2>easel: $1" >/dev/kmsg; }
fail() {
  tail -n 6 $runtime/boot.log | while read -r line; do say "$line"; done
  say "$1"
  sleep 10
  exit 1
}
exec 2>$runtime/boot.log

say starting
read -r options </proc/cmdline
hash=${options##*roothash=} hash=${hash%% *}
case " $options " in *" easel.install "*) is_installer=true ;; *) is_installer=false ;; esac

# systemd-repart and the update script give the partitions the two halves of the root hash as their UUIDs.
partition() {
  blkid -c /dev/null -o device -t "PARTUUID=$(echo "$hash" | sed -E "s/^.{$1}(.{8})(.{4})(.{4})(.{4})(.{12}).*/\1-\2-\3-\4-\5/")"
}
find_installed() { root=$(partition 0) && verity=$(partition 32); }

# The installer's root is a file on the stick or disc.
find_medium() {
  mkdir -p $runtime/medium
  for device in $(blkid -c /dev/null -o device -t LABEL=EASEL); do
    mount -o ro "$device" $runtime/medium || continue
    if [ "$(cat $runtime/medium/easel/roothash 2>/dev/null)" = "roothash=$hash" ]; then
      root=/dev/loop100 verity=/dev/loop101
      losetup --read-only $root $runtime/medium/easel/root.raw
      losetup --read-only $verity $runtime/medium/easel/verity.raw
      return 0
    fi
    umount $runtime/medium
  done
  return 1
}

# The installer refuses a disk that needs any other.
find /usr/lib/modules -name '*.ko*' -printf '%f\n' >$runtime/initrd-modules
missing="found no disk with this system"
if $is_installer; then missing="found no installer: write its file to the whole stick, as dd does; Ventoy and the like cannot start it"; fi

modprobe --quiet --all dm_verity erofs overlay loop || true
attempts=0
# Each driver may reveal more devices.
until
  # shellcheck disable=SC2046 # one word for each device
  modprobe --quiet --all $(cat /sys/bus/*/devices/*/modalias 2>/dev/null | sort -u) 2>/dev/null || true
  if $is_installer; then find_medium; else find_installed; fi
do
  attempts=$((attempts + 1))
  [ $attempts -lt 60 ] || fail "$missing"
  sleep 1
done
echo "$root" >$runtime/root-device

veritysetup open --panic-on-corruption "$root" root "$verity" "$hash" || fail "the system is damaged"
mount -t erofs -o ro /dev/mapper/root /sysroot || fail "the system is damaged"
for directory in dev proc sys run; do mount --bind /$directory /sysroot/$directory; done
chroot /sysroot /usr/lib/easel/open-data || fail "the data partition could not be opened"
umount /sysroot/dev /sysroot/proc /sysroot/sys /sysroot/run
unset DM_DISABLE_UDEV
exec switch_root /sysroot /usr/lib/systemd/systemd 2>&1
