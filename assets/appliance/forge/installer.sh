#!/bin/bash
# installer.sh: in the tree of tools, after mkosi. Writes the stick and the ISO of the image in /forge/output to the same directory,
# and prints their checksums last.
set -euo pipefail
cd /forge/output
rm -rf medium esp definitions installer.{raw,iso} esp.img
mkdir -p medium/easel/esp esp definitions

# The boot loader and the keys to enroll, which the installer copies to the disk.
mcopy -s -i image.esp.raw ::EFI ::loader medium/easel/esp/
rm -rf medium/easel/esp/{EFI/Linux,loader/random-seed}
cp -r medium/easel/esp/. esp/
# The stick keeps its menu, from which keys are enrolled. On a box, noise on the serial line would open it, and stop the boot.
printf 'editor no\n' >esp/loader/loader.conf
printf 'editor no\ntimeout menu-disabled\n' >medium/easel/esp/loader/loader.conf
mkdir -p esp/EFI/Linux esp/loader/addons
ln image.efi esp/EFI/Linux/easel-installer.efi
ln image.efi medium/easel/boot.efi
ln image.root-x86-64.raw medium/easel/root.raw
ln image.root-x86-64-verity.raw medium/easel/verity.raw
grep -aoE 'roothash=[0-9a-f]{64}' image.efi >medium/easel/roothash
cp /forge/box.yaml medium/box.example.yaml

# The installer is the image itself with a longer command line. Its root is a file: as a partition it would have the UUID of the
# installed one, and a box could run from a stick that was left in.
ukify build --secureboot-private-key /keys/secure-boot.key --secureboot-certificate /keys/secure-boot.crt \
  --cmdline 'easel.install systemd.unit=easel-installer.target' \
  --output esp/loader/addons/install.addon.efi

mebibytes() { echo $(($(du -sm --apparent-size --count-links "$1" | cut -f1) + 48)); }
mkfs.vfat -n EASEL-BOOT -C esp.img $(($(mebibytes esp) * 1024)) >/dev/null
mcopy -s -i esp.img esp/* ::

xorriso -report_about WARNING -as mkisofs -iso-level 3 -rational-rock -volid EASEL -append_partition 2 0xef esp.img -appended_part_as_gpt \
  -partition_offset 16 -e --interval:appended_partition_2:all:: -no-emul-boot -o installer.iso medium >&2 &&
  openssl dgst -sha256 -r installer.iso &
iso=$!

# The second partition is a basic data partition, which Windows and macOS mount.
size=$(mebibytes medium)
((size > 300)) || size=300
printf '[Partition]\nType=esp\nCopyBlocks=%s\n' "$PWD/esp.img" >definitions/00-esp.conf
printf '[Partition]\nType=ebd0a0a2-b9e5-4433-87c0-68b6b72699c7\nLabel=EASEL\nFormat=vfat\nCopyFiles=%s:/\nSizeMinBytes=%sM\n' \
  "$PWD/medium" "$size" >definitions/10-medium.conf
TMPDIR=$PWD systemd-repart --no-pager --empty=create --size=auto --dry-run=no --offline=yes --sector-size=512 --seed=random \
  --definitions=definitions installer.raw >/dev/null
openssl dgst -sha256 -r installer.raw
wait "$iso"
rm -rf medium esp definitions esp.img
