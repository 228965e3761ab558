#!/bin/bash
# build-box-root.sh OUT: OUT/root has the programs that a box's scripts call, from the image's Debian, and a software TPM.
set -euo pipefail
packages=(systemd systemd-cryptsetup systemd-repart udev cryptsetup-bin fdisk mount e2fsprogs dosfstools mtools mawk openssh-client
  libtss2-esys-3.0.2-0t64 libtss2-rc0t64 libtss2-mu-4.0.1-0t64 libtss2-tcti-device0t64 swtpm socat)
mmdebstrap --quiet --variant=essential --include="${packages[*]}" trixie "$1/root"
