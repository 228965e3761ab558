#!/bin/bash
# The lab's network, without hosts.
# deadline: 20
# load: all
# real: Debian's kernel, systemd and mkosi; UEFI firmware; conda-forge's Kubernetes
# stand-ins: QEMU with software emulation and a slowed clock; a software TPM
. "$STEPS/boxes.sh"
. "$STEPS/box-keys.sh"

build() { vm_prepare; }
resume() { boxes_resumed; }
