#!/bin/bash
# build-qemu.sh OUT: QEMU and OVMF of Debian 13, unpacked. Debian 12's QEMU translates a library again for each process that maps it.
set -euo pipefail
mmdebstrap --quiet --variant=extract --include=qemu-system-x86,ovmf trixie "$1"
