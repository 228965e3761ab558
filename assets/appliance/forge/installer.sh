#!/bin/bash
# installer.sh [installer] [disk]: in the tree of tools, after mkosi. Writes the stick and the ISO of the image in /forge/output, or a disk on
# which it is installed, to the same directory. It prints their checksums last.
set -euo pipefail
# shellcheck source=../box/common.sh
. /forge/config/mkosi.extra/usr/lib/easel/common.sh
cd /forge/output
rm -rf medium esp definitions disk installer.* esp.img
mkdir -p medium/easel/esp esp definitions

# The boot loader and the keys to enroll, which the installer copies to the disk.
mcopy -s -i image.esp.raw ::EFI ::loader medium/easel/esp/
rm -rf medium/easel/esp/{EFI/Linux,loader/random-seed}
# For firmware that can add a certificate to those that it has.
openssl x509 -in /keys/secure-boot.crt -outform DER -out medium/easel/esp/secure-boot.cer

# A second entry of the boot menu also enrolls the CAs with which Microsoft signs the option ROMs of cards.
enroll_with_microsoft() {
  local keys=medium/easel/esp/loader/keys name certificates=/usr/lib/python3/dist-packages/virt/firmware/certs
  cp -r $keys/auto $keys/with-microsoft
  sbsiglist --owner 00000000-0000-0000-0000-000000000000 --type x509 --output db.esl medium/easel/esp/secure-boot.cer
  for name in MicrosoftCorporationUEFICA2011 MicrosoftUEFICA2023; do
    openssl x509 -in $certificates/$name.pem -outform DER -out ca.der
    sbsiglist --owner 77fa9abd-0359-4d32-bd60-28f4e78f784b --type x509 --output ca.esl ca.der
    cat ca.esl >>db.esl
  done
  sbvarsign --attr NON_VOLATILE,BOOTSERVICE_ACCESS,RUNTIME_ACCESS,TIME_BASED_AUTHENTICATED_WRITE_ACCESS --key /keys/secure-boot.key \
    --cert /keys/secure-boot.crt --output $keys/with-microsoft/db.auth db db.esl
  rm ca.der ca.esl db.esl
}
enroll_with_microsoft

cp -r medium/easel/esp/. esp/
# The stick keeps its menu, from which keys are enrolled. On a box, noise on the serial line would open it, and stop the boot.
printf 'editor no\n' >esp/loader/loader.conf
printf 'editor no\ntimeout menu-disabled\n' >medium/easel/esp/loader/loader.conf
ln image.efi medium/easel/boot.efi
ln image.root-x86-64.raw medium/easel/root.raw
ln image.root-x86-64-verity.raw medium/easel/verity.raw
grep -aoE 'roothash=[0-9a-f]{64}' image.efi >medium/easel/roothash

mebibytes() { echo $(($(du -sm --apparent-size --count-links "$1" | cut -f1) + 48)); }
# create FILE SIZE DEFINITIONS
create() {
  TMPDIR=$PWD systemd-repart --no-pager --empty=create --size="$2" --dry-run=no --offline=yes --sector-size=512 --seed=random \
    --definitions="$3" "$1" >/dev/null
}

installer() {
  local iso size
  mkdir -p esp/EFI/Linux esp/loader/addons
  ln image.efi esp/EFI/Linux/easel-installer.efi
  cp /forge/box.yaml medium/box.example.yaml
  cp esp/secure-boot.cer medium/

  # The installer is the image itself with a longer command line. Its root is a file: as a partition it would have the UUID of the
  # installed one, and a box could run from a stick that was left in.
  ukify build --secureboot-private-key /keys/secure-boot.key --secureboot-certificate /keys/secure-boot.crt \
    --cmdline 'easel.install systemd.unit=easel-installer.target' \
    --output esp/loader/addons/install.addon.efi

  mkfs.vfat -n EASEL-BOOT -C esp.img $(($(mebibytes esp) * 1024)) >/dev/null
  mcopy -s -i esp.img esp/* ::

  xorriso -report_about WARNING -as mkisofs -iso-level 3 -rational-rock -volid EASEL -append_partition 2 0xef esp.img -appended_part_as_gpt \
    -partition_offset 16 -e --interval:appended_partition_2:all:: -no-emul-boot -o installer.iso medium >&2 &
  iso=$!

  # The second partition is a basic data partition, which Windows and macOS mount.
  size=$(mebibytes medium)
  ((size > 300)) || size=300
  printf '[Partition]\nType=esp\nCopyBlocks=%s\n' "$PWD/esp.img" >definitions/00-esp.conf
  printf '[Partition]\nType=ebd0a0a2-b9e5-4433-87c0-68b6b72699c7\nLabel=EASEL\nFormat=vfat\nCopyFiles=%s:/\nSizeMinBytes=%sM\n' \
    "$PWD/medium" "$size" >definitions/10-medium.conf
  create installer.raw auto definitions
  wait "$iso"
}

disk() {
  define_system "$PWD/disk" "$PWD/medium/easel" "$(sed -n 's/^ImageVersion=//p' /forge/config/mkosi.conf.d/definition.conf)" \
    "$PWD"/medium/easel/{root,verity}.raw
  touch disk/esp/disk-image
  create installer.disk.raw 18G disk/definitions
  cp esp/secure-boot.cer installer.cer
}

for kind in "$@"; do "$kind"; done
rm -rf medium esp definitions disk esp.img
printf '%s\n' installer.* | xargs --max-args=1 --max-procs=0 openssl dgst -sha256 -r | sort -k 2
