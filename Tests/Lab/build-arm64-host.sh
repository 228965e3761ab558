#!/bin/bash
# build-arm64-host.sh OUT: OUT/root is a Debian 13 for arm64, OUT/vmlinuz and OUT/initrd start it from a disk, and OUT/qemu emulates its machine.
# Its kernel has pages of 16 KiB, as that of a Raspberry Pi 5 has. It is unpacked instead of installed, as the scripts of its package
# would take many minutes under emulation.
set -euo pipefail
out=$1 root=$1/root work=$1/.work
packages=(systemd-sysv dbus udev kmod openssh-server iproute2 iptables iputils-ping conntrack procps)
mkdir -p "$work"/initrd/{bin,dev,lib,root}

mmdebstrap --quiet --variant=extract --include=qemu-system-arm trixie "$out/qemu"
# shellcheck disable=SC2016 # expanded by mmdebstrap
mmdebstrap --quiet --skip=check/qemu --variant=minbase --architectures=arm64 --include="${packages[*]}" \
  --dpkgopt='path-exclude=/usr/lib/udev/hwdb.d/*' --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
  --customize-hook='export APT_CONFIG=$MMDEBSTRAP_APT_CONFIG; cd '"$work"' && apt-get -qq -oAPT::Sandbox::User=root download busybox-static \
    "$(apt-cache depends linux-image-arm64-16k | awk "/Depends: linux-image/ { print \$2; exit }")"' trixie "$root"
for package in "$work"/*.deb; do dpkg-deb -x "$package" "$work/debian"; done

mv "$work"/debian/boot/vmlinuz-* "$out/vmlinuz"
mv "$work/debian/usr/lib/modules" "$root/usr/lib/"
mkdir -p "$root/boot"
mv "$work"/debian/boot/config-* "$root/boot/"
release=$(ls "$root/usr/lib/modules")
rm -r "$root/usr/lib/modules/$release"/kernel/{sound,drivers/{gpu,media,iio,infiniband,scsi,usb,net/{ethernet,wireless}}}
depmod -b "$root" "$release"

: >"$root/etc/resolv.conf"
printf '127.0.0.1 localhost\n::1 localhost\n' >"$root/etc/hosts"
systemctl --quiet --root "$root" enable systemd-networkd

cd "$work/initrd"
cp "$work/debian/usr/bin/busybox" bin/
{
  echo '#!/bin/busybox sh'
  modprobe --dirname "$root" --set-version "$release" --all --show-depends virtio_pci virtio_blk crc32c ext4 |
    awk '$1 == "insmod" && !seen[$2]++ { print $2 }' | while read -r module; do
    xz -dc "$module" >"lib/$(basename "$module" .xz)"
    echo "busybox insmod /lib/$(basename "$module" .xz)"
  done
  echo 'busybox mount -t devtmpfs dev /dev && busybox mount -t ext4 /dev/vda /root && exec busybox switch_root /root /sbin/init'
} >init
chmod +x init
find . | cpio --quiet -o -H newc >"$out/initrd"
cd /
rm -rf "$work"
